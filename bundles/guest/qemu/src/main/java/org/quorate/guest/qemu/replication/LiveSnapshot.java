package org.quorate.guest.qemu.replication;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.qemu.Freeze;
import org.quorate.guest.qemu.ImagePrograms;
import org.quorate.guest.qemu.MachineFiles;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.Monitor;
import org.quorate.guest.qemu.OpenDisks;
import org.quorate.guest.qemu.Qmp;
import org.quorate.guest.qemu.config.Tpm;
import org.quorate.spi.guest.DiskImage;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.DiskSnapshot;

/**
 * A snapshot of a running VM. A mark is the name of a dirty bitmap that has been recording since the snapshot that returned it. A bitmap is
 * never cleared, and never leaves its process, so the one that a replica names is either exact or absent.
 */
final class LiveSnapshot implements DiskSnapshot {
    private static final String CHANGES = "changes";

    private final Qmp qmp;
    private final Map<String, String> marks = new HashMap<>();
    private final Map<String, NbdClient> images = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private @Nullable TpmImage tpm;

    /** Takes over a monitor. Because it stays connected, all commands reach the same process. */
    LiveSnapshot(Qmp qmp) {
        this.qmp = qmp;
    }

    void take(String job, List<DiskImages.Source> sources, MachineFiles files)
            throws IOException, InterruptedException {
        var disks = sources.stream().filter(disk -> !disk.key().equals(Tpm.KEY)).toList();
        var state = sources.stream().filter(disk -> disk.key().equals(Tpm.KEY)).findFirst();
        if (state.isPresent()
                && !OpenDisks.isSameFile(files.tpmState(), state.get().volume().path())) {
            throw notInUse(state.get());
        }
        Overlays.remove(qmp);
        Exports.activateDisks(qmp, files);
        var valid = removeBitmaps(
                qmp, job, disks.stream().map(DiskImages.Source::mark).toList());
        var jobs = new ArrayList<Map<String, ?>>();
        var bitmaps = new ArrayList<Map<String, ?>>();
        var incremental = new HashSet<String>();
        for (var disk : disks) {
            var node = Machines.blockNode(disk.key());
            var overlay = addOverlay(disk);
            var mark = prefix(job) + UUID.randomUUID();
            marks.put(disk.key(), mark);
            jobs.add(action(
                    "blockdev-backup", Map.of("job-id", overlay, "device", node, "target", overlay, "sync", "none")));
            bitmaps.add(addBitmap(node, mark, false));
            if (node.equals(valid.get(disk.mark()))) {
                incremental.add(disk.key());
                var base = List.of(Map.of("node", node, "name", disk.mark()));
                bitmaps.add(addBitmap(overlay, CHANGES, true));
                bitmaps.add(action(
                        "block-dirty-bitmap-merge", Map.of("node", overlay, "target", CHANGES, "bitmaps", base)));
            }
        }
        try (var freeze = new Freeze(files, notes::add)) {
            if (qmp.status().equals("running")) {
                freeze.begin();
            }
            // The jobs come first: each holds back the requests of its disk until the transaction ends.
            qmp.execute(
                    "transaction",
                    Map.of(
                            "actions",
                            Stream.concat(jobs.stream(), bitmaps.stream()).toList()));
            if (state.isPresent()) {
                tpm = TpmImage.capture(state.get().volume());
                marks.put(Tpm.KEY, "");
            }
        }
        if (!disks.isEmpty()) {
            export(disks, incremental, files);
        }
    }

    private void export(List<DiskImages.Source> disks, Set<String> incremental, MachineFiles files)
            throws IOException, InterruptedException {
        var socket = Exports.listen(qmp, files);
        for (var disk : disks) {
            var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
            images.put(disk.key(), new NbdClient(disk.volume().id(), channel, () -> {}));
        }
        HeldSockets.hold(qmp, files.monitor(Monitor.REPLICATION), socket);
        for (var disk : disks) {
            var overlay = Overlays.name(disk.key());
            var bitmap = Optional.of(CHANGES).filter(_ -> incremental.contains(disk.key()));
            Exports.add(qmp, overlay, overlay, bitmap.stream().toList());
            client(disk.key()).negotiate(overlay, bitmap);
        }
    }

    private String addOverlay(DiskImages.Source disk) throws IOException, InterruptedException {
        var node = Machines.blockNode(disk.key());
        var path = disk.volume().path().toAbsolutePath().toString();
        var nodes = new HashMap<String, JsonObject>();
        Overlays.nodes(qmp).forEach(found -> nodes.put(found.getString("node-name"), found.getJsonObject("image")));
        var image = nodes.get(node);
        var file = nodes.get("file-" + disk.key());
        if (image == null || file == null || !file.getString("filename").equals(path)) {
            throw notInUse(disk);
        }
        var scratch =
                Files.createTempFile(disk.scratch(), ".replication-", ".tmp").toAbsolutePath();
        try {
            ImagePrograms.create(scratch, image.getJsonNumber("virtual-size").longValueExact());
            var name = Overlays.name(disk.key());
            var storage = Map.of("driver", "file", "filename", scratch.toString());
            qmp.execute("blockdev-add", Map.of("driver", "qcow2", "node-name", name, "file", storage, "backing", node));
            return name;
        } finally {
            Files.delete(scratch); // The space is freed when QEMU closes the file.
        }
    }

    private static IOException notInUse(DiskImages.Source disk) {
        return new IOException("the running VM does not use " + disk.volume().id() + " as " + disk.key()
                + "; restart the VM, so that it matches its configuration");
    }

    /** Removes the bitmaps of a job except for some, and returns the block nodes of those that remain. */
    static Map<String, String> removeBitmaps(Qmp qmp, String job, List<String> keep)
            throws IOException, InterruptedException {
        var kept = new HashMap<String, String>();
        for (var node : Overlays.nodes(qmp)) {
            var bitmaps = node.getJsonArray("dirty-bitmaps");
            for (var bitmap : bitmaps == null ? List.<JsonObject>of() : bitmaps.getValuesAs(JsonObject.class)) {
                var name = bitmap.getString("name", "");
                if (!name.startsWith(prefix(job))) {
                    continue;
                }
                if (keep.contains(name) && bitmap.getBoolean("recording")) {
                    kept.put(name, node.getString("node-name"));
                } else {
                    qmp.execute("block-dirty-bitmap-remove", Map.of("node", node.getString("node-name"), "name", name));
                }
            }
        }
        return kept;
    }

    private static String prefix(String job) {
        return "replicate:" + job + ":";
    }

    private static Map<String, ?> addBitmap(String node, String name, boolean disabled) {
        return action(
                "block-dirty-bitmap-add",
                Map.of("node", node, "name", name, "granularity", BLOCK_BYTES, "disabled", disabled));
    }

    private static Map<String, ?> action(String type, Map<String, ?> data) {
        return Map.of("type", type, "data", data);
    }

    @Override
    public List<String> notes() {
        return List.copyOf(notes);
    }

    @Override
    public DiskImage image(String key) {
        return key.equals(Tpm.KEY) ? Objects.requireNonNull(tpm) : client(key);
    }

    private NbdClient client(String key) {
        return Objects.requireNonNull(images.get(key), key);
    }

    @Override
    public String mark(String key) {
        return Objects.requireNonNull(marks.get(key), key);
    }

    @Override
    public Optional<BitSet> changes(String key) throws IOException {
        return key.equals(Tpm.KEY) ? Optional.empty() : client(key).dirtyBlocks(BLOCK_BYTES);
    }

    @Override
    public void verify() throws IOException, InterruptedException {
        if (!Overlays.jobs(qmp)
                .containsAll(images.keySet().stream().map(Overlays::name).toList())) {
            throw new IOException("the snapshot was cancelled during the copy, for example by a migration");
        }
    }

    /** Cleans up even if the thread has been interrupted. */
    @Override
    public void close() throws IOException {
        boolean interrupted = Thread.interrupted();
        try (qmp) {
            for (var image : images.values()) {
                image.close();
            }
            Overlays.remove(qmp);
        } catch (InterruptedException e) {
            interrupted = true;
            throw new IOException("interrupted while removing the snapshot", e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
