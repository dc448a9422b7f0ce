package org.quorate.tools.bench;

import java.util.OptionalInt;

/** The timers of a cluster. Parts with the same timers share one cluster per repetition. */
enum Timers {
    /** A short token timeout. Quorate also holds the token after one idle rotation. */
    TUNED,
    /** No timer is configured, except for an explicit {@code --token}. */
    DEFAULT;

    /** Returns {@code totem.token} in milliseconds; empty if the key must be absent. */
    OptionalInt token(BenchOptions options) {
        return this == TUNED ? OptionalInt.of(options.tunedTokenMillis()) : options.tokenMillis();
    }
}
