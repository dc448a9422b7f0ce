package org.quorate.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.replication.Copy.Role;
import org.quorate.support.DurableFiles;

/** Keeps the file of a replica under a hidden name while a migration copies the disk. Meanwhile, the record's mark is {@code ROLE PATH}. */
record SetAside(ReplicaStore store, Ledger ledger, String id) {
    /** Returns false for a volume that is no replica, and for a block device, which cannot be renamed. */
    boolean begin() throws IOException, StorageException, InterruptedException {
        var copy = ledger.copies.get(id);
        if (copy == null || copy.role() == Role.DIVERGED) {
            return false;
        }
        if (copy.role() != Role.SET_ASIDE) {
            var file = store.find(ledger, id).map(Volume::path).filter(Files::isRegularFile);
            var divergence = Divergence.of(store, ledger);
            for (var device : divergence.preserve()) {
                ledger.copies.computeIfPresent(device, (_, diverged) -> divergence.kept(diverged));
                ledger.save();
            }
            if (file.isEmpty()) {
                return false;
            }
            store.volumes().requireDisposable(id);
            copy = copy.as(Role.SET_ASIDE, copy.role() + " " + file.get());
            ledger.copies.put(id, copy);
            ledger.save();
        }
        // A diverged file already has another name.
        if (Files.notExists(hidden(copy)) && Files.exists(path(copy))) {
            rename(path(copy), hidden(copy));
        }
        return true;
    }

    void drop() throws IOException, StorageException, InterruptedException {
        var copy = ledger.copies.get(id);
        if (copy != null && copy.role() == Role.SET_ASIDE) {
            var volume = store.volumes().find(id); // This also mounts the storage.
            var self = store.self();
            if (store.lineages().node(ledger.guest).equals(Optional.of(self))) {
                ledger.origin = store.lineages().change(ledger.guest, self, lineage -> lineage.own(self, store.now()));
            }
            Files.deleteIfExists(hidden(copy));
            ledger.copies.remove(id);
            if (volume.isPresent()) {
                ledger.copies.put(id, Copy.of(Role.ORIGINAL, "", volume.get()));
            }
            ledger.save();
        }
    }

    void restore() throws IOException, StorageException, InterruptedException {
        var copy = ledger.copies.get(id);
        if (copy != null && copy.role() == Role.SET_ASIDE) {
            boolean taken = store.volumes().find(id).isPresent();
            if (Files.exists(hidden(copy))) {
                if (taken) {
                    throw new StorageException(
                            "the replica " + hidden(copy) + " cannot get its name back; delete " + id);
                }
                rename(hidden(copy), path(copy));
            }
            // The renames have changed the file's stamp.
            ledger.copies.put(id, new Copy(Role.valueOf(copy.mark().split(" ", 2)[0]), "", copy.identity(), ""));
            if (Files.notExists(path(copy))) {
                ledger.copies.remove(id);
            }
            ledger.save();
        }
    }

    private static Path path(Copy copy) {
        return Path.of(copy.mark().split(" ", 2)[1]);
    }

    private static Path hidden(Copy copy) {
        return path(copy).resolveSibling("." + path(copy).getFileName() + ".replica");
    }

    private static void rename(Path from, Path to) throws IOException {
        Files.move(from, to);
        DurableFiles.sync(Objects.requireNonNull(to.getParent()));
    }
}
