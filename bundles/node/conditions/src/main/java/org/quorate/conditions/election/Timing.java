package org.quorate.conditions.election;

import java.time.Duration;

/**
 * The timers of the election. Safety depends on all nodes using the same values, so they are not settings.
 *
 * @param poll the interval between two polls of the cluster file system
 * @param lease how long a leader stays active after it began its last successful poll
 * @param stop how long singletons may take to stop after the lease
 * @param takeover how long a successor waits: lease and stop time, plus a margin for the timer's period and for clock drift
 * @param candidacy how long a node without a successful poll remains a candidate
 */
public record Timing(Duration poll, Duration lease, Duration stop, Duration takeover, Duration candidacy) {
    /** The lease outlasts the change of a small ring with the default token timeout. */
    public static final Timing DEFAULT = new Timing(
            Duration.ofSeconds(1),
            Duration.ofSeconds(7),
            Duration.ofSeconds(3),
            Duration.ofSeconds(11),
            Duration.ofSeconds(30));
}
