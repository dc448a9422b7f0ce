package org.quorate.quorum.disk.sbd.reader;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Optional;
import java.util.UUID;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeValues;

/** Exchanges the state of the readers through the network, which reveals a record on the disk as outdated. */
public final class Peers {
    private static final String KEY = "sbd";
    private static final String ARMED = "armed ";
    private static final String UNARMED = "unarmed ";

    private Peers() {}

    /**
     * What this node last learned about another one.
     *
     * @param boot the boot id that the node published; empty if it has published none
     * @param armed whether its reader was armed at that time
     */
    public record Peer(boolean member, String boot, boolean armed) {
        public static final Peer UNKNOWN = new Peer(false, "", false);

        /** Returns whether the node has been running without a reader, in another boot than the given one. */
        public boolean contradicts(UUID recordedBoot) {
            return !boot.equals(recordedBoot.toString()) && (member || (!boot.isEmpty() && !armed));
        }
    }

    static void publish(ClusterStatus status, UUID boot, boolean armed) {
        var value = (armed ? ARMED : UNARMED) + boot;
        status.put(KEY, value.getBytes(US_ASCII));
    }

    /** Returns what is known about a node. */
    public static Peer find(ClusterStatus status, String node) {
        return status.nodes().stream()
                .filter(values -> values.name().equalsIgnoreCase(node))
                .findFirst()
                .map(values -> peer(values, status.value(values.nodeId(), KEY)))
                .orElse(Peer.UNKNOWN);
    }

    private static Peer peer(NodeValues node, Optional<byte[]> value) {
        var text = value.map(bytes -> new String(bytes, US_ASCII)).orElse("");
        return new Peer(node.online(), text.substring(text.indexOf(' ') + 1), text.startsWith(ARMED));
    }
}
