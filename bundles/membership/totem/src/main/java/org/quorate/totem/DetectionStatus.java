package org.quorate.totem;

/**
 * The state of a node's failure detection.
 *
 * @param timeoutNanos the silence after which this node declares a member failed; 0 while it uses no heartbeats
 * @param baseTimeoutNanos the part of that timeout that does not result from this node's own stalls
 * @param stalledNanos the total time by which this node's timers were late
 * @param falseExclusions how often a member was excluded that turned out to be alive
 * @param lastExcluded the member of the latest false exclusion, or 0
 */
public record DetectionStatus(
        long timeoutNanos, long baseTimeoutNanos, long stalledNanos, long falseExclusions, int lastExcluded) {}
