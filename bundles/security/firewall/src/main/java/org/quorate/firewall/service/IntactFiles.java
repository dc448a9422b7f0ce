package org.quorate.firewall.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.support.DurableFiles;

/**
 * Substitutes the last intact version for a file that is damaged, unreadable or being written. Copies on the local disk let that survive a
 * restart. Not thread safe.
 */
final class IntactFiles {
    /** Reads the cluster file system; a missing file is empty. */
    interface Reader {
        String text(String path) throws IOException;
    }

    /** When a changed file is used. An editor empties or renames a file before it writes it. */
    enum Settling {
        /** When two polls agree. */
        POLL,
        /** At once, unless it is empty. */
        UNLESS_EMPTY,
        /** At once. */
        NONE
    }

    private final Reader reader;
    private final Path directory;
    private final Map<String, String> polled = new HashMap<>();
    private final Map<String, String> copies = new HashMap<>();

    private boolean unsettled;

    IntactFiles(Reader reader, Path directory) {
        this.reader = reader;
        this.directory = directory;
    }

    /**
     * Returns the text to enforce; empty if there has never been an intact one.
     *
     * @param faults receives the reason why the file is not used
     */
    String text(String path, Settling settling, List<String> faults) throws IOException {
        var intact = copy(path);
        String text;
        try {
            text = reader.text(path);
        } catch (IOException e) {
            faults.add(String.valueOf(e.getMessage()));
            return intact;
        }
        var before = settling == Settling.POLL ? polled.put(path, text) : polled.get(path);
        boolean settled = switch (settling) {
            case POLL -> before == null ? !text.isEmpty() : before.equals(text);
            case UNLESS_EMPTY -> !text.isEmpty();
            case NONE -> true;
        };
        unsettled |= !settled && !text.equals(intact);
        if (!settled || text.equals(intact)) {
            return intact;
        }
        var damage = FirewallDocument.parse(text).damage();
        if (!damage.isEmpty()) {
            faults.add(path + ":" + damage.getFirst().line() + ": "
                    + damage.getFirst().message());
            return intact;
        }
        try {
            store(path, text);
        } catch (IOException e) {
            faults.add("cannot store a copy of " + path + ": " + e);
        }
        return text;
    }

    /** Returns whether a change has been held back since the last call, so that another poll is needed. */
    boolean takeUnsettled() {
        boolean result = unsettled;
        unsettled = false;
        return result;
    }

    private Path file(String path) {
        return directory.resolve(path.substring(path.lastIndexOf('/') + 1));
    }

    private String copy(String path) throws IOException {
        var text = copies.get(path);
        if (text == null) {
            try {
                text = new String(Files.readAllBytes(file(path)), UTF_8);
            } catch (NoSuchFileException _) {
                text = "";
            }
            copies.put(path, text);
        }
        return text;
    }

    private void store(String path, String text) throws IOException {
        copies.put(path, text);
        DurableFiles.writeString(file(path), text);
    }

    /** Forgets all other files. */
    void retain(Collection<String> paths) throws IOException {
        polled.keySet().retainAll(paths);
        copies.keySet().retainAll(paths);
        if (Files.isDirectory(directory)) {
            Set<Path> needed = paths.stream().map(this::file).collect(Collectors.toSet());
            try (var files = Files.newDirectoryStream(directory, file -> !needed.contains(file))) {
                for (var file : files) {
                    Files.delete(file);
                }
            }
        }
    }
}
