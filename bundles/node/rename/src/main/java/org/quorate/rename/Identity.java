package org.quorate.rename;

import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.FormerNames;
import org.quorate.node.NodeIdentity;

/** Compares the name with which a node runs to the names that its files have for it. */
enum Identity {
    /** All agree, so the node may manage its guests. */
    SETTLED,
    /** The node must restart, because the configuration in use has renamed it. */
    OUTDATED,
    /** The node's files are, or may be, under its other name. */
    MOVING;

    /**
     * Decides the state of a node.
     *
     * @param shared the file in the cluster file system, which is older than the active one on a node that was off
     */
    static Identity of(
            NodeIdentity self, ClusterConfig active, Optional<ClusterConfig> shared, Optional<RenameRecord> rename) {
        var names = FormerNames.of(active.document());
        if (names.contains(self.name())) {
            return OUTDATED;
        }
        boolean ahead = shared.filter(file -> FormerNames.of(file.document()).contains(self.name()))
                .filter(file -> file.isNewerThan(active))
                .isPresent();
        boolean behind = !names.ofNode(self.name()).isEmpty()
                && shared.filter(active::isNewerThan).stream()
                        .flatMap(file -> file.nodes().stream())
                        .anyMatch(node -> node.nodeId() == self.nodeId()
                                && !FormerNames.withoutDomain(node.name()).equals(self.name()));
        boolean incomplete = rename.filter(found -> found.names().newName().equals(self.name()))
                .isPresent();
        return ahead || behind || incomplete ? MOVING : SETTLED;
    }
}
