package org.quorate.tree;

import java.util.function.Supplier;

/**
 * The promise to take microseconds and to wait for nobody. Who gives it may be called on the thread that carries the token of the
 * ring, and hears of a change without a thread being woken. Who breaks it holds up the cluster, up to the loss of the token; so
 * give it only if all that is done is to note something down, or to hand it on.
 */
public final class Prompt {
    /** Service property, true, of a listener or recorder of the tree that promises it. One that does not, slows down each change. */
    public static final String PROPERTY = "org.quorate.prompt";

    private static final ScopedValue<Boolean> PROMISED = ScopedValue.newInstance();

    private Prompt() {}

    /**
     * Asks for a change, and promises it of all that depends on the future which the call answers. The call does not wait while the ring has no
     * room; what is asked for next can then be made first. The change may be made on this thread, and prompt listeners be called on it, before the call returns.
     */
    public static <T> T promise(Supplier<T> change) {
        return ScopedValue.where(PROMISED, true).call(change::get);
    }

    /** Whether the caller has promised it. */
    public static boolean isPromised() {
        return PROMISED.isBound();
    }
}
