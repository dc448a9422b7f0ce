package org.quorate.simulator;

import java.util.stream.LongStream;

/** Supplies seeds that no earlier run of CI has used. They follow from the property {@code quorate.rotation}, so a run can be repeated. */
public final class FreshSeeds {
    /** Above all fixed seeds. */
    private static final long BASE = 1_000_000;

    private static final long SEEDS_PER_ROTATION = 10_000;

    private FreshSeeds() {}

    public static long first() {
        return BASE + SEEDS_PER_ROTATION * Long.getLong("quorate.rotation", 0);
    }

    public static LongStream stream(int count) {
        return LongStream.range(first(), first() + count);
    }
}
