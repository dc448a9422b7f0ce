package org.quorate.storage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.storage.StorageException;
import org.quorate.support.MountTable;

/**
 * Reads the mount table.
 *
 * @param fstab the file systems that the machine is configured to mount
 */
public record Mounts(MountTable table, Path fstab) {
    /** The mounts of this process. */
    public static final Mounts SYSTEM = new Mounts(MountTable.OWN, Path.of("/etc/fstab"));

    /** Returns whether a directory is a mount point. Blocks on a dead mount. */
    boolean isMounted(Path directory) throws IOException {
        return Files.exists(directory) && lists(directory.toRealPath());
    }

    /** Returns whether anything is mounted on a directory or below it. */
    boolean isMountedWithin(Path directory) throws IOException {
        var prefix = directory.toRealPath() + "/";
        return table.mounts().stream().anyMatch(mount -> (mount.path() + "/").startsWith(prefix));
    }

    /** Returns whether the table lists a path, without accessing the path. */
    boolean lists(Path directory) throws IOException {
        return !table.typesAt(directory.normalize()).isEmpty();
    }

    /** Throws if fstab has a mount point at or above a path, and nothing is mounted there. Blocks on a dead mount. */
    void requireConfiguredMounts(Path path) throws IOException, StorageException {
        var entries = Files.exists(fstab) ? new String(Files.readAllBytes(fstab), UTF_8) : "";
        var configured = entries.lines()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(fields -> fields.length > 2 && !fields[0].startsWith("#"))
                .map(fields -> MountTable.unescape(fields[1]).replaceFirst("/+$", ""))
                .toList();
        for (var point = path.normalize(); point != null; point = point.getParent()) {
            if (configured.contains(point.toString()) && !isMounted(point)) {
                throw new StorageException("nothing is mounted on " + point + ", which " + fstab + " lists; mount it");
            }
        }
    }
}
