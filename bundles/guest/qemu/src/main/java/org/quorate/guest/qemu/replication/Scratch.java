package org.quorate.guest.qemu.replication;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.guest.qemu.ImagePrograms;
import org.quorate.guest.qemu.MachineFiles;
import org.quorate.guest.qemu.Qmp;
import org.quorate.support.DurableFiles;
import org.quorate.support.SpaceReserve;

/**
 * The file that receives what the guest overwrites on one disk during a snapshot.
 *
 * @param diskBytes the size of the disk
 */
record Scratch(String key, Path directory, long diskBytes) {
    /** Suffices for the tables of an empty qcow2 image. */
    private static final long MIN_BYTES = 1 << 20;

    /**
     * Adds a block node for each file. Together they cannot grow into the {@link SpaceReserve}. QEMU enforces that limit, so it also holds
     * while the node is dead.
     */
    static void addAll(Qmp qmp, MachineFiles files, List<Scratch> all) throws IOException, InterruptedException {
        var stores = new HashMap<Scratch, FileStore>();
        var waiting = new HashMap<FileStore, Integer>();
        for (var scratch : all) {
            stores.put(scratch, Files.getFileStore(scratch.directory));
            waiting.merge(stores.get(scratch), 1, Integer::sum);
        }
        var granted = new HashMap<FileStore, Long>();
        // What a small disk does not need of its share goes to the larger ones.
        for (var entry : stores.entrySet().stream()
                .sorted(Comparator.comparingLong(entry -> entry.getKey().diskBytes))
                .toList()) {
            var scratch = entry.getKey();
            var store = entry.getValue();
            int shares = waiting.merge(store, -1, Integer::sum) + 1;
            SpaceReserve.of(scratch.directory).require(shares * MIN_BYTES);
            long free = store.getUsableSpace()
                    - SpaceReserve.bytes(store.getTotalSpace())
                    - granted.getOrDefault(store, 0L);
            long limit = Math.clamp(free / shares, MIN_BYTES, scratch.diskBytes + scratch.diskBytes / 256 + MIN_BYTES);
            granted.merge(store, limit, Long::sum);
            scratch.add(qmp, files, limit - limit % 4096);
        }
    }

    private void add(Qmp qmp, MachineFiles files, long limit) throws IOException, InterruptedException {
        var file = directory
                .resolve(".snapshot-" + files.directory().getFileName() + "-" + key + ".tmp")
                .toAbsolutePath();
        try {
            Files.createSymbolicLink(link(files), file);
            Files.deleteIfExists(file);
            Files.createFile(
                    file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(DurableFiles.PRIVATE)));
            ImagePrograms.create(file, diskBytes);
            try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
                sparse.setLength(limit);
            }
            var storage = Map.of(
                    "driver", "raw", "size", limit, "file", Map.of("driver", "file", "filename", file.toString()));
            var node = new HashMap<String, Object>(
                    Map.of("driver", "qcow2", "node-name", Overlays.scratch(key), "file", storage));
            node.putAll(Map.of("cache", Map.of("no-flush", true), "detect-zeroes", "on"));
            qmp.execute("blockdev-add", node);
        } finally {
            deleteLeftover(files); // The space is freed when QEMU closes the file.
        }
    }

    /** Deletes the file that was being created, if there is one. */
    static void deleteLeftover(MachineFiles files) throws IOException {
        if (Files.isSymbolicLink(link(files))) {
            Files.deleteIfExists(Files.readSymbolicLink(link(files)));
            Files.delete(link(files));
        }
    }

    private static Path link(MachineFiles files) {
        return files.directory().resolve("scratch");
    }
}
