package org.quorate.guest.qemu.replication;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.qemu.Freeze;
import org.quorate.guest.qemu.MachineFiles;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.Monitor;
import org.quorate.guest.qemu.OpenDisks;
import org.quorate.guest.qemu.Pause;
import org.quorate.guest.qemu.Qmp;
import org.quorate.guest.qemu.QmpException;
import org.quorate.guest.qemu.config.Tpm;
import org.quorate.spi.guest.DiskImage;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.DiskSnapshot;
import org.quorate.support.SpaceReserve;
import org.quorate.threads.Supervised;

/**
 * A snapshot of a running VM. A thread of its own ends it before it can harm the guest, because the reader may be blocked on its target.
 */
final class LiveSnapshot implements DiskSnapshot {
    private static final Duration POLL = Duration.ofMillis(500);

    /** A snapshot that is not read must not keep the VM from being replicated. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(15);

    private final Qmp qmp;
    private final MachineFiles files;
    private final Runnable onRemoval;
    private final Map<String, String> marks = new HashMap<>();

    /** By the name of the node that they read. */
    private final Map<String, NbdClient> clients = new HashMap<>();

    private final Map<String, DiskImage> images = new HashMap<>();
    private final List<Scratch> scratches = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final CountDownLatch removed = new CountDownLatch(1);
    private volatile long lastRead;

    /** Why the snapshot has ended early. Like the monitor after {@link #take}, it is guarded by this object. */
    private @Nullable IOException failure;

    /** Takes over a monitor. Because it stays connected, all commands reach the same process. */
    LiveSnapshot(Qmp qmp, MachineFiles files, Runnable onRemoval) {
        this.qmp = qmp;
        this.files = files;
        this.onRemoval = onRemoval;
    }

    /** Removes whatever the snapshot of a dead node has left, apart from its bitmaps. */
    static void cleanUp(Qmp qmp, MachineFiles files) throws IOException, InterruptedException {
        Pause.end(qmp, files);
        Overlays.remove(qmp);
        Scratch.deleteLeftover(files);
    }

    void take(String job, List<DiskImages.Source> sources, long pid) throws IOException, InterruptedException {
        var disks = sources.stream().filter(disk -> !disk.key().equals(Tpm.KEY)).toList();
        var state = sources.stream().filter(disk -> disk.key().equals(Tpm.KEY)).findFirst();
        cleanUp(qmp, files);
        requireInUse(sources, pid);
        Exports.activateDisks(qmp, files);
        var valid = Bitmaps.remove(
                qmp, job, disks.stream().map(DiskImages.Source::mark).toList());
        addScratches(disks);
        try (var freeze = new Freeze(files, notes::add)) {
            if (qmp.status().equals("running")) {
                freeze.begin();
            }
            for (var disk : sources) {
                boolean tracked = !job.equals(DiskImages.BACKUP) && disks.contains(disk);
                marks.put(disk.key(), tracked ? Bitmaps.begin(qmp, job, disk.key()) : "");
            }
            // QEMU has no transaction for filters, and a frozen guest can still write to a disk without a file system.
            // One disk needs the pause too: QEMU 7.2 aborts if a node is added above a disk whose I/O thread is busy.
            Pause.during(qmp, files, () -> {
                for (var disk : disks) {
                    Overlays.add(qmp, disk.key(), scratch(disk.key()).isPresent());
                }
                if (state.isPresent()) {
                    images.put(Tpm.KEY, TpmImage.capture(state.get().volume()));
                }
            });
        }
        if (!disks.isEmpty()) {
            export(disks, valid);
        }
        lastRead = System.nanoTime();
        // A virtual thread would block its carrier while it measures a dead mount.
        Thread.ofPlatform().daemon().name("quorate-snapshot").start(Supervised.logged(this::watch));
    }

    private void requireInUse(List<DiskImages.Source> sources, long pid) throws IOException, InterruptedException {
        var open = new HashMap<>(OpenDisks.of(qmp, pid));
        open.put(Tpm.KEY, files.tpmState());
        for (var disk : sources) {
            var path = open.get(disk.key());
            if (path == null || !OpenDisks.isSameFile(path, disk.volume().path())) {
                throw new IOException(
                        "the running VM does not use " + disk.volume().id() + " as " + disk.key()
                                + "; restart the VM, so that it matches its configuration");
            }
        }
    }

    private void addScratches(List<DiskImages.Source> disks) throws IOException, InterruptedException {
        for (var node : Overlays.nodes(qmp)) {
            for (var disk : disks) {
                if (node.getString("node-name").equals(Machines.blockNode(disk.key())) && !node.getBoolean("ro")) {
                    var size = node.getJsonObject("image").getJsonNumber("virtual-size");
                    scratches.add(new Scratch(disk.key(), disk.scratch(), size.longValueExact()));
                }
            }
        }
        Scratch.addAll(qmp, files, scratches);
    }

    private Optional<Scratch> scratch(String key) {
        return scratches.stream().filter(scratch -> scratch.key().equals(key)).findFirst();
    }

    private void export(List<DiskImages.Source> disks, Map<String, String> validMarks)
            throws IOException, InterruptedException {
        var socket = Exports.listen(qmp, files);
        for (var disk : disks) {
            connect(Overlays.view(disk.key()), disk, socket);
            if (scratch(disk.key()).isPresent()) {
                connect(Overlays.scratch(disk.key()), disk, socket);
            }
        }
        HeldSockets.hold(qmp, files.monitor(Monitor.REPLICATION), socket);
        for (var disk : disks) {
            var key = disk.key();
            var bitmap = Optional.of(Bitmaps.CHANGES)
                    .filter(_ -> Machines.blockNode(key).equals(validMarks.get(disk.mark())));
            if (bitmap.isPresent()) {
                Bitmaps.copyToView(qmp, key, disk.mark());
            }
            var view = open(Overlays.view(key), bitmap);
            var scratch = scratch(key).isPresent() ? open(Overlays.scratch(key), Optional.empty()) : null;
            images.put(
                    key,
                    new SnapshotImage(
                            view,
                            Optional.ofNullable(scratch),
                            () -> lastRead = System.nanoTime(),
                            e -> explain(key, e)));
        }
    }

    private void connect(String node, DiskImages.Source disk, Path socket) throws IOException {
        clients.put(
                node,
                new NbdClient(disk.volume().id(), SocketChannel.open(UnixDomainSocketAddress.of(socket)), () -> {}));
    }

    private NbdClient open(String node, Optional<String> bitmap) throws IOException, InterruptedException {
        Exports.add(qmp, node, node, bitmap.stream().toList());
        client(node).negotiate(node, bitmap);
        return client(node);
    }

    private void watch() {
        try {
            while (!removed.await(POLL.toNanos(), TimeUnit.NANOSECONDS)) {
                try {
                    verify();
                    for (var scratch : scratches) {
                        requireSpace(scratch.directory());
                    }
                    if (System.nanoTime() - lastRead > IDLE_TIMEOUT.toNanos()) {
                        throw new IOException("the snapshot was cancelled, because its target has accepted no data for "
                                + IDLE_TIMEOUT.toMinutes() + " minutes; check the target");
                    }
                } catch (IOException e) {
                    abandon(e);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void requireSpace(Path directory) throws IOException {
        try {
            SpaceReserve.of(directory).require(0);
        } catch (IOException e) {
            throw new IOException("the snapshot was cancelled, because " + e.getMessage(), e);
        }
    }

    private synchronized void abandon(IOException reason) {
        if (failure == null) {
            failure = reason;
        }
        try {
            close();
        } catch (IOException e) {
            reason.addSuppressed(e);
        }
    }

    /** Finds the cause of a failed read. NBD has only an error number. */
    private IOException explain(String key, IOException error) {
        if (Thread.currentThread().isInterrupted()) {
            return error;
        }
        try {
            verify();
        } catch (IOException e) {
            return e;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return error;
        }
        return scratch(key)
                .map(scratch -> new IOException(
                        error.getMessage() + "; unless that disk is failing, " + scratch.directory()
                                + " was too full for the data that the guest has overwritten, or did not accept it within "
                                + Overlays.WRITE_TIMEOUT_SECONDS + " s",
                        error))
                .orElse(error);
    }

    @Override
    public List<String> notes() {
        return List.copyOf(notes);
    }

    @Override
    public DiskImage image(String key) {
        return Objects.requireNonNull(images.get(key), key);
    }

    private NbdClient client(String node) {
        return Objects.requireNonNull(clients.get(node), node);
    }

    @Override
    public String mark(String key) {
        return Objects.requireNonNull(marks.get(key), key);
    }

    @Override
    public Optional<BitSet> changes(String key) throws IOException {
        return key.equals(Tpm.KEY)
                ? Optional.empty()
                : client(Overlays.view(key)).dirtyBlocks(BLOCK_BYTES);
    }

    /** A broken view fails every read, so whatever was read is valid. This detects that the VM may have changed in other ways. */
    @Override
    public synchronized void verify() throws IOException, InterruptedException {
        if (failure != null) {
            throw new IOException(failure.getMessage(), failure);
        }
        List<String> exports;
        try {
            exports = Exports.list(qmp);
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException("the VM has stopped during the copy", e);
        }
        if (!exports.containsAll(clients.keySet())) {
            throw new IOException("the snapshot was cancelled during the copy, by a migration or a resize");
        }
    }

    /** Cleans up even if the thread has been interrupted. Can be repeated. */
    @Override
    public synchronized void close() throws IOException {
        if (removed.getCount() == 0) {
            return;
        }
        boolean interrupted = Thread.interrupted();
        try (qmp) {
            for (var client : clients.values()) {
                client.close();
            }
            Overlays.remove(qmp);
        } catch (InterruptedException e) {
            interrupted = true;
            throw new IOException("interrupted while removing the snapshot", e);
        } catch (IOException e) {
            if (e instanceof SocketTimeoutException || e.getCause() instanceof QmpException) {
                throw e;
            } // Otherwise QEMU has exited, and nothing remains.
        } finally {
            removed.countDown();
            onRemoval.run();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
