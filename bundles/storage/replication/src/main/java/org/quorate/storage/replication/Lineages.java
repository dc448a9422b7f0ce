package org.quorate.storage.replication;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.view.ClusterView;
import org.quorate.pve.view.GuestEntry;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Reads and changes the {@link Lineage} files in the cluster file system. */
record Lineages(ClusterTree tree) {
    /** A node that has failed during an update holds the file's lock for up to 120 seconds, and each attempt waits for 10. */
    private static final int LOCK_ATTEMPTS = 14;

    /** Returns the node that has the configuration of a VM. */
    Optional<String> node(long guest) {
        return find(guest).map(GuestEntry::node);
    }

    /** Returns the lineage of a guest; empty if it has not been replicated. */
    Optional<Lineage> read(long guest) throws IOException {
        try {
            return tree.has(path(guest)) ? parse(guest, tree.content(path(guest))) : Optional.empty();
        } catch (TreeException e) {
            throw failure(guest, e);
        }
    }

    /**
     * Changes or begins the lineage of a guest, and returns the result of the change, which may be applied more than once.
     *
     * @param owner the node that must still have the guest, so that no change follows a recovery that it does not know of
     */
    <T> T change(long guest, String owner, Function<Lineage, T> change) throws IOException, InterruptedException {
        var current = read(guest);
        if (current.isPresent()) {
            var before = current.get().bytes();
            var result = change.apply(current.get());
            if (Arrays.equals(before, current.get().bytes())) {
                return result;
            }
        }
        var result = new AtomicReference<Optional<T>>(Optional.empty());
        for (int attempt = 1; ; attempt++) {
            try {
                tree.update(path(guest), content -> {
                    if (Renaming.isUnderWay(tree)) { // one node would pass for two
                        throw new IOException(Renaming.REFUSAL);
                    }
                    if (!tree.has(GuestType.QEMU.path(owner, guest))) {
                        throw new IOException("guest " + guest + " no longer belongs to node " + owner);
                    }
                    var found = parse(guest, content);
                    var lineage = found.isPresent()
                            ? found.get()
                            : new Lineage(UUID.randomUUID().toString(), uuid(guest));
                    result.set(Optional.of(change.apply(lineage)));
                    return lineage.bytes();
                });
                return result.get().orElseThrow();
            } catch (TreeException e) {
                if (e.error() != TreeError.EBUSY
                        || attempt == LOCK_ATTEMPTS
                        || !tree.status().quorate()) {
                    throw failure(guest, e);
                }
            }
        }
    }

    void delete(long guest) throws TreeException, InterruptedException {
        if (tree.has(path(guest))) {
            ClusterTree.await(tree.delete(path(guest)));
        }
    }

    private Optional<Lineage> parse(long guest, byte[] content) throws IOException {
        try {
            var uuid = uuid(guest);
            return Optional.of(content)
                    .filter(bytes -> bytes.length > 0)
                    .map(Lineage::parse)
                    .filter(lineage -> lineage.uuid.equals(uuid));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    path(guest) + " is corrupt (" + e.getMessage() + "); restore it from the history, or delete it", e);
        }
    }

    private String uuid(long guest) throws IOException {
        return find(guest)
                .orElseThrow(() -> new IOException("guest " + guest + " does not exist"))
                .config()
                .current()
                .property("smbios1", "uuid")
                .orElse("")
                .strip();
    }

    private Optional<GuestEntry> find(long guest) {
        return ClusterView.of(tree).guests().find(guest).filter(file -> file.type() == GuestType.QEMU);
    }

    private static String path(long guest) {
        return ReplicaGuard.LINEAGE + "/" + guest;
    }

    private static IOException failure(long guest, TreeException e) {
        return new IOException("cannot use " + path(guest) + ": " + e.getMessage(), e);
    }
}
