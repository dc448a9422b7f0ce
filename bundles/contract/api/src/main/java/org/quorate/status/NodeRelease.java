package org.quorate.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;

/**
 * The version of Quorate that one node is running.
 *
 * @param nodeId unsigned node ID
 * @param name node name, up to the first dot
 * @param online whether the node is in the status group; a node that runs corosync without pmxcfs never is
 * @param version such as {@code 0.2.0}; empty if the node is not online, or runs Quorate 0.1.0 or pmxcfs, which publish no version
 */
public record NodeRelease(int nodeId, String name, boolean online, Optional<String> version) {
    /** Key of the status value that holds the version, as plain text. */
    public static final String KEY = "quorate-version";

    /** Returns one entry for each node, in the order of {@link ClusterStatus#nodes}. */
    public static List<NodeRelease> of(ClusterStatus status) {
        return status.nodes().stream()
                .map(node -> new NodeRelease(
                        node.nodeId(),
                        node.name(),
                        node.online(),
                        status.value(node.nodeId(), KEY)
                                .filter(_ -> node.online())
                                .map(value -> new String(value, UTF_8).trim())
                                .filter(text -> !text.isEmpty())))
                .toList();
    }
}
