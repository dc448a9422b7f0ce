package org.quorate.totem.quarantine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** Remembers the recent failures and quarantines of one node, and derives the back-off from them. */
final class TrackRecord {
    static final int FIRST_PROBATION_SECONDS = 5;
    private static final int MAX_PROBATION_SECONDS = 320;

    /** A quarantine within this time after the previous one doubles the probation. */
    private static final long RELAPSE_NANOS = TimeUnit.MINUTES.toNanos(30);

    private static final int UNSTABLE_FAILURES = 3;
    private static final long UNSTABLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Deque<Long> failures = new ArrayDeque<>();
    private int lastProbationSeconds;
    private long releasedNanos;

    /** Whether the node has announced that it leaves the current ring. */
    private boolean leaving;

    void announcedLeave() {
        leaving = true;
    }

    /** Records that the node is no longer a member, and returns whether it has failed too often. */
    boolean leftAndIsUnstable(long now) {
        if (leaving) {
            return false;
        }
        failures.addLast(now);
        failures.removeIf(failure -> now - failure > UNSTABLE_NANOS);
        return failures.size() >= UNSTABLE_FAILURES;
    }

    void joined() {
        leaving = false;
    }

    int nextProbationSeconds(long now) {
        return now - releasedNanos > RELAPSE_NANOS
                ? FIRST_PROBATION_SECONDS
                : Math.clamp(2L * lastProbationSeconds, FIRST_PROBATION_SECONDS, MAX_PROBATION_SECONDS);
    }

    void released(int probationSeconds, long now) {
        failures.clear();
        lastProbationSeconds = probationSeconds;
        releasedNanos = now;
    }
}
