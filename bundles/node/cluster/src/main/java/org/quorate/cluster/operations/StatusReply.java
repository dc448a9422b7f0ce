package org.quorate.cluster.operations;

import java.util.List;
import java.util.Optional;
import org.quorate.inventory.ClusterNode;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;
import org.quorate.tree.TreeProblem;

/** An entry of {@code /cluster/status}. */
public sealed interface StatusReply extends Reply {
    /** The cluster; {@code version} is the version of its configuration. */
    record ClusterItem(String type, String id, String name, long version, int nodes, boolean quorate)
            implements StatusReply {}

    /** A node; {@code problems} is omitted if it has none. */
    record NodeItem(
            String type,
            String id,
            String name,
            long nodeid,
            String ip,
            boolean local,
            boolean online,
            String level,
            Optional<List<Problem>> problems)
            implements StatusReply {
        static NodeItem of(ClusterNode node, List<TreeProblem> all) {
            var own = all.stream()
                    .filter(problem -> problem.nodeId() == node.nodeId())
                    .map(problem -> new Problem(problem.kind(), problem.message(), problem.blocksWrites()))
                    .toList();
            return new NodeItem(
                    "node",
                    "node/" + node.name(),
                    node.name(),
                    Integer.toUnsignedLong(node.nodeId()),
                    node.address(),
                    node.local(),
                    node.online(),
                    "",
                    own.isEmpty() ? Optional.empty() : Optional.of(own));
        }
    }

    /** A problem of the cluster file system on one node. */
    record Problem(
            String kind,
            String message,
            @JsonName("blocks_writes") boolean blocksWrites) implements Reply {}
}
