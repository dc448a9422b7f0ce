package org.quorate.simulator.node;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;

/**
 * Takes the {@code corosync.conf} of the tree as {@code ReplicatedConfiguration} does: if it is good and newer, and the node's own
 * file can be written. Only its version counts here; the ring keeps its settings.
 */
final class ConfigurationFollower {
    static final String FILE = "corosync.conf";

    /** What each node begins with. */
    static final String FIRST = text(1);

    private final SimulatedNode node;
    private @Nullable ClusterConfig inUse;
    private @Nullable Entry seen;

    ConfigurationFollower(SimulatedNode node) {
        this.node = node;
    }

    /** A file with that version. All are of one length, so one can be written over another. */
    static String text(long version) {
        return "totem {\nversion: 2\ncluster_name: simulated\nconfig_version: %-20s\n}\n".formatted(version)
                + "nodelist {\nnode {\nnodeid: 1\nname: n1\nring0_addr: 127.0.0.1\n}\n}\n";
    }

    /** That of the file which the node uses. */
    long version() {
        return inUse == null ? 0 : inUse.configVersion();
    }

    /** The node starts with its own file. */
    void start() {
        try {
            use(ClusterConfig.parse(node.disk().configuration(), FILE));
        } catch (ConfigurationException e) {
            throw new AssertionError("the simulator wrote an invalid corosync.conf", e);
        }
    }

    /** The tree may have another file. */
    void look(Tree tree) {
        var file = tree.child(0, FILE);
        if (file == null || file == seen || inUse == null) {
            return;
        }
        seen = file;
        var text = new String(file.content(), StandardCharsets.UTF_8);
        try {
            var shared = ClusterConfig.parse(text, FILE);
            if (shared.isNewerThan(inUse) && !node.disk().isFull()) {
                node.disk().configure(text);
                use(shared);
            }
        } catch (ConfigurationException _) {
            // empty or cut short: the one in use stays
        }
    }

    private void use(ClusterConfig next) {
        inUse = next;
        node.world().judge().configured(node, next.configVersion());
    }
}
