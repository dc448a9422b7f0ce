package org.quorate.plugins.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.support.DurableFiles;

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
            DurableFiles.writeLines(file, next);
            names = Set.copyOf(next);
        }
    }
}
