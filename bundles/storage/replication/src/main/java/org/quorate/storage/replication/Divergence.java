package org.quorate.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.replication.Copy.Role;
import org.quorate.support.DurableFiles;

/** Finds and preserves the volumes of this node that may have writes which the guest's current disks lack. */
record Divergence(ReplicaStore store, Ledger ledger, Optional<Lineage> lineage) {
    /** The mark of a preserved volume of an earlier guest. */
    static final String FOREIGN = "foreign";

    private static final System.Logger LOG = System.getLogger(Divergence.class.getName());

    static Divergence of(ReplicaStore store, Ledger ledger) throws IOException {
        return new Divergence(store, ledger, store.lineages().read(ledger.guest));
    }

    /** Returns whether the copies belong to an earlier guest with the same ID. */
    boolean isForeign() {
        return !lineage.map(found -> found.describes(ledger.origin))
                .orElse(ledger.origin.lineage().isEmpty());
    }

    /** Judges a recorded volume that the guest does not run on. */
    boolean affects(Volume volume) throws IOException {
        var copy = Objects.requireNonNull(ledger.copies.get(volume.id()));
        return switch (copy.role()) {
            case ORIGINAL, DIVERGED -> true;
            case REPLICA ->
                isForeign()
                        || lineage.filter(found -> !found.contains(ledger.origin))
                                .isPresent()
                        || (ledger.staged.isEmpty() && copy.wasChanged(volume));
            case INCOMPLETE, SET_ASIDE -> false;
        };
    }

    /** Returns the record that keeps an affected volume for the operator. */
    Copy kept(Copy copy) {
        return copy.role() == Role.DIVERGED ? copy : copy.as(Role.DIVERGED, isForeign() ? FOREIGN : "");
    }

    /** Lists the affected volumes of a guest that is on another node. */
    List<Volume> volumes() throws IOException, StorageException, InterruptedException {
        var affected = new ArrayList<Volume>();
        for (var id : ledger.copies.keySet()) {
            var volume = store.find(ledger, id);
            if (volume.isPresent() && affects(volume.get())) {
                affected.add(volume.get());
            }
        }
        return affected;
    }

    /** Gives the affected files new names, so that replication can use the old ones. Returns the block devices, which keep theirs. */
    List<String> preserve() throws IOException, StorageException, InterruptedException {
        var remaining = new ArrayList<String>();
        for (var volume : volumes()) {
            if (ledger.has(volume.id(), Role.DIVERGED)) {
                continue;
            }
            if (Files.isRegularFile(volume.path())) {
                rename(volume);
            } else {
                remaining.add(volume.id());
            }
        }
        return remaining;
    }

    /** The record has both names during the rename, and a name without a file is ignored. */
    private void rename(Volume volume) throws IOException, StorageException, InterruptedException {
        store.volumes().requireDisposable(volume.id());
        var old = String.valueOf(volume.path().getFileName());
        var prefix = "vm-" + ledger.guest + "-";
        var name = old;
        for (int number = 1; Files.exists(volume.path().resolveSibling(name)); number++) {
            name = prefix + "diverged-" + number + "-" + old.replace(prefix, "");
        }
        var id = volume.id().substring(0, volume.id().length() - old.length()) + name;
        ledger.copies.put(id, kept(Copy.of(Role.REPLICA, "", volume)));
        ledger.save();
        Files.move(volume.path(), volume.path().resolveSibling(name));
        DurableFiles.sync(Objects.requireNonNull(volume.path().getParent()));
        ledger.copies.remove(volume.id());
        ledger.save();
        LOG.log(
                System.Logger.Level.WARNING,
                "replication: " + volume.id() + " has diverged from the disk of VM " + ledger.guest
                        + ", and is kept as " + id);
    }
}
