package org.quorate.ha.manager;

import org.quorate.spi.ha.ResourceAnswer.Remedy;

/** What a node says of a service. */
public sealed interface Report {
    /**
     * It runs there.
     *
     * @param settled whether it has for so long that what was before does not count
     */
    record Running(boolean settled) implements Report {}

    /** Nothing of it runs there. */
    record Stopped() implements Report {}

    /** It was started as often as it may be on one node, and did not run. */
    record NotStarted(String reason, Remedy remedy) implements Report {}

    /** It may run there, and could not be probed; that is tried again. */
    record Unclear(String reason) implements Report {}

    /** Its stop action has failed so many times in a row, and is retried. It may still be running. */
    record NotStopped(String reason, int attempts) implements Report {
        /** After this many failures the service enters the state {@code error}. */
        public static final int MAX_ATTEMPTS = 3;
    }

    /** Returns whether the service was running, or needed a stop, when this was reported. */
    default boolean isAlive() {
        return this instanceof Running || this instanceof NotStopped;
    }
}
