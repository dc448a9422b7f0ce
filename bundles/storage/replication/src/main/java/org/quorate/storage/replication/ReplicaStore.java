package org.quorate.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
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
import org.quorate.support.DurableFiles;
import org.quorate.tree.ClusterTree;

/** Keeps the copies of this node usable, and turns them into disks and back. The caller of each change has reserved the guest. */
@Component(service = {ReplicaStore.class, ReplicaGuard.class, Replicas.class})
public final class ReplicaStore implements ReplicaGuard, Replicas {
    private final String self;
    private final Path state;
    private final Volumes volumes;
    private final Lineages lineages;
    private final InstantSource clock;
    private final Map<Long, Long> uses = new ConcurrentHashMap<>();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable DiskImages images;

    @FunctionalInterface
    private interface Change {
        void apply(Ledger ledger) throws IOException, StorageException, InterruptedException;
    }

    /** Creates the component. */
    @Activate
    public ReplicaStore(
            @Reference NodeIdentity self,
            @Reference NodeHome home,
            @Reference Volumes volumes,
            @Reference ClusterTree tree) {
        this(self.name(), home.state(), volumes, tree, InstantSource.system());
    }

    ReplicaStore(String self, Path state, Volumes volumes, ClusterTree tree, InstantSource clock) {
        this.self = self;
        this.state = state.toAbsolutePath();
        this.volumes = volumes;
        this.clock = clock;
        lineages = new Lineages(tree);
    }

    String self() {
        return self;
    }

    Lineages lineages() {
        return lineages;
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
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

    /** Returns whether a backup is reading a running guest. A run must wait for it. */
    boolean hasSnapshot(long guest) {
        var current = images;
        return current != null && current.holder(guest).isPresent();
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
        }
        for (var volume : replicas) {
            if (Files.isRegularFile(volume.path())) {
                DurableFiles.sync(
                        volume.path()); // A stamp that a power failure reverts would look like a foreign write.
            }
        }
        return true;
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

    /** Removes the volumes that no longer take part. Deletes those that are only copies, unless they have diverged. */
    void retainOnly(Ledger ledger, Collection<String> ids) throws IOException, StorageException, InterruptedException {
        var divergence = Divergence.of(this, ledger);
        for (var id : List.copyOf(ledger.copies.keySet())) {
            if (ids.contains(id) || ledger.has(id, Role.SET_ASIDE)) {
                continue;
            }
            var volume = find(ledger, id);
            if (volume.isPresent() && divergence.affects(volume.get())) {
                ledger.copies.computeIfPresent(id, (_, copy) -> divergence.kept(copy));
            } else {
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
    public List<Replica> replicas(long guest) throws StorageException {
        try {
            return lineages.read(guest).map(Lineage::replicas).orElse(List.of());
        } catch (IOException e) {
            throw new StorageException(Failures.text(e), e);
        }
    }

    /** Lists the volumes from which the guest could start. */
    List<String> complete(Ledger ledger) throws IOException, StorageException, InterruptedException {
        var complete = new ArrayList<String>();
        for (var id : ledger.copies.keySet()) {
            if ((ledger.has(id, Role.REPLICA) || ledger.has(id, Role.ORIGINAL))
                    && find(ledger, id).isPresent()) {
                complete.add(id);
            }
        }
        return complete;
    }

    /** Reports to the cluster which complete copies this node has of a guest that {@code owner} has. Writes only if that has changed. */
    void report(Ledger ledger, String owner) throws IOException, StorageException, InterruptedException {
        var complete = complete(ledger);
        if (Divergence.of(this, ledger).isForeign()) {
            return;
        }
        var id = lineages.change(ledger.guest, owner, lineage -> {
            if (lineage.describes(ledger.origin)) {
                lineage.report(self, ledger.origin, complete);
            }
            return lineage.id;
        });
        if (ledger.origin.lineage().isEmpty()) {
            ledger.origin = ledger.origin.of(id);
            ledger.save();
        }
    }

    @Override
    public void requireCopies(long guest, List<String> ids) throws StorageException, InterruptedException {
        change(guest, ledger -> {
            boolean foreign = Divergence.of(this, ledger).isForeign();
            for (var id : ids) {
                requireNoMigration(ledger, guest);
                if (find(ledger, id).isEmpty() || foreign || ledger.has(id, Role.DIVERGED)) {
                    throw new StorageException(
                            "node " + self + " has no replica of " + id + "; the disk has not been replicated yet");
                }
                if (ledger.has(id, Role.INCOMPLETE)) {
                    throw incomplete(id);
                }
            }
        });
    }

    StorageException incomplete(String id) {
        return new StorageException("the replica of " + id + " on node " + self
                + " is incomplete; run the guest on the node that has the original");
    }

    @Override
    public void beforeStart(long guest, Map<String, String> settings) throws StorageException, InterruptedException {
        uses.merge(guest, 1L, Long::sum);
        change(guest, ledger -> {
            if (!ledger.copies.isEmpty()) {
                new Promotion(this, ledger).run(settings, List.of());
            }
        });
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
            var owner = lineages.node(guest);
            boolean free = !ledger.copies.containsKey(id)
                    || ledger.has(id, Role.ORIGINAL)
                    || find(ledger, id).isEmpty();
            if (volume.isEmpty() || owner.isEmpty() || !free || ledger.has(id, Role.SET_ASIDE)) {
                return;
            }
            if (!ledger.any(Role.REPLICA)) {
                ledger.origin =
                        lineages.change(guest, owner.get(), lineage -> lineage.handOver(self, ledger.origin, now()));
            }
            ledger.copies.put(id, Copy.of(Role.REPLICA, "", volume.get()));
            ledger.save();
            report(ledger, owner.get());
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
