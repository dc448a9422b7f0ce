package org.quorate.storage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.storage.StorageException;

/**
 * Reads the mount table.
 *
 * @param table a file in the format of {@code /proc/self/mounts}
 * @param fstab the file systems that the machine is configured to mount
 */
public record Mounts(Path table, Path fstab) {
    /** The mounts of this process. */
    public static final Mounts SYSTEM = new Mounts(Path.of("/proc/self/mounts"), Path.of("/etc/fstab"));

    /** Returns whether a directory is a mount point. Blocks on a dead mount. */
    boolean isMounted(Path directory) throws IOException {
        return Files.exists(directory) && points().contains(escaped(directory));
    }

    /** Returns whether anything is mounted on a directory or below it. */
    boolean isMountedWithin(Path directory) throws IOException {
        var prefix = escaped(directory) + "/";
        return points().stream().anyMatch(point -> (point + "/").startsWith(prefix));
    }

    /** Returns whether the table lists a path, without accessing the path. */
    boolean lists(Path directory) throws IOException {
        return points().contains(escape(directory.normalize()));
    }

    /** Throws if fstab has a mount point at or above a path, and nothing is mounted there. Blocks on a dead mount. */
    void requireConfiguredMounts(Path path) throws IOException, StorageException {
        var entries = Files.exists(fstab) ? new String(Files.readAllBytes(fstab), UTF_8) : "";
        var configured = entries.lines()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(fields -> fields.length > 2 && !fields[0].startsWith("#"))
                .map(fields -> fields[1].replaceFirst("/+$", ""))
                .toList();
        for (var point = path.normalize(); point != null; point = point.getParent()) {
            if (configured.contains(escape(point)) && !isMounted(point)) {
                throw new StorageException("nothing is mounted on " + point + ", which " + fstab + " lists; mount it");
            }
        }
    }

    private List<String> points() throws IOException {
        return new String(Files.readAllBytes(table), UTF_8)
                .lines()
                .map(line -> line.split(" ", -1)[1])
                .toList();
    }

    private static String escaped(Path directory) throws IOException {
        return escape(directory.toRealPath());
    }

    private static String escape(Path directory) {
        return directory.toString().replace("\\", "\\134").replace(" ", "\\040").replace("\t", "\\011");
    }
}
