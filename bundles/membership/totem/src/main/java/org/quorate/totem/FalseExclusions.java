package org.quorate.totem;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.quorate.totem.frame.Join;

/**
 * Recognizes members that were excluded although they were alive, and derives a back-off level from them.
 *
 * <p>A process that was only stalled or cut off sends joins with the sequence number of the ring that it was excluded from. A restarted
 * process has a higher number.
 */
final class FalseExclusions {
    /** Two doublings keep the detection shorter than the leader's lease in a cluster of any size. */
    static final int MAX_LEVEL = 2;

    /** The level falls by one after this time without a false exclusion. */
    private static final long DECAY_NANOS = TimeUnit.MINUTES.toNanos(10);

    private List<Integer> suspects = List.of();
    private long ringSequence;
    private long suspectedUntilNanos;
    private int level;
    private long changedNanos;
    private long count;
    private int lastNode;

    /**
     * Records the members that were silent when a ring ended.
     *
     * @param untilNanos a longer timeout would not have helped a member that returns after this time
     */
    void suspect(List<Integer> silent, long sequence, long untilNanos) {
        if (!silent.isEmpty()) {
            suspects = silent;
            ringSequence = sequence;
            suspectedUntilNanos = untilNanos;
        }
    }

    /** Examines a join of a node that is not a member, or was declared failed. Members that were excluded together count once. */
    void returned(Join join, long now) {
        if (suspects.contains(join.originator())
                && join.ringSequence() == ringSequence
                && !join.isLeave()
                && now < suspectedUntilNanos) {
            suspects = List.of();
            level = Math.min(level + 1, MAX_LEVEL);
            changedNanos = now;
            lastNode = join.originator();
            count++;
        }
    }

    void decay(long now) {
        if (level > 0 && now - changedNanos >= DECAY_NANOS) {
            level--;
            changedNanos = now;
        }
    }

    /** Returns how often the heartbeat timeout is doubled. */
    int level() {
        return level;
    }

    long count() {
        return count;
    }

    /** Returns the node of the latest false exclusion, or 0. */
    int lastNode() {
        return lastNode;
    }
}
