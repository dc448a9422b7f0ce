package org.quorate.spi.transport;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The configuration of a session.
 *
 * @param localNodeId the id of this node, which is one of {@code nodes}
 * @param nodes all configured nodes, including this one
 * @param netMtuBytes {@code totem.netmtu}
 * @param tokenMillis the effective token timeout, from which the link monitoring intervals are derived
 * @param linkMode {@code totem.link_mode}: {@code passive}, {@code active} or {@code rr}
 * @param encryption empty if frames are sent unencrypted
 * @param options the other keys of the {@code totem} section as written, such as {@code mcastaddr}; keys of an
 *     interface section have a prefix, as in {@code interface.0.ttl}
 * @param accepted a second encryption that is accepted while the cluster changes its encryption; {@link
 *     Encryption#NONE} accepts unencrypted frames
 */
public record TransportSettings(
        int localNodeId,
        List<Node> nodes,
        int netMtuBytes,
        int tokenMillis,
        String linkMode,
        Optional<Encryption> encryption,
        Map<String, String> options,
        Optional<Encryption> accepted) {

    /** Creates settings without a second accepted encryption, which is the normal case. */
    public TransportSettings(
            int localNodeId,
            List<Node> nodes,
            int netMtuBytes,
            int tokenMillis,
            String linkMode,
            Optional<Encryption> encryption,
            Map<String, String> options) {
        this(localNodeId, nodes, netMtuBytes, tokenMillis, linkMode, encryption, options, Optional.empty());
    }

    /**
     * A configured node.
     *
     * @param addresses the resolved addresses by link number
     */
    public record Node(int nodeId, String name, SortedMap<Integer, InetSocketAddress> addresses) {}

    /** Returns the entry of this node. */
    public Node local() {
        return nodes.stream()
                .filter(node -> node.nodeId() == localNodeId)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("node " + localNodeId + " is not among the nodes"));
    }
}
