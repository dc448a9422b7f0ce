package org.quorate.rename;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.config.FormerNames;
import org.quorate.support.DurableFiles;

/**
 * Records which services have applied their local changes for a former name, as lines of {@code NAME CLASS}. A late measurement can create
 * a graph with the old name again, which must not replace the moved one.
 */
record LocalJournal(Path file) {
    private Set<String> read() throws IOException {
        return new TreeSet<>(Files.exists(file) ? Files.readAllLines(file) : Set.of());
    }

    private static String line(String formerName, Object service) {
        return formerName + " " + service.getClass().getName();
    }

    boolean contains(String formerName, Object service) throws IOException {
        return read().contains(line(formerName, service));
    }

    void add(String formerName, Object service) throws IOException {
        var lines = read();
        lines.add(line(formerName, service));
        DurableFiles.writeLines(file, lines);
    }

    /** Forgets the names that a node has taken again, because it can give them up once more. */
    void retain(FormerNames names) throws IOException {
        var lines = read();
        if (lines.removeIf(line -> !names.contains(line.split(" ", 2)[0]))) {
            DurableFiles.writeLines(file, lines);
        }
    }
}
