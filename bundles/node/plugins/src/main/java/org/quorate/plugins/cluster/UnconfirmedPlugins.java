package org.quorate.plugins.cluster;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.TreeSet;

/** Records the plugins that may run an uncommitted version, so that a node can undo a trial after a restart, even without quorum. */
final class UnconfirmedPlugins {
    private final Path file;
    private Set<String> names;

    UnconfirmedPlugins(Path file) throws IOException {
        this.file = file;
        this.names = Files.exists(file) ? Set.copyOf(Files.readAllLines(file)) : Set.of();
    }

    Set<String> names() {
        return names;
    }

    void set(String name, boolean unconfirmed) throws IOException {
        var next = new TreeSet<>(names);
        if (unconfirmed ? next.add(name) : next.remove(name)) {
            var partial = file.resolveSibling(file.getFileName() + ".new");
            Files.write(
                    partial,
                    next,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            try (var directory = FileChannel.open(file.resolveSibling("."))) {
                directory.force(true);
            }
            names = Set.copyOf(next);
        }
    }
}
