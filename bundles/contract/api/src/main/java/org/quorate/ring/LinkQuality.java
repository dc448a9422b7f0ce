package org.quorate.ring;

/**
 * Describes the quality of a link, as measured by its pings.
 *
 * @param used whether messages to the peer currently use this link
 * @param heard whether packets arrive from the peer on this link, even if local pings get no reply
 * @param mtuBytes largest packet size known to reach the peer, including IP headers
 * @param dataBytes message payload per packet, in bytes
 * @param roundTripNanos typical round-trip time of the recent pings in nanoseconds; 0 before the first reply
 * @param jitterNanos mean deviation of the round-trip time in nanoseconds
 * @param lossShare fraction of recent pings without a reply, from 0 to 1
 * @param sent packets sent since startup
 * @param received valid packets received since startup
 * @param timesDown how many times the link went down
 */
public record LinkQuality(
        boolean used,
        boolean heard,
        int mtuBytes,
        int dataBytes,
        long roundTripNanos,
        long jitterNanos,
        double lossShare,
        long sent,
        long received,
        int timesDown) {}
