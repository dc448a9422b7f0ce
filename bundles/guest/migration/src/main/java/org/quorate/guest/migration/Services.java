package org.quorate.guest.migration;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.guest.GuestControl;
import org.quorate.guest.GuestException;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeHome;
import org.quorate.peer.Peers;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.view.ClusterView;
import org.quorate.spi.guest.LiveMigration;
import org.quorate.spi.guest.Replicas;
import org.quorate.storage.Volumes;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** The services of one node that a migration uses. {@code self} is the node's name. */
record Services(
        String self,
        NodeHome home,
        ClusterTree tree,
        NodeDirectory nodes,
        GuestControl guests,
        Volumes volumes,
        Peers peers,
        Function<GuestType, Optional<LiveMigration>> plugins,
        Supplier<Optional<Replicas>> replicas) {

    LiveMigration live(GuestType type) throws GuestException {
        return plugins.apply(type)
                .orElseThrow(() -> new GuestException(
                        GuestException.Kind.UNSUPPORTED,
                        "node " + self + " has no plugin for the live migration of " + type.id()
                                + " guests; migrate the guest while it is stopped"));
    }

    /** Returns the current parsed configuration of the cluster. */
    ClusterView view() {
        return ClusterView.of(tree);
    }

    /** Reads a file of the cluster file system; a missing file is empty. */
    byte[] read(String path) throws GuestException {
        try {
            return tree.contentOrEmpty(path);
        } catch (TreeException e) {
            throw new GuestException(GuestException.Kind.FAILED, "cannot read " + path + ": " + e.getMessage(), e);
        }
    }
}
