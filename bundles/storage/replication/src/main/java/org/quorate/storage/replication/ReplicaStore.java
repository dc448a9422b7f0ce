package org.quorate.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.spi.guest.Replicas;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;
import org.quorate.storage.replication.Copy.Role;

/** Keeps the copies of this node usable, and turns them into disks and back. The caller of each change has reserved the guest. */
@Component(service = {ReplicaStore.class, ReplicaGuard.class, Replicas.class})
public final class ReplicaStore implements ReplicaGuard, Replicas {
    private final String self;
    private final Path state;
    private final Volumes volumes;
    private final Map<Long, Long> uses = new ConcurrentHashMap<>();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable DiskImages images;

    @FunctionalInterface
    private interface Change {
        void apply(Ledger ledger) throws IOException, StorageException, InterruptedException;
    }

    /** Creates the component. */
    @Activate
    public ReplicaStore(@Reference NodeIdentity self, @Reference NodeHome home, @Reference Volumes volumes) {
        this(self.name(), home.state(), volumes);
    }

    ReplicaStore(String self, Path state, Volumes volumes) {
        this.self = self;
        this.state = state.toAbsolutePath();
        this.volumes = volumes;
    }

    Path state() {
        return state;
    }

    Volumes volumes() {
        return volumes;
    }

    DiskImages images() throws StorageException {
        var current = images;
        if (current == null) {
            throw new StorageException(
                    "node " + self + " cannot access disk images; start the bundle org.quorate.guest.qemu");
        }
        return current;
    }

    Path scratch(Volume volume) throws IOException {
        return VolumeFiles.scratch(volume, state.resolve("replication/scratch"));
    }

    /** Returns a number that changes when a start or a migration takes over the guest's volumes. */
    long uses(long guest) {
        return uses.getOrDefault(guest, 0L);
    }

    /** Reads a guest's record, after applying a committed update. */
    Ledger settled(long guest) throws IOException, StorageException, InterruptedException {
        var ledger = new Ledger(state, guest);
        if (ledger.staged.isEmpty()) {
            return ledger;
        }
        var file = ledger.staged.get();
        var replicas = new ArrayList<Volume>();
        for (var id : ledger.copies.keySet()) {
            if (ledger.has(id, Role.REPLICA) && find(ledger, id).isPresent()) {
                replicas.add(volumes.activate(id));
            }
        }
        boolean intact = apply(file, replicas);
        for (var volume : replicas) {
            var mark = Objects.requireNonNull(ledger.copies.get(volume.id())).mark();
            ledger.copies.put(volume.id(), Copy.of(intact ? Role.REPLICA : Role.INCOMPLETE, mark, volume));
        }
        ledger.staged = Optional.empty();
        ledger.save();
        Files.deleteIfExists(file);
        return ledger;
    }

    /** Returns false if the staging file is damaged, so that the replicas may be a mixture of two runs. */
    private boolean apply(Path file, List<Volume> replicas) throws IOException, StorageException, InterruptedException {
        try (var open = new OpenImages()) {
            for (var volume : replicas) {
                open.add(volume.id(), images().open(volume, true));
            }
            try {
                StagingFile.replay(file, block -> {
                    if (open.has(block.volume())) {
                        open.get(block.volume()).write(block.offset(), block.bytes());
                    }
                });
            } catch (NoSuchFileException | Block.CorruptException _) {
                return false;
            }
            for (var volume : replicas) {
                open.get(volume.id()).flush();
            }
            return true;
        }
    }

    /** Returns a volume if it exists and is the one in the record. */
    Optional<Volume> find(Ledger ledger, String id) throws IOException, StorageException, InterruptedException {
        var copy = ledger.copies.get(id);
        Optional<Volume> volume = copy == null ? Optional.<Volume>empty() : volumes.find(id);
        return copy != null && volume.isPresent() && copy.describes(volume.get()) ? volume : Optional.empty();
    }

    /** Deletes a recorded volume, and removes it from the record, which the caller saves. */
    void free(Ledger ledger, String id) throws IOException, StorageException, InterruptedException {
        if (find(ledger, id).isPresent()) {
            volumes.free(id);
        }
        ledger.copies.remove(id);
    }

    /** Removes the volumes that no longer take part. Deletes those that are only copies. */
    void retainOnly(Ledger ledger, Collection<String> ids) throws IOException, StorageException, InterruptedException {
        for (var id : List.copyOf(ledger.copies.keySet())) {
            if (!ids.contains(id) && ledger.has(id, Role.ORIGINAL)) {
                ledger.copies.remove(id);
            } else if (!ids.contains(id) && !ledger.has(id, Role.SET_ASIDE)) {
                free(ledger, id);
            }
        }
    }

    void requireNoMigration(Ledger ledger, long guest) throws StorageException {
        if (ledger.any(Role.SET_ASIDE)) {
            throw new StorageException(
                    "a migration of guest " + guest + " to node " + self + " has not ended; wait for it");
        }
    }

    @Override
    public void requireCopies(long guest, List<String> ids) throws StorageException, InterruptedException {
        change(guest, ledger -> {
            for (var id : ids) {
                requireNoMigration(ledger, guest);
                if (find(ledger, id).isEmpty()) {
                    throw new StorageException(
                            "node " + self + " has no replica of " + id + "; the disk has not been replicated yet");
                }
                if (ledger.has(id, Role.INCOMPLETE)) {
                    throw incomplete(id);
                }
            }
        });
    }

    private StorageException incomplete(String id) {
        return new StorageException("the replica of " + id + " on node " + self
                + " is incomplete; run the guest on the node that has the original");
    }

    @Override
    public void beforeStart(long guest, Map<String, String> settings) throws StorageException, InterruptedException {
        uses.merge(guest, 1L, Long::sum);
        change(guest, ledger -> {
            if (!ledger.copies.isEmpty()) {
                promote(ledger, settings, List.of());
            }
        });
    }

    /** Records that the guest's owner is this node, whose volumes are therefore the originals. {@code sent} are about to be copied. */
    void promote(Ledger ledger, Map<String, String> settings, List<Volume> sent)
            throws IOException, StorageException, InterruptedException {
        var before = Map.copyOf(ledger.copies);
        var used = new ArrayList<String>();
        for (var disk : ReplicatedDisks.all(settings)) {
            if (!ledger.has(disk.volume(), Role.INCOMPLETE)) {
                used.add(disk.volume());
            } else if (!disk.isUnused() && find(ledger, disk.volume()).isPresent()) {
                throw incomplete(disk.volume());
            }
        }
        retainOnly(ledger, used);
        ledger.copies.replaceAll((_, copy) -> copy.role() == Role.REPLICA ? copy.as(Role.ORIGINAL, "") : copy);
        for (var volume : sent) {
            ledger.copies.put(volume.id(), new Copy(Role.ORIGINAL, "", VolumeFiles.identity(volume.path()), ""));
        }
        if (!ledger.copies.equals(before)) {
            ledger.save();
        }
    }

    /** Forgets the copies of a guest that no longer exists, so that a new guest with its ID cannot use them. Complete ones stay as volumes. */
    void forget(long guest) throws IOException, StorageException, InterruptedException {
        var ledger = settled(guest);
        for (var id : List.copyOf(ledger.copies.keySet())) {
            if (ledger.has(id, Role.INCOMPLETE)) {
                free(ledger, id);
            }
        }
        ledger.copies.keySet().removeIf(id -> !ledger.has(id, Role.SET_ASIDE));
        ledger.save();
    }

    @Override
    public boolean setAside(long guest, String id) throws StorageException, InterruptedException {
        uses.merge(guest, 1L, Long::sum);
        try {
            return new SetAside(this, settled(guest), id).begin();
        } catch (IOException e) {
            throw failure(guest, e);
        }
    }

    @Override
    public void replaced(long guest, String id) throws StorageException, InterruptedException {
        change(guest, ledger -> new SetAside(this, ledger, id).drop());
    }

    @Override
    public void restore(long guest, String id) throws StorageException, InterruptedException {
        change(guest, ledger -> new SetAside(this, ledger, id).restore());
    }

    @Override
    public void retained(long guest, String id) throws StorageException, InterruptedException {
        change(guest, ledger -> {
            var volume = volumes.find(id);
            if (volume.isPresent() && !ledger.has(id, Role.SET_ASIDE) && !ledger.has(id, Role.INCOMPLETE)) {
                ledger.copies.put(id, Copy.of(Role.REPLICA, "", volume.get()));
                ledger.save();
            }
        });
    }

    private void change(long guest, Change change) throws StorageException, InterruptedException {
        try {
            change.apply(settled(guest));
        } catch (IOException e) {
            throw failure(guest, e);
        }
    }

    private StorageException failure(long guest, IOException e) {
        return new StorageException("the replicas of guest " + guest + " on node " + self + ": " + Failures.text(e), e);
    }
}
