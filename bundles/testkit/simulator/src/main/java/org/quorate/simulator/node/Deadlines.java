package org.quorate.simulator.node;

import java.util.Arrays;
import java.util.function.IntPredicate;

/** When what a node waits for is due, by its own clock: one time for each {@link Slot}. */
final class Deadlines {
    static final long NEVER = Long.MAX_VALUE;

    private final long[] deadlines = new long[Slot.COUNT];

    /** As of the last look ahead. */
    private long least = NEVER;

    Deadlines() {
        clear();
    }

    void clear() {
        Arrays.fill(deadlines, NEVER);
    }

    void arm(int slot, long deadline) {
        deadlines[slot] = deadline;
    }

    void disarm(int slot) {
        deadlines[slot] = NEVER;
    }

    boolean isArmed(int slot) {
        return deadlines[slot] != NEVER;
    }

    /** Looks ahead: the time of the next one. */
    long next() {
        least = NEVER;
        for (long deadline : deadlines) {
            least = Math.min(least, deadline);
        }
        return least;
    }

    /** @param goesOn told of each slot that is due; answers whether the node lives to see the others */
    void expire(long now, IntPredicate goesOn) {
        if (least > now) {
            return;
        }
        for (int slot = 0; slot < Slot.COUNT; slot++) {
            if (deadlines[slot] <= now) {
                deadlines[slot] = NEVER;
                if (!goesOn.test(slot)) {
                    return;
                }
            }
        }
    }
}
