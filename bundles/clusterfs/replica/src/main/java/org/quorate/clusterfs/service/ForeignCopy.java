package org.quorate.clusterfs.service;

import java.nio.charset.StandardCharsets;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodeEntry;

/** Recognizes a copy that the node has kept from another cluster. Its version says nothing about this cluster's data. */
final class ForeignCopy {
    private ForeignCopy() {}

    /**
     * Returns whether the copy's {@code corosync.conf} has this node under another cluster name or node id, and none of
     * its present peers. An outdated or mistaken file of this cluster does not match all of that.
     */
    static boolean is(Tree tree, ClusterConfig active, String self) {
        var file = tree.find(Paths.CONFIGURATION);
        if (file == null) {
            return false;
        }
        ClusterConfig stored;
        try {
            stored = ClusterConfig.parse(new String(file.content(), StandardCharsets.UTF_8), Paths.CONFIGURATION);
        } catch (ConfigurationException _) {
            return false;
        }
        var names = active.nodes().stream().map(NodeEntry::name).toList();
        var shared = stored.nodes().stream()
                .filter(node -> names.contains(node.name()))
                .toList();
        if (shared.size() != 1 || !shared.getFirst().name().equals(self)) {
            return false;
        }
        return !stored.clusterName().equals(active.clusterName())
                || active.nodes().stream()
                        .anyMatch(node -> node.name().equals(self)
                                && node.nodeId() != shared.getFirst().nodeId());
    }
}
