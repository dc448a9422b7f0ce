package org.quorate.ipc.corosync;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.TreeMap;
import org.quorate.config.ClusterMembers;
import org.quorate.ring.LinkQuality;
import org.quorate.ring.LinkStatus;
import org.quorate.ring.RingStatus;

/** Encodes the addresses and links of nodes for {@code cfg}. */
final class LinkReplies {
    private static final int STATUS_VERSION = 1;
    private static final int LINK_BYTES = 520;

    /** The headers of two multicasts, which a packet needs where the transport does not measure its size. */
    private static final int HEADER_BYTES = 2 * 45;

    private LinkReplies() {}

    static ByteBuffer addresses(ClusterMembers members, int wanted) {
        int nodeId = wanted == 0 ? members.localNodeId() : wanted;
        var addresses = members.nodes().stream()
                .filter(node -> node.nodeId() == nodeId)
                .flatMap(node -> node.addresses().values().stream())
                .map(address -> address.getAddress().getAddress())
                .toList();
        if (addresses.isEmpty()) {
            return Status.NOT_EXIST.message(11, 32);
        }
        // The reply has one family, so it lists the links that have the family of the first.
        var listed = addresses.stream()
                .filter(address -> address.length == addresses.getFirst().length)
                .toList();
        var reply = Status.OK
                .message(11, 32 + 16 * listed.size())
                .putInt(listed.getFirst().length == 4 ? 2 : 10)
                .putInt(listed.size());
        for (int i = 0; i < listed.size(); i++) {
            reply.put(32 + 16 * i, listed.get(i));
        }
        return reply;
    }

    static ByteBuffer nodeStatus(RingStatus ring, int netMtuBytes, int nodeId, int version) {
        var links =
                ring.links().stream().filter(link -> link.nodeId() == nodeId).toList();
        if (version != STATUS_VERSION || links.isEmpty()) {
            return (version != STATUS_VERSION ? Status.NOT_SUPPORTED : Status.FAILED_OPERATION).message(16, 32);
        }
        var reply = Status.OK
                .message(16, 4200)
                .putInt(STATUS_VERSION)
                .putInt(nodeId)
                .put(flag(links.stream().anyMatch(LinkStatus::connected)));
        for (var link : links) {
            int at = 40 + LINK_BYTES * link.link();
            reply.put(at, flag(true))
                    .put(at + 1, flag(link.connected()))
                    .putInt(at + 4, link.quality().map(LinkQuality::dataBytes).orElse(netMtuBytes - HEADER_BYTES))
                    .put(at + 8, localAddress(ring, link.link()).getBytes(UTF_8))
                    .put(at + 264, link.address().getBytes(UTF_8));
        }
        return reply;
    }

    /** The older form, with one character for each node. */
    static ByteBuffer summary(RingStatus ring) {
        var states = new TreeMap<Integer, String>();
        ring.links().stream()
                .sorted(Comparator.comparing(LinkStatus::nodeId, Integer::compareUnsigned))
                .forEach(link -> states.merge(
                        link.link(),
                        link.nodeId() == ring.localNodeId() ? "n" : link.connected() ? "3" : "1",
                        String::concat));
        var reply = Status.OK.message(0, 10272).putInt(states.size());
        int index = 0;
        for (var link : states.entrySet()) {
            reply.put(32 + 128 * index, (link.getKey() + " " + localAddress(ring, link.getKey())).getBytes(UTF_8));
            reply.put(2080 + 512 * index++, link.getValue().getBytes(UTF_8));
        }
        return reply;
    }

    private static String localAddress(RingStatus ring, int number) {
        return ring.links().stream()
                .filter(link -> link.link() == number && link.nodeId() == ring.localNodeId())
                .map(LinkStatus::address)
                .findFirst()
                .orElse("");
    }

    private static byte flag(boolean set) {
        return (byte) (set ? 1 : 0);
    }
}
