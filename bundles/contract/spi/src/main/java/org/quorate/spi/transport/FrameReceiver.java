package org.quorate.spi.transport;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.osgi.annotation.versioning.ProviderType;

/** Takes what a transport received. */
@ProviderType
public interface FrameReceiver {
    /**
     * A datagram of a configured node.
     *
     * @param frame little endian, from position to limit; valid only during the call
     */
    void received(ByteBuffer frame);

    /**
     * The network says that nobody takes datagrams at a node, as it does when a process has died and its machine has not. Anybody
     * can make it say that, so it is a reason to ask, and none to believe. It may be told again and again.
     */
    default void refused(int nodeId) {}

    /**
     * A node sends that is not in the nodelist. It may be told again and again; without a key, anybody can make it up.
     *
     * @return version of the configuration that lacks it, for a transport that can prove to the node who says so; absent: it is
     *     not answered
     */
    default OptionalLong stranger(int nodeId, InetAddress address) {
        return OptionalLong.empty();
    }

    /**
     * A configured node says that this one is not in its nodelist, and proves that it has the key. It is told again and again.
     *
     * @param configVersion of that nodelist, unsigned
     */
    default void isStrangerTo(int nodeId, long configVersion) {}

    /** A datagram that was dropped, for the counters. */
    void dropped(Drop reason);

    /** Why a datagram was dropped below the ring. */
    enum Drop {
        /** From an address that is not in the nodelist. */
        UNLISTED,
        /** Empty, or larger than a frame can be. */
        SIZE,
        /** Of another cluster. */
        FOREIGN,
        /** Not of who has the key. */
        UNAUTHENTICATED,
        /** Its lengths, numbers or types make no sense to the transport. */
        MALFORMED,
        /** This node's own packet came back, or another node has its id. */
        REFLECTED,
        /** It was there already, by another link or at another time. */
        REPEATED,
        /** It was recorded, and is of a process of its sender that does not run any more, or very old. */
        REPLAYED,
        /** From the address of another node than it says. */
        FORGED
    }
}
