package org.quorate.storage.replication;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.guest.GuestControl;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestHandle;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.peer.Peers;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.view.ClusterView;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** The services of this node that a run uses. */
record Site(String self, ClusterTree tree, GuestControl guests, Peers peers, ReplicaStore store) {
    /** Returns whether jobs, guests and lineages may disagree about the name of a node. */
    boolean isRenaming() {
        return Renaming.isUnderWay(tree) || NodeLifecycle.current().isRenaming();
    }

    private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(60);

    /** Reserves a guest, and catches up with the cluster, so that the guest's owner is current. Needs quorum. */
    GuestHandle reserve(long guest) throws GuestException, TreeException, InterruptedException {
        var handle = guests.acquire(guest, "replication", BUSY_TIMEOUT);
        try {
            sync();
            return handle;
        } catch (TreeException | InterruptedException | RuntimeException e) {
            handle.close();
            throw e;
        }
    }

    /** Catches up with the cluster. */
    void sync() throws TreeException, InterruptedException {
        try {
            ClusterTree.await(tree.sync());
        } catch (TreeException e) {
            throw e.error() == TreeError.EBUSY
                    ? new TreeException(
                            e.error(),
                            "the cluster file system is unavailable while the membership changes; see 'pvecm status'")
                    : e;
        }
    }

    boolean runs(long guest) throws GuestException, InterruptedException {
        return guests.activity(GuestType.QEMU.id(), guest).isPresent();
    }

    /** Returns the type of a guest that this node owns. */
    Optional<GuestType> owned(long guest) {
        return Stream.of(GuestType.values())
                .filter(type -> tree.has(type.path(self, guest)))
                .findFirst();
    }

    /** Reads a file of the cluster; a missing one is empty. */
    byte[] read(String path) throws TreeException {
        return tree.has(path) ? tree.content(path) : new byte[0];
    }

    ClusterView view() {
        return ClusterView.of(tree);
    }

    ReplicationConfig config() {
        return view().replication();
    }
}
