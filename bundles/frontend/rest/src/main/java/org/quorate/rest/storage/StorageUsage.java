package org.quorate.rest.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.StorageType;

/** The size of the file system that holds a storage, in bytes. {@code avail} excludes the blocks reserved for root. */
record StorageUsage(long total, long used, long avail) {
    /**
     * Measures a file storage. Blocks on a dead mount.
     *
     * @throws IOException with the reason if the storage is not active
     */
    static StorageUsage measure(StorageDefinition storage) throws IOException {
        var directory = directory(storage);
        var mountPoint = storage.mountPoint();
        if (mountPoint.isPresent() && !isMounted(Path.of(mountPoint.get()))) {
            throw new IOException("nothing is mounted on " + mountPoint.get() + "; mount it");
        }
        if (!Files.isDirectory(directory)) {
            throw new IOException("cannot access the directory " + directory + "; create it or check its permissions");
        }
        var store = Files.getFileStore(directory);
        long total = store.getTotalSpace();
        return new StorageUsage(total, total - store.getUnallocatedSpace(), store.getUsableSpace());
    }

    static Path directory(StorageDefinition storage) throws IOException {
        return Path.of(storage.path()
                .orElseThrow(() -> new IOException(
                        StorageType.of(storage.type()).files()
                                ? "it has no valid path; correct storage.cfg"
                                : "Quorate cannot read storage of type " + storage.type())));
    }

    private static boolean isMounted(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        var escaped = directory
                .toRealPath()
                .toString()
                .replace("\\", "\\134")
                .replace(" ", "\\040")
                .replace("\t", "\\011");
        return new String(Files.readAllBytes(Path.of("/proc/self/mounts")), UTF_8)
                .lines()
                .anyMatch(line -> line.split(" ", -1)[1].equals(escaped));
    }
}
