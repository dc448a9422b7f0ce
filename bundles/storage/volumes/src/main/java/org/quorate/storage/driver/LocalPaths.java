package org.quorate.storage.driver;

import java.nio.file.Path;

/**
 * Moves the directories of unshared storage, so that several nodes can run on one machine.
 *
 * @param root the prefix of every path
 * @param standard replaces {@code /var/lib/vz}
 */
public record LocalPaths(Path root, Path standard) {
    /** The directory of the storage {@code local}. */
    public static final String STANDARD = "/var/lib/vz";

    static final LocalPaths UNCHANGED = below(Path.of("/"));

    /** Moves all paths below one directory. */
    public static LocalPaths below(Path root) {
        return new LocalPaths(root, root.resolve(STANDARD.substring(1)));
    }

    Path resolve(Path path) {
        return path.startsWith(STANDARD)
                ? standard.resolve(Path.of(STANDARD).relativize(path))
                : root.resolve(Path.of("/").relativize(path));
    }
}
