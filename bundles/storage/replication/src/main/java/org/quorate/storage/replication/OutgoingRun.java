package org.quorate.storage.replication;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestHandle;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.spi.guest.DiskImage;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.DiskSnapshot;
import org.quorate.storage.StorageException;
import org.quorate.storage.replication.ReplicatedDisks.Disk;
import org.quorate.tree.TreeException;

/** The source's side of one run. The guest is reserved only while the snapshot is taken, so that it can be stopped or migrated meanwhile. */
final class OutgoingRun implements Closeable {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration COMMIT_TIMEOUT = Duration.ofHours(6);

    /** The point in time that the replicas show, and the disk data that was sent. */
    record Result(Instant time, long bytes) {}

    /** A backup has taken its snapshot since the run began. */
    static final class BusyException extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final Site site;
    private final ReplicaStore store;
    private final ReplicationConfig.Job job;
    private final InstantSource clock;
    private final Consumer<String> log;
    private final OpenImages idle = new OpenImages();
    private final Map<String, String> stamps = new HashMap<>();
    private @Nullable DiskSnapshot snapshot;

    OutgoingRun(Site site, ReplicationConfig.Job job, InstantSource clock, Consumer<String> log) {
        this.site = site;
        this.job = job;
        this.clock = clock;
        this.log = log;
        store = site.store();
    }

    Result copy() throws IOException, GuestException, StorageException, TreeException, InterruptedException {
        List<Disk> disks;
        try (var handle = site.reserve(job.guest())) {
            disks = disks(handle);
        }
        try (var wire = connect(Wire.BEGIN)) {
            var known = offer(wire, disks);
            Instant time;
            long uses;
            try (var handle = site.reserve(job.guest())) {
                if (!ids(disks(handle)).equals(ids(disks))) {
                    throw new StorageException("the disks of VM " + job.guest() + " were changed during the run");
                }
                if (store.hasSnapshot(job.guest())) {
                    throw new BusyException();
                }
                uses = store.uses(job.guest());
                time = clock.instant();
                open(disks, known);
            }
            var sender = new BlockSender(wire, job.bytesPerSecond());
            var marks = new ArrayList<String>();
            for (var disk : disks) {
                marks.add(send(sender, disk, known.getOrDefault(disk.volume().id(), "")));
            }
            verify(disks, uses);
            close();
            wire.out.writeByte(Wire.COMMIT);
            for (var mark : marks) {
                wire.out.writeUTF(mark);
            }
            wire.timeout(COMMIT_TIMEOUT);
            wire.awaitReply();
            return new Result(time, sender.bytes());
        }
    }

    /** Deletes the replicas on the target. */
    void removeReplicas() throws IOException, GuestException, StorageException, TreeException, InterruptedException {
        try (var handle = site.reserve(job.guest())) {
            var ledger = store.settled(job.guest());
            if (!ledger.copies.isEmpty()) { // The target may have the only complete data.
                requireOwner(handle);
                new Promotion(store, ledger).run(handle.settings(), List.of());
            }
        }
        try (var wire = connect(Wire.REMOVE)) {
            wire.awaitReply();
        }
    }

    private void requireOwner(GuestHandle handle) throws GuestException, StorageException {
        if (!handle.node().equals(site.self())) {
            throw new StorageException("guest " + job.guest() + " now belongs to node " + handle.node());
        }
    }

    private List<Disk> disks(GuestHandle handle)
            throws IOException, GuestException, StorageException, InterruptedException {
        requireOwner(handle);
        var settings = handle.settings();
        if (settings.containsKey("lock")) {
            throw new StorageException("VM " + job.guest() + " is locked (" + settings.get("lock")
                    + "); wait for that operation, or unlock it");
        }
        var ledger = store.settled(job.guest());
        store.requireNoMigration(ledger, job.guest());
        new Promotion(store, ledger).run(settings, List.of());
        var disks = ReplicatedDisks.activate(job.guest(), settings, store.volumes());
        new Promotion(store, ledger)
                .run(settings, disks.stream().map(Disk::volume).toList());
        return disks;
    }

    private static List<String> ids(List<Disk> disks) {
        return disks.stream()
                .map(disk -> disk.setting().key() + " " + disk.volume().id())
                .toList();
    }

    private Wire connect(int request) throws IOException, TreeException, InterruptedException {
        var options = site.view().datacenter();
        var network = options.replicationNetwork().or(options::migrationNetwork);
        var connection = site.peers().connect(job.target(), Wire.SERVICE, true, network);
        try {
            if (request == Wire.BEGIN) {
                connection.ringLinkNotice().ifPresent(log);
            }
            var wire = new Wire(connection, TIMEOUT);
            wire.out.writeByte(request);
            wire.out.writeLong(job.guest());
            return wire;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns the mark of each replica, by volume ID. */
    private static Map<String, String> offer(Wire wire, List<Disk> disks) throws IOException {
        for (var disk : disks) {
            wire.out.writeUTF(disk.volume().id());
            wire.out.writeUTF(disk.volume().format());
            wire.out.writeLong(disk.volume().bytes());
            wire.out.writeBoolean(!disk.equals(disks.getLast()));
        }
        wire.awaitReply();
        var marks = new HashMap<String, String>();
        for (var disk : disks) {
            marks.put(disk.volume().id(), wire.in.readUTF());
        }
        return marks;
    }

    private void open(List<Disk> disks, Map<String, String> known)
            throws IOException, GuestException, StorageException, InterruptedException {
        boolean running = site.runs(job.guest());
        var live = new ArrayList<DiskImages.Source>();
        for (var disk : disks) {
            var volume = disk.volume();
            if (running && !disk.setting().isUnused()) {
                var scratch = store.scratch(volume);
                VolumeFiles.requireSpace(scratch);
                live.add(new DiskImages.Source(
                        disk.setting().key(), volume, known.getOrDefault(volume.id(), ""), scratch));
            } else {
                stamps.put(volume.id(), VolumeFiles.stamp(volume.path()));
                idle.add(volume.id(), store.images().open(volume, false));
            }
        }
        if (!live.isEmpty()) {
            snapshot = store.images().capture(job.guest(), job.id(), live);
            snapshot.notes().forEach(log);
        }
    }

    /** Returns the new mark. That of a file that no guest uses is its stamp. */
    private String send(BlockSender sender, Disk disk, String known) throws IOException, InterruptedException {
        var id = disk.volume().id();
        var key = disk.setting().key();
        var stamp = stamps.get(id);
        DiskImage image;
        Optional<BitSet> changes;
        String mark;
        Optional<Path> scratch = Optional.empty();
        if (stamp != null) {
            image = idle.get(id);
            changes = Optional.of(new BitSet()).filter(_ -> !stamp.isEmpty() && stamp.equals(known));
            mark = stamp;
        } else {
            var live = Objects.requireNonNull(snapshot);
            image = live.image(key);
            changes = live.changes(key);
            mark = live.mark(key);
            scratch = Optional.of(store.scratch(disk.volume()));
        }
        log.accept(key + ": " + (changes.isPresent() ? "sending the changes of " : "comparing all blocks of ") + id);
        long before = sender.bytes();
        sender.send(id, image, changes, scratch);
        log.accept(key + ": sent " + (sender.bytes() - before) / 1024 + " KiB of " + image.size() / 1024 + " KiB");
        return mark;
    }

    private void verify(List<Disk> disks, long uses) throws IOException, StorageException, InterruptedException {
        if (snapshot != null) {
            snapshot.verify();
        }
        for (var disk : disks) {
            var stamp = stamps.get(disk.volume().id());
            if (stamp != null
                    && (uses != store.uses(job.guest())
                            || !stamp.equals(VolumeFiles.stamp(disk.volume().path())))) {
                throw new StorageException("VM " + job.guest() + " was started, or "
                        + disk.volume().id() + " was changed, during the run");
            }
        }
    }

    @Override
    public void close() throws IOException {
        var open = snapshot;
        snapshot = null;
        try (open) {
            idle.close();
        }
    }
}
