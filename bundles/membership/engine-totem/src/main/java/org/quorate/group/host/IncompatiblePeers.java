package org.quorate.group.host;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.spi.transport.TransportSettings;
import org.quorate.totem.frame.MalformedFrameException;
import org.quorate.totem.frame.MalformedFrameException.Kind;

/**
 * Reports each node with an incompatible protocol once per kind of mismatch. The operator must know which node cannot
 * join, and a log line per packet would bury that. All nodes outside the nodelist count as one.
 */
final class IncompatiblePeers {
    private final int[] ids;
    private final TransportSettings settings;
    private final List<Set<Kind>> reported = new ArrayList<>();

    IncompatiblePeers(TransportSettings settings) {
        this.settings = settings;
        this.ids = settings.nodes().stream()
                .mapToInt(TransportSettings.Node::nodeId)
                .sorted()
                .toArray();
        for (int i = 0; i <= ids.length; i++) {
            reported.add(EnumSet.noneOf(Kind.class));
        }
    }

    /**
     * Returns the warning about the sender of a packet; empty if it was already reported or the packet has no
     * identifiable sender.
     */
    Optional<String> name(MalformedFrameException e) {
        if (e.kind() == Kind.GARBAGE) {
            return Optional.empty();
        }
        int place = Arrays.binarySearch(ids, e.sender());
        return reported.get(place < 0 ? ids.length : place).add(e.kind())
                ? Optional.of("ring: " + nameOf(e.sender()) + " " + e.getMessage()
                        + "; its packets are ignored, and it cannot join until both nodes match")
                : Optional.empty();
    }

    private String nameOf(int id) {
        return settings.nodes().stream()
                .filter(node -> node.nodeId() == id)
                .map(node -> "node " + Integer.toUnsignedString(id) + " (" + node.name() + ")")
                .findFirst()
                .orElse("a node that is not in the nodelist");
    }
}
