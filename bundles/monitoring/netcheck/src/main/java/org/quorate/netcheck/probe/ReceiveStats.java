package org.quorate.netcheck.probe;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Holds the statistics of the packets that one node received from another. Each packet counts once.
 *
 * @param greetings packets received before the two nodes had established contact
 * @param slow packets of the first 2 seconds
 * @param fast packets of the rate test
 * @param lengthy packets of the long test
 * @param group multicast packets
 * @param lastGroup sequence number of the last multicast packet
 * @param duplicated duplicate packets
 * @param reordered packets that arrived out of order
 * @param largestBytes size of the largest packet, including IP headers
 * @param fastMicros time from the first packet of the rate test to the last, in microseconds
 * @param ended whether the peer's final statistics have arrived
 * @param seenFrom the observed source address, if it differs from the sender's own address
 */
record ReceiveStats(
        int greetings,
        int slow,
        int fast,
        int lengthy,
        int group,
        int lastGroup,
        int duplicated,
        int reordered,
        int largestBytes,
        int fastMicros,
        boolean ended,
        Optional<InetSocketAddress> seenFrom) {
    static final ReceiveStats NOTHING = new ReceiveStats(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false, Optional.empty());

    static final int MOST_BYTES = 10 * Integer.BYTES + 1 + Addresses.MOST_BYTES;

    long counted() {
        return (long) slow + fast + lengthy;
    }

    boolean anything() {
        return greetings > 0 || counted() > 0 || ended;
    }

    void put(ByteBuffer out) {
        out.putInt(greetings).putInt(slow).putInt(fast).putInt(lengthy).putInt(group);
        out.putInt(lastGroup).putInt(duplicated).putInt(reordered);
        out.putInt(largestBytes).putInt(fastMicros);
        out.put((byte) (ended ? 1 : 0));
        Addresses.put(out, seenFrom);
    }

    static ReceiveStats get(ByteBuffer in) throws MalformedProbeException {
        return new ReceiveStats(
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.get() != 0,
                Addresses.get(in));
    }
}
