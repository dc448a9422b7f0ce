package org.quorate.spi.transport;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Tells the node that a session shares sockets with the other sessions of its thread, so that it must run on the ring thread. It connects
 * the node with the library {@code org.quorate.datagram}; a transport does not call it.
 */
public final class SharedSockets {
    private static final ScopedValue<Supplier<Executor>> GUARD = ScopedValue.newInstance();

    private SharedSockets() {}

    /**
     * Announces that the session being opened on this thread shares sockets.
     *
     * @return for a plugin, the executor that must run its socket callbacks. It runs them on the calling thread and contains their faults.
     */
    public static Optional<Executor> announce() {
        return GUARD.isBound() ? Optional.of(GUARD.get().get()) : Optional.empty();
    }

    /** Opens a plugin's session on this thread, and calls {@code guard} for each {@link #announce} meanwhile. */
    public static void observe(Supplier<Executor> guard, Runnable open) {
        ScopedValue.where(GUARD, guard).run(open);
    }
}
