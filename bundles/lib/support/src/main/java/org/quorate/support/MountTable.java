package org.quorate.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads the kernel's table of mounts.
 *
 * @param file in the format of {@code /proc/PID/mounts}
 */
public record MountTable(Path file) {
    /** The mounts of this process. */
    public static final MountTable OWN = new MountTable(Path.of("/proc/self/mounts"));

    /** The type of Quorate's cluster file system. */
    public static final String QUORATE = "fuse.quorate";

    /** One mounted file system. */
    public record Mount(String path, String type) {}

    /** Returns all mounts. Bytes of a path that are not UTF-8 are replaced. */
    public List<Mount> mounts() throws IOException {
        return new String(Files.readAllBytes(file), UTF_8)
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields.length > 2)
                .map(fields -> new Mount(unescape(fields[1]), fields[2]))
                .toList();
    }

    /** Returns the types that are mounted at exactly this path, the topmost last. Does not access the path. */
    public List<String> typesAt(Path path) throws IOException {
        return mounts().stream()
                .filter(mount -> mount.path.equals(path.toString()))
                .map(Mount::type)
                .toList();
    }

    /** Returns whether the cluster file system is mounted at a path. Accesses the path only if the table does not list it as written. */
    public boolean hasQuorateAt(Path path) {
        try {
            var absolute = path.toAbsolutePath().normalize();
            return typesAt(absolute).contains(QUORATE)
                    || typesAt(absolute.toRealPath()).contains(QUORATE);
        } catch (IOException _) {
            return false; // The directory is missing, or the mount is dead.
        }
    }

    /** Returns the path in a field of {@code mounts}, {@code mountinfo} or {@code fstab}. */
    public static String unescape(String field) {
        return field.replace("\\040", " ")
                .replace("\\011", "\t")
                .replace("\\012", "\n")
                .replace("\\134", "\\");
    }
}
