package org.quorate.history.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.spi.history.PlacedEntry;
import org.quorate.spi.history.TreeStep;
import org.quorate.spi.history.TreeVersion;
import org.quorate.spi.store.StoredEntry;

/** The history keeps only the last content of a file that is written in pieces. */
class PiecesTest {
    private static final long INODE = 1;
    private static final String PIECE = "x".repeat(8192);

    private final Backlog backlog = new Backlog();
    private long version;

    private PlacedEntry file(String path, String content) {
        var data = content.getBytes(StandardCharsets.US_ASCII);
        return new PlacedEntry(path, new StoredEntry(INODE, 0, version, 1, 1000, StoredEntry.FILE, path, data));
    }

    private void write(String path, String content) {
        version++;
        add(List.of(file(path, content)), List.of());
    }

    private void rename(String from, String to, String content) {
        version++;
        add(List.of(file(to, content)), List.of(file(from, content)));
    }

    private void add(List<PlacedEntry> put, List<PlacedEntry> removed) {
        backlog.add(new TreeStep.Made(new TreeVersion(version, 1, 1000), put, removed, false, Optional.empty()));
    }

    private List<String> states() throws InterruptedException {
        var states = new ArrayList<String>();
        for (var waiting : backlog.take(0, 0)) {
            var step = (TreeStep.Made) waiting.step();
            step.put()
                    .forEach(placed ->
                            states.add(placed.path() + " " + placed.entry().data().length));
            step.removed().forEach(placed -> states.add(placed.path() + " removed"));
        }
        return states;
    }

    @Test
    void aTemporaryFileLeavesOnlyItsResult() throws Exception {
        for (int pieces = 0; pieces <= 32; pieces++) {
            write("a.tmp.1", PIECE.repeat(pieces));
        }
        rename("a.tmp.1", "a", PIECE.repeat(32));
        assertThat(states()).containsExactly("a 262144");
    }

    @Test
    void theRemovalOfATemporaryFileIsKeptIfTheFileWasRecorded() throws Exception {
        write("a.tmp.1", "");
        assertThat(states()).containsExactly("a.tmp.1 0");
        write("a.tmp.1", "new");
        rename("a.tmp.1", "a", "new");
        assertThat(states()).containsExactly("a 3", "a.tmp.1 removed");
    }

    @Test
    void aFileUnderItsFinalNameLeavesItsLastContent() throws Exception {
        for (int pieces = 0; pieces <= 32; pieces++) {
            write("a", PIECE.repeat(pieces));
        }
        assertThat(states()).containsExactly("a 0", "a 262144");
    }

    @Test
    void aLineThatIsAppendedToALargeFileIsAVersion() throws Exception {
        List.of(PIECE + "1\n", PIECE + "1\n2\n").forEach(content -> write("a", content));
        assertThat(states()).containsExactly("a 8194", "a 8196");
    }

    /** A rollback to the other file's version must find the content that the file had then. */
    @Test
    void aPieceIsKeptIfAnotherFileChangesBeforeTheNext() throws Exception {
        write("a", PIECE);
        write("marker", "m");
        write("a", PIECE + "line\n");
        assertThat(states()).containsExactly("a 8192", "marker 1", "a 8197");
    }

    @Test
    void aDirectoryIsNotTemporary() throws Exception {
        version++;
        var entry = new StoredEntry(INODE, 0, version, 1, 1000, StoredEntry.DIRECTORY, "d.tmp.1", new byte[0]);
        var directory = List.of(new PlacedEntry("d.tmp.1", entry));
        add(directory, List.of());
        version++;
        add(List.of(), directory);
        assertThat(states()).containsExactly("d.tmp.1 0", "d.tmp.1 removed");
    }

    @Test
    void rewritesAndAppendedLinesAreVersions() throws Exception {
        List.of("", "one\n", "one\ntwo\n", PIECE, "y" + PIECE).forEach(content -> write("a", content));
        assertThat(states()).containsExactly("a 0", "a 4", "a 8", "a 8192", "a 8193");
    }
}
