package org.quorate.tree;

import java.util.function.Supplier;

/**
 * Declares that a callback is non-blocking and returns within microseconds. Such a callback may run on the thread that
 * handles the ring's token, which saves a thread switch. A callback that blocks there stalls the cluster and can cause
 * token loss, so it should only record the event or hand it to another thread.
 *
 * @deprecated A scheduling hint for the built-in bundles. Plugins use {@link ClusterTree#watch} and the plain methods;
 *     their callbacks never run on that thread.
 */
@Deprecated(since = "0.2.0")
public final class Prompt {
    /**
     * The service property that marks a listener or recorder as non-blocking if it is {@code true}. A service without
     * it slows down every change.
     */
    public static final String PROPERTY = "org.quorate.prompt";

    private static final ScopedValue<Boolean> PROMISED = ScopedValue.newInstance();

    private Prompt() {}

    /**
     * Requests a change and declares that every action that depends on the returned future is non-blocking. The call
     * does not wait while the ring's send queue is full, so a later request can then overtake it. The change may be
     * applied, and non-blocking listeners called, on this thread before the call returns.
     */
    public static <T> T promise(Supplier<T> change) {
        return ScopedValue.where(PROMISED, true).call(change::get);
    }

    /** Returns whether the calling thread is inside {@link #promise}. */
    public static boolean isPromised() {
        return PROMISED.isBound();
    }
}
