package org.quorate.shell.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Detects when a JAR file has new content and is no longer being written. Not thread safe. */
final class WatchedJar {
    private record Stamp(
            FileTime modified, long size, @Nullable Object inode) {}

    private final Path file;
    private Optional<Stamp> seen;
    private Optional<Stamp> handled;

    /** The present content does not count as a change. */
    WatchedJar(Path file) {
        this.file = file;
        seen = stamp();
        handled = seen;
    }

    /** Returns the place of an artifact, given as {@code GROUP:ARTIFACT:VERSION}, in a local Maven repository. */
    static Path inRepository(Path repository, String artifact) {
        var parts = artifact.split(":", 3);
        return repository.resolve(parts[0].replace('.', '/'), parts[1], parts[2], parts[1] + "-" + parts[2] + ".jar");
    }

    Path file() {
        return file;
    }

    /** Returns true once for each change, at the first poll that finds the file as the poll before it did. */
    boolean poll() {
        var previous = seen;
        seen = stamp();
        if (seen.isEmpty() || !seen.equals(previous) || seen.equals(handled)) {
            return false;
        }
        handled = seen;
        return true;
    }

    private Optional<Stamp> stamp() {
        try {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return Optional.of(new Stamp(attributes.lastModifiedTime(), attributes.size(), attributes.fileKey()));
        } catch (IOException _) {
            return Optional.empty(); // a build deletes the file first
        }
    }
}
