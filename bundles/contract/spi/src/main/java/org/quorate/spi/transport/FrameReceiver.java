package org.quorate.spi.transport;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.osgi.annotation.versioning.ProviderType;

/** Receives the frames and events of a transport session, on the session's I/O thread. */
@ProviderType
public interface FrameReceiver {
    /**
     * Delivers a datagram from a configured node.
     *
     * @param frame little-endian, from position to limit; valid only during the call
     */
    void received(ByteBuffer frame);

    /**
     * Reports that a node's port is unreachable, as when its process has exited but its machine is up. The report is
     * not authenticated, so it justifies a probe but does not prove a failure. May be called repeatedly. A transport
     * with several links must not call this while another link may reach the node.
     */
    default void refused(int nodeId) {}

    /**
     * Reports a packet from a node that is not in the nodelist. May be called repeatedly. Without a cluster key, the
     * packet can be forged.
     *
     * @return the version of the configuration that lacks the node, for a transport that can send it an authenticated
     *     reply; empty to send no reply
     */
    default OptionalLong stranger(int nodeId, InetAddress address) {
        return OptionalLong.empty();
    }

    /**
     * Reports an authenticated notice from a configured node that its nodelist does not contain this node. Called
     * repeatedly.
     *
     * @param configVersion the version of that nodelist, unsigned
     */
    default void isStrangerTo(int nodeId, long configVersion) {}

    /**
     * Returns whether a node has announced that it leaves the ring, and has not tried to join since. Its links are then
     * expected to go down. Callable from any thread.
     */
    default boolean hasLeft(int nodeId) {
        return false;
    }

    /** Counts a dropped datagram. */
    void dropped(Drop reason);

    /** The reason why the transport dropped a datagram. */
    enum Drop {
        /** The source address is not in the nodelist. */
        UNLISTED,
        /** The datagram is empty or exceeds the maximum frame size. */
        SIZE,
        /** The packet belongs to another cluster. */
        FOREIGN,
        /** The packet failed authentication. */
        UNAUTHENTICATED,
        /** The packet has an invalid length, number or type. */
        MALFORMED,
        /** This node's own packet came back, or another node has its id. */
        REFLECTED,
        /** The packet is a duplicate, received earlier or on another link. */
        REPEATED,
        /** The packet is a replay: it is very old, or comes from a sender process that has exited. */
        REPLAYED,
        /** The source address belongs to a node other than the claimed sender. */
        FORGED
    }
}
