package org.quorate.history.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.history.Difference;
import org.quorate.history.EntryChange;
import org.quorate.history.EntryChange.Kind;
import org.quorate.history.TreeChange;
import org.quorate.history.TreeHistory;
import org.quorate.tree.Author;

class TreeHistoryTest {
    @TempDir
    Path folder;

    private final FakeTree tree = new FakeTree();
    private TestHistory kept;
    private TreeHistory history;

    @BeforeEach
    void begin() {
        kept = TestHistory.of(folder, tree);
        history = kept.history;
    }

    @AfterEach
    void close() {
        kept.close();
    }

    private void restart() {
        kept.close();
        kept = TestHistory.of(folder, tree);
        history = kept.history;
    }

    @Test
    void eachChangeIsKeptWithItsVersionTimeNodeAndAuthor() throws Exception {
        tree.put("a", "1"); // version 2
        ScopedValue.where(Author.CURRENT, new Author("admin", "because")).run(() -> tree.put("a", "22"));
        tree.delete("a");
        var changes = history.changes("a", 10);
        assertThat(changes).extracting(TreeChange::version).containsExactly(4L, 3L, 2L);
        assertThat(changes)
                .extracting(change -> change.entries().getFirst().kind())
                .containsExactly(Kind.REMOVED, Kind.CHANGED, Kind.ADDED);
        assertThat(changes.get(1).user()).contains("admin");
        assertThat(changes.get(1).reason()).isEqualTo("because");
        assertThat(changes.get(1).nodeId()).isEqualTo(FakeTree.NODE);
        assertThat(changes.get(1).timeSeconds()).isEqualTo(FakeTree.FIRST_SECOND + 3);
        assertThat(changes.get(1).entries().getFirst().size()).isEqualTo(2);
        assertThat(changes.get(0).user()).isEmpty();
    }

    @Test
    void aFolderHasTheChangesOfAllBelowIt() throws Exception {
        tree.mkdir("d");
        tree.mkdir("d/e");
        tree.put("d/e/f", "1").put("d.conf", "2").put("da", "3");
        assertThat(history.changes("d", 10)).extracting(TreeChange::version).containsExactly(4L, 3L, 2L);
        assertThat(history.changes("", 2)).extracting(TreeChange::version).containsExactly(6L, 5L);
        assertThatThrownBy(() -> history.changes("never", 10)).hasMessage("never: not found in any retained version");
    }

    @Test
    void aRenamedFileSaysWhereItWas() throws Exception {
        tree.put("a", "1");
        tree.rename("a", "b");
        assertThat(history.changes("b", 10).getFirst().entries())
                .containsExactly(new EntryChange("b", Kind.ADDED, java.util.Optional.of("a"), false, 1, FakeTree.NODE));
        assertThat(history.changes("a", 10).getFirst().entries().getFirst().kind())
                .isEqualTo(Kind.REMOVED);
    }

    @Test
    void twoVersionsDifferInWhatTheirFilesAreNotInHowTheyCameThere() throws Exception {
        tree.put("same", "1").put("other", "1").put("gone", "1"); // version 4
        tree.put("same", "2").put("same", "1").put("other", "22").put("new", "");
        tree.delete("gone");
        assertThat(history.diff("", "4", "now"))
                .extracting(Difference::path, Difference::kind, Difference::sizeBefore, Difference::sizeAfter)
                .containsExactly(
                        tuple("gone", Kind.REMOVED, 1, 0),
                        tuple("new", Kind.ADDED, 0, 0),
                        tuple("other", Kind.CHANGED, 1, 2));
        assertThat(history.diff("", "now", "4")).hasSize(3);
        assertThat(history.diff("same", "4", "now")).isEmpty();
        assertThatThrownBy(() -> history.diff("never", "4", "now"))
                .hasMessageContaining("exists neither in version 4 nor in now");
    }

    @Test
    void aSingleFileIsComparedByLine() throws Exception {
        tree.put("f", "a\nb\nc\n").put("f", "a\nx\nc\n");
        assertThat(history.diff("f", "2", "3").getFirst().lines())
                .containsExactly("@@ -1,3 +1,3 @@", " a", "-b", "+x", " c");
    }

    @Test
    void equalContentIsKeptOnceAndOnlyTheOwnerReadsTheFile() throws Exception {
        var text = "x".repeat(100_000);
        for (int i = 0; i < 100; i++) {
            tree.put("f" + i, text);
        }
        assertThat(history.changes("", 1)).hasSize(1);
        assertThat(Files.size(kept.file) + Files.size(Path.of(kept.file + "-wal")))
                .isLessThan(1_000_000);
        for (var name : new String[] {"", "-wal", "-shm"}) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(kept.file + name))))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void namesThatAreNoTextComeBackAsTheyWere() throws Exception {
        tree.put("caf\uDCE9", "1").put("caf\uDCE8", "2").put("Grüße \uD83D\uDE00", "3");
        assertThat(history.diff("", "1", "now"))
                .extracting(Difference::path)
                .containsExactlyInAnyOrder("caf\uDCE9", "caf\uDCE8", "Grüße \uD83D\uDE00");
        assertThat(history.changes("caf\uDCE9", 1)).hasSize(1);
    }

    @Test
    void whatWasNotWrittenWhenTheNodeEndedIsOneStep() throws Exception {
        tree.put("a", "1").put("b", "1");
        restart();
        assertThat(history.changes("", 10)).hasSize(2); // nothing new
        kept.close();
        tree.record(step -> {}).put("a", "2").put("a", "3");
        tree.delete("b");
        kept = TestHistory.of(folder, tree);
        var change = kept.history.changes("", 10).getFirst();
        assertThat(change.version()).isEqualTo(6);
        assertThat(change.reason()).isEqualTo("changed while history was not recorded");
        assertThat(change.entries())
                .extracting(EntryChange::path, EntryChange::kind)
                .containsExactly(tuple("a", Kind.CHANGED), tuple("b", Kind.REMOVED));
        assertThatThrownBy(() -> kept.history.diff("a", "5", "now"))
                .hasMessage("version 5 never existed on this node, which went from 3 to 6 in one step;"
                        + " use one of these versions, or try another node");
    }

    @Test
    void versionsThatAreNotThereAreToldWithThoseThatAre() throws Exception {
        tree.put("a", "1");
        assertThatThrownBy(() -> history.diff("a", "3", "now"))
                .hasMessage("version 3 does not exist yet: the newest is 2");
        assertThatThrownBy(() -> history.diff("a", "-1", "now")).hasMessageContaining("must be a number, now, or");
        assertThatThrownBy(() -> history.diff("a", "lost1", "now"))
                .hasMessage("snapshot lost1 does not exist; 'quorate file snapshots' lists the available snapshots");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE span SET steps = x'80'",
                "UPDATE span SET cause = 99",
                "UPDATE state SET states = x''",
                "UPDATE state SET states = substr(states, 1, 20)",
                "UPDATE path SET paths = x'ffffffff0f'",
                "DELETE FROM state"
            })
    void rowsThatCannotHaveBeenWrittenAreToldAsDamage(String damage) throws Exception {
        tree.put("a", "1");
        assertThat(history.changes("", 10)).hasSize(1);
        try (var connection = new HistoryFile(kept.file).connect()) {
            Sql.update(connection, damage);
        }
        assertThatThrownBy(() -> history.changes("", 10))
                .hasMessageContaining(
                        kept.file + ": cannot be read (SQLITE_CORRUPT): it is damaged; the node moves it");
        assertHistoryStartsAgain();
    }

    @Test
    void aFileThatIsNoDatabaseIsSetAside() throws Exception {
        tree.put("a", "1");
        kept.close();
        var garbage = "this is no database at all".repeat(100);
        Files.writeString(kept.file, garbage, UTF_8);
        kept = TestHistory.of(folder, tree);
        assertHistoryStartsAgain();
        assertThat(kept.file.resolveSibling("history.db.damaged")).hasContent(garbage);
    }

    private void assertHistoryStartsAgain() throws Exception {
        var notices = new LinkedBlockingQueue<String>();
        kept.recorder.sendNoticesTo(notices::add);
        assertThat(notices.poll(60, TimeUnit.SECONDS)).contains("is kept as history.db.damaged");
        assertThat(kept.file.resolveSibling("history.db.damaged")).exists();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (kept.past("2").isEmpty() && System.nanoTime() - deadline < 0) {
            kept.recorder.writesSoon();
        }
        tree.put("a", "2");
        assertThat(kept.history.diff("a", "2", "now")).hasSize(1);
        assertThat(kept.past("2").orElseThrow()).containsEntry("a", "1");
    }
}
