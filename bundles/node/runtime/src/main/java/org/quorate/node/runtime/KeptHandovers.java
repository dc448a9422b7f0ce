package org.quorate.node.runtime;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.quorate.node.Handovers;

/** Releases with its lock held, so that who finds nothing can open anew at once. */
final class KeptHandovers implements Handovers {
    private final BooleanSupplier stopping;
    private final Function<Duration, Executor> after;
    private final Map<String, Handover> kept = new HashMap<>();
    private boolean closed;

    /**
     * Nothing is kept yet.
     *
     * @param stopping whether the node is
     * @param after runs a task when that time is over
     */
    KeptHandovers(BooleanSupplier stopping, Function<Duration, Executor> after) {
        this.stopping = stopping;
        this.after = after;
    }

    @Override
    public synchronized void leave(String name, Handover handover, Duration patience) {
        release(name);
        kept.put(name, handover);
        if (closed || stopping.getAsBoolean()) {
            release(name);
        } else {
            after.apply(patience).execute(() -> expire(name, handover));
        }
    }

    @Override
    public synchronized Optional<Handover> take(String name) {
        return Optional.ofNullable(kept.remove(name));
    }

    /** Releases all, and keeps nothing from now on. */
    synchronized void close() {
        closed = true;
        List.copyOf(kept.keySet()).forEach(this::release);
    }

    private synchronized void expire(String name, Handover handover) {
        if (kept.get(name) == handover) {
            release(name);
        }
    }

    private void release(String name) {
        take(name).ifPresent(handover -> handover.release().run());
    }
}
