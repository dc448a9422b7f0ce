package org.quorate.link;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * What a link layer asks of its host. All is called on the thread that called the layer, in the midst of it: {@link
 * #deliver} may send, nothing else may call the layer.
 */
@ConsumerType
public interface LinkOutput {
    /**
     * Sends datagrams, not to be fragmented by IP, to each of the destinations. A destination that cannot be reached is told
     * by {@link LinkLayer#refused}, {@link LinkLayer#tooBig} or {@link LinkLayer#narrow} later and keeps nothing from the others.
     *
     * @param to valid only during the call
     * @param datagrams one or several behind each other, from position to limit; valid only during the call. Together they
     *     may be more than one segmented send takes
     * @param segmentBytes length of each of them; the last may be shorter
     */
    void transmit(Destinations to, ByteBuffer datagrams, int segmentBytes);

    /**
     * A frame from another node.
     *
     * @param frame little endian, from position to limit; valid only during the call
     */
    void deliver(ByteBuffer frame);

    /** Something that was received is not handed on. */
    void dropped(Drop kind);

    /**
     * A node pings that is not in the nodelist. Told a few times a second at most.
     *
     * @return version of the configuration that lacks it, for the node to know; absent: it is not answered
     */
    default OptionalLong stranger(int nodeId, InetAddress address) {
        return OptionalLong.empty();
    }

    /** Sends one datagram to a node that is not in the nodelist, by the terms of {@link #transmit}. */
    default void answer(int link, InetAddress address, ByteBuffer datagram) {}

    /** A node that has the key answered that this one is not in its nodelist, which has that version. Told again and again. */
    default void isStrangerTo(int nodeId, long configVersion) {}

    /** Reports the round-trip time of a ping in nanoseconds, also of a late reply. */
    default void pingAnswered(int link, long roundTripNanos) {}

    /** A link came up or went down. */
    void linkChanged(int nodeId, int link, boolean up, LinkChange why);
}
