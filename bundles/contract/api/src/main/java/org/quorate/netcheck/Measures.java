package org.quorate.netcheck;

import java.util.Optional;

/**
 * Holds the measurements from one node to another.
 *
 * @param sent unicast packets sent in all phases of the check
 * @param received how many of those packets arrived, not counting duplicates
 * @param packetsPerSecond arrival rate during the rate test; 0 if too few packets arrived
 * @param roundTripNanos median round-trip time under low load, in nanoseconds; 0 if there was no round trip
 * @param worstNanos the longest of those round-trip times, in nanoseconds
 * @param jitterNanos 95th percentile of the round-trip time minus the median, in nanoseconds
 * @param pathBytes size of the largest packet that arrives, including IP headers; 0 if unknown
 * @param multicastLoss fraction of multicast packets lost, from 0 to 1; empty if none were sent
 * @param duplicated number of duplicate packets
 * @param reordered number of packets that arrived out of order
 */
public record Measures(
        long sent,
        long received,
        double packetsPerSecond,
        long roundTripNanos,
        long worstNanos,
        long jitterNanos,
        int pathBytes,
        Optional<Double> multicastLoss,
        long duplicated,
        long reordered) {
    /** Returns the fraction of packets lost, from 0 to 1. */
    public double loss() {
        return sent == 0 ? 0 : Math.clamp(1 - (double) received / sent, 0, 1);
    }
}
