package org.quorate.storage.replication;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestHandle;
import org.quorate.pve.formats.VolumeId;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.replication.Copy.Role;
import org.quorate.tree.TreeException;

/**
 * The target's side of one run. Blocks for an incomplete replica are written at once, because no guest can start with it. All others go to
 * a staging file. The guest is reserved only at the beginning and for the commit, so that a dead source cannot delay its recovery.
 */
final class IncomingRun implements Closeable {
    private record Offer(String id, String format, long bytes) {}

    private final Site site;
    private final ReplicaStore store;
    private final String source;
    private final long guest;
    private final Wire wire;
    private final OpenImages images = new OpenImages();
    private final List<Volume> volumes = new ArrayList<>();
    private final Set<String> direct = new HashSet<>();
    private final Map<String, String> stamps = new HashMap<>();
    private @Nullable StagingFile staging;
    private long uses;

    IncomingRun(Site site, String source, long guest, Wire wire) {
        this.site = site;
        this.source = source;
        this.guest = guest;
        this.wire = wire;
        store = site.store();
    }

    void serve(int request) throws IOException, GuestException, StorageException, TreeException, InterruptedException {
        switch (request) {
            case Wire.REMOVE -> remove();
            case Wire.BEGIN -> {
                var file = begin();
                var time = store.now(); // The source takes its snapshot now.
                receive(file);
                commit(file, time);
            }
            default -> throw new IOException("unknown request " + request);
        }
        wire.reply(List.of());
    }

    /** Checks that the sender owns the guest, and that the guest does not use the volumes here. */
    private Ledger admit(GuestHandle handle)
            throws IOException, GuestException, StorageException, TreeException, InterruptedException {
        if (!handle.node().equals(source)) {
            throw new StorageException("guest " + guest + " now belongs to node " + handle.node());
        }
        if (site.config().find(guest, site.self()).isEmpty()) {
            throw new StorageException("guest " + guest + " has no replication job for this node");
        }
        if (site.runs(guest)) {
            throw new StorageException(
                    "guest " + guest + " has a process on this node; wait for its migration, or stop it");
        }
        var ledger = store.settled(guest);
        store.requireNoMigration(ledger, guest);
        return ledger;
    }

    private void remove() throws IOException, GuestException, StorageException, TreeException, InterruptedException {
        try (var handle = site.reserve(guest)) {
            var ledger = admit(handle);
            for (var id : ledger.copies.keySet()) {
                var volume = store.find(ledger, id);
                if (volume.isPresent()) {
                    Files.deleteIfExists(stagingPath(volume.get()));
                }
            }
            Divergence.of(store, ledger).preserve();
            store.retainOnly(ledger, List.of());
            ledger.save();
            store.report(ledger, source);
        }
    }

    private StagingFile begin()
            throws IOException, GuestException, StorageException, TreeException, InterruptedException {
        var offers = new ArrayList<Offer>();
        do {
            offers.add(new Offer(wire.in.readUTF(), wire.in.readUTF(), wire.in.readLong()));
        } while (wire.in.readBoolean());
        var marks = new ArrayList<String>();
        try (var handle = site.reserve(guest)) {
            var ledger = admit(handle);
            uses = store.uses(guest);
            var diverged = Divergence.of(store, ledger).preserve();
            for (var offer : offers) {
                if (diverged.contains(offer.id())
                        || (ledger.has(offer.id(), Role.DIVERGED)
                                && store.find(ledger, offer.id()).isPresent())) {
                    throw new StorageException(offer.id()
                            + " has diverged: it may have writes that the guest's disk lacks;"
                            + " copy what you need, and delete it on node " + site.self() + " with 'pvesm free "
                            + offer.id() + "'");
                }
                var volume = replica(ledger, offer);
                volumes.add(volume);
                marks.add(Objects.requireNonNull(ledger.copies.get(offer.id())).trustedMark(volume));
                Files.deleteIfExists(stagingPath(volume)); // Left by a crash.
                if (ledger.has(offer.id(), Role.INCOMPLETE)) {
                    direct.add(offer.id());
                } else {
                    stamps.put(offer.id(), VolumeFiles.stamp(volume.path()));
                }
                images.add(offer.id(), store.images().open(volume, direct.contains(offer.id())));
            }
            store.report(ledger, source);
        }
        var file = new StagingFile(stagingPath(volumes.getFirst()));
        staging = file;
        wire.reply(marks);
        return file;
    }

    private Path stagingPath(Volume volume) throws IOException {
        return store.scratch(volume).toAbsolutePath().resolve(".replication-" + guest + ".staged");
    }

    /** Returns the active replica of a volume, and creates it if necessary. */
    private Volume replica(Ledger ledger, Offer offer) throws IOException, StorageException, InterruptedException {
        var id = VolumeId.parse(offer.id())
                .filter(parsed -> parsed.owner().equals(Optional.of(guest)))
                .orElseThrow(() -> new StorageException(offer.id() + " is not a volume of guest " + guest));
        var existing = store.volumes().find(offer.id());
        if (existing.isPresent()) {
            if (existing.get().shared() || store.find(ledger, offer.id()).isEmpty()) {
                throw new StorageException(id + " exists and is not a replica of this disk; if its data is not needed,"
                        + " delete it on node " + site.self() + " with 'pvesm free " + id + "'");
            }
            if (fits(existing.get(), offer) || grow(ledger, existing.get(), offer)) {
                store.volumes().requireDisposable(offer.id());
                return store.volumes().activate(offer.id());
            }
            store.free(ledger, offer.id());
        }
        ledger.copies.put(offer.id(), new Copy(Role.INCOMPLETE, "", "", ""));
        ledger.save();
        try {
            store.volumes()
                    .allocate(id.storage(), guest, Optional.of(id.name()), Optional.of(offer.format()), offer.bytes());
        } catch (StorageException e) {
            ledger.copies.remove(offer.id()); // If the name exists now, the volume is not ours.
            ledger.save();
            throw e;
        }
        return store.volumes().activate(offer.id());
    }

    /** Enlarges a replica, so that it stays usable during the run. Returns false if it must be replaced instead. */
    private boolean grow(Ledger ledger, Volume volume, Offer offer)
            throws IOException, StorageException, InterruptedException {
        if (!volume.format().equals(offer.format()) || volume.bytes() > offer.bytes()) {
            return false;
        }
        store.volumes().requireDisposable(offer.id());
        ledger.copies.computeIfPresent(offer.id(), (_, copy) -> new Copy(copy.role(), "", copy.identity(), ""));
        ledger.save();
        try {
            store.volumes().resize(offer.id(), offer.bytes(), false);
            return true;
        } catch (StorageException _) {
            return false; // Not every type of storage can resize.
        }
    }

    /** Allows for the rounding of sizes: to blocks for a file, and to extents for a device. */
    private static boolean fits(Volume volume, Offer offer) {
        long excess = volume.bytes() - offer.bytes();
        return volume.format().equals(offer.format())
                && excess >= 0
                && (excess < Block.BYTES || !Files.isRegularFile(volume.path()));
    }

    private void receive(StagingFile file) throws IOException {
        for (int request = wire.in.readByte(); request != Wire.COMMIT; request = wire.in.readByte()) {
            switch (request) {
                case Wire.BLOCK -> store(Block.read(wire.in), file);
                case Wire.DIGESTS -> {
                    var id = wire.in.readUTF();
                    long offset = wire.in.readLong();
                    var data = images.get(id).read(offset, Math.clamp(wire.in.readInt(), 0, Wire.WINDOW_BYTES));
                    wire.reply(Block.split(id, offset, data).stream()
                            .map(Block::digest)
                            .toList());
                }
                case Wire.CHECK -> {
                    VolumeFiles.requireSpace(file.path());
                    wire.reply(List.of());
                }
                default -> throw new IOException("unknown request " + request);
            }
        }
    }

    private void store(Block block, StagingFile file) throws IOException {
        var image = images.get(block.volume());
        if (block.offset() < 0 || block.offset() > image.size() - block.bytes().length) {
            throw new IOException("received a block outside of " + block.volume());
        }
        if (direct.contains(block.volume())) {
            image.write(block.offset(), block.bytes());
        } else {
            file.add(block);
        }
    }

    private void commit(StagingFile file, Instant time)
            throws IOException, GuestException, StorageException, TreeException, InterruptedException {
        var marks = new LinkedHashMap<String, String>();
        for (var volume : volumes) {
            marks.put(volume.id(), wire.in.readUTF());
        }
        for (var id : direct) {
            images.get(id).flush();
        }
        images.close();
        file.finish();
        try (var handle = site.reserve(guest)) {
            var ledger = admit(handle);
            for (var volume : volumes) {
                var stamp = stamps.get(volume.id());
                if (uses != store.uses(guest)
                        || store.find(ledger, volume.id()).isEmpty()
                        || (stamp != null && !stamp.equals(VolumeFiles.stamp(volume.path())))) {
                    throw new StorageException(volume.id() + " was changed during the run; the next run compares it");
                }
                store.volumes().requireDisposable(volume.id());
            }
            allocate(ledger, file);
            store.retainOnly(ledger, marks.keySet());
            var ids = marks.keySet().stream().sorted().toList();
            ledger.origin = store.lineages().change(guest, source, lineage -> lineage.copied(site.self(), time, ids));
            for (var volume : volumes) {
                ledger.copies.put(volume.id(), Copy.of(Role.REPLICA, marks.getOrDefault(volume.id(), ""), volume));
            }
            ledger.staged = Optional.of(file.path());
            staging = null; // From here on, the record may need the file.
            ledger.save();
            store.settled(guest);
        }
    }

    /** Fills the holes that the staged blocks will need, so that a full storage fails the run while the last copy is still whole. */
    private void allocate(Ledger ledger, StagingFile file) throws IOException, StorageException, InterruptedException {
        if (file.isEmpty()) {
            return;
        }
        var scratch = new HashMap<String, Path>();
        for (var volume : volumes) {
            ledger.copies.computeIfPresent(volume.id(), (_, copy) -> new Copy(copy.role(), "", copy.identity(), ""));
            scratch.put(volume.id(), store.scratch(volume));
        }
        ledger.save(); // The stamps are about to change.
        try (var open = new OpenImages()) {
            for (var volume : volumes) {
                open.add(volume.id(), store.images().open(volume, true));
            }
            StagingFile.replay(file.path(), block -> {
                var image = open.get(block.volume());
                if (!block.isZeros() && Block.mayHaveHole(image.read(block.offset(), block.bytes().length))) {
                    VolumeFiles.requireSpace(Objects.requireNonNull(scratch.get(block.volume())));
                    image.allocate(block.offset(), block.bytes().length);
                }
            });
            for (var volume : volumes) {
                open.get(volume.id()).flush();
            }
        }
    }

    @Override
    public void close() throws IOException {
        var file = staging;
        try (images;
                file) {
            if (file != null) {
                Files.deleteIfExists(file.path());
            }
        }
    }
}
