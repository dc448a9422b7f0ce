package org.quorate.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.TreeMap;
import org.quorate.storage.Volume;

/** Examines the file of a volume. A block device has neither an identity nor a stamp. */
final class VolumeFiles {
    /** Temporary files leave this much room, because running guests and the node's database may share the file system. */
    private static final long RESERVE_BYTES = 128L << 20;

    private VolumeFiles() {}

    /** Returns text that differs for a new file of the same name; empty text if the file system records no creation time. */
    static String identity(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        var attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return attributes.creationTime().equals(attributes.lastModifiedTime())
                ? ""
                : attributes.creationTime().toString();
    }

    /** Returns text that changes with each write. */
    static String stamp(Path file) throws IOException {
        return Files.isRegularFile(file)
                ? new TreeMap<>(Files.readAttributes(file, "unix:ino,ctime,size")).toString()
                : "";
    }

    /** Returns the directory for temporary data of a volume: its own, or else the fallback. */
    static Path scratch(Volume volume, Path fallback) throws IOException {
        return Files.isRegularFile(volume.path())
                ? Objects.requireNonNull(volume.path().getParent())
                : Files.createDirectories(fallback);
    }

    static void requireSpace(Path path) throws IOException {
        if (Files.getFileStore(path).getUsableSpace() < RESERVE_BYTES) {
            throw new IOException("less than " + (RESERVE_BYTES >> 20) + " MiB are free for " + path + "; free space");
        }
    }
}
