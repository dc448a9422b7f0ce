package org.quorate.launcher;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import org.quorate.support.DurableFiles;
import org.quorate.support.LocalFiles;

/** Copies and deletes directory trees durably. Symbolic links below a given directory are never followed. */
public final class FileTrees {
    private static final String PARTIAL = ".quorate-partial";

    private FileTrees() {}

    /** Returns the sorted entries of a directory; none if it does not exist. */
    public static List<Path> children(Path directory) throws IOException {
        return Files.isDirectory(directory) ? LocalFiles.list(directory) : List.of();
    }

    /** Returns the directory that contains a file; the root directory contains itself. */
    public static Path parent(Path file) {
        return Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
    }

    /** Creates a directory and its missing parents for the owner only. */
    public static Path createPrivate(Path directory) throws IOException {
        return DurableFiles.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /**
     * Gives a directory the contents of another. The target itself is kept with its mode, and may be a link to another file system.
     * Sockets, devices and the lock file of pmxcfs are ignored on both sides. An interrupted call can be repeated.
     */
    public static void mirror(Path source, Path target) throws IOException {
        if (!Files.isDirectory(target)) {
            Files.copy(source.toRealPath(), target, COPY_ATTRIBUTES);
        }
        for (var existing : children(target)) {
            if (!isSpecial(existing) && Files.notExists(source.resolve(existing.getFileName()), NOFOLLOW_LINKS)) {
                delete(existing);
            }
        }
        for (var child : children(source)) {
            if (!isSpecial(child)) {
                copy(child, target.resolve(child.getFileName()));
            }
        }
        DurableFiles.sync(target);
    }

    /** Replaces the target with a copy of a file, link or directory. A file is replaced atomically. */
    public static void copy(Path source, Path target) throws IOException {
        boolean isDirectory = Files.isDirectory(source, NOFOLLOW_LINKS);
        if (isDirectory != Files.isDirectory(target, NOFOLLOW_LINKS)) {
            delete(target);
        }
        if (isDirectory) {
            mirror(source, target);
            return;
        }
        var partial = target.resolveSibling(PARTIAL);
        Files.deleteIfExists(partial);
        Files.copy(source, partial, COPY_ATTRIBUTES, NOFOLLOW_LINKS);
        DurableFiles.publish(partial, target);
    }

    /** Deletes a file or a directory with its contents, if it exists. */
    public static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
            for (var child : children(path)) {
                delete(child);
            }
        }
        Files.deleteIfExists(path);
    }

    private static boolean isSpecial(Path path) throws IOException {
        return path.endsWith(PmxcfsLock.FILE)
                || Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS)
                        .isOther();
    }
}
