package org.quorate.history.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.history.Difference;
import org.quorate.history.EntryChange;

/** Trees that are replaced by those of other nodes. */
class SnapshotTest {
    @TempDir
    Path folder;

    private final FakeTree tree = new FakeTree().put("common", "1").put("gone", "1");

    @Test
    void whatANodeDidAloneIsKeptWhenOthersWinAndCanBeComparedAndRestored() throws Exception {
        try (var kept = TestHistory.of(folder, tree)) {
            var others = tree.copy().put("theirs", "2").put("theirs", "3").put("common", "theirs");
            tree.alone = true;
            tree.put("mine", "mine").put("common", "mine");
            tree.takeOver(others);
            var snapshot = kept.history.snapshots().getFirst();
            assertThat(snapshot.name()).isEqualTo("lost1");
            assertThat(snapshot.version()).isEqualTo(5);
            assertThat(snapshot.replacedBy()).isEqualTo(6);
            assertThat(kept.history.diff("", "lost1", "now"))
                    .extracting(Difference::path)
                    .containsExactly("common", "mine", "theirs");
            kept.history.restore("mine", "lost1", "admin");
            assertThat(tree.files()).containsEntry("mine", "mine").containsEntry("common", "theirs");
        }
    }

    /** A node is there for its administrator a moment before its history is. */
    @Test
    void whatWasDoneAloneBeforeTheHistoryCameIsKeptToo() throws Exception {
        var others = tree.copy().put("theirs", "2").put("theirs", "3");
        tree.alone = true;
        tree.put("mine", "mine");
        try (var kept = TestHistory.of(folder, tree)) {
            tree.takeOver(others);
            assertThat(kept.past("lost1").orElseThrow()).containsEntry("mine", "mine");
        }
    }

    @Test
    void twoTreesOfOneVersionAreToldApart() throws Exception {
        try (var kept = TestHistory.of(folder, tree)) {
            var others = tree.copy().put("f", "theirs");
            tree.put("f", "mine");
            tree.takeOver(others);
            assertThat(kept.history.snapshots()).hasSize(1);
            assertThat(kept.history.diff("f", "lost1", "4").getFirst().lines())
                    .anyMatch(line -> line.startsWith("-mine"));
        }
    }

    @Test
    void aTreeWithFewerChangesCanWin() throws Exception {
        try (var kept = TestHistory.of(folder, tree)) {
            var others = tree.copy(); // version 3
            tree.put("mine", "1").put("mine", "2");
            tree.takeOver(others);
            tree.put("next", "1");
            assertThat(kept.history.diff("", "lost1", "3"))
                    .extracting(Difference::path)
                    .containsExactly("mine");
            assertThat(kept.history.diff("", "3", "now"))
                    .extracting(Difference::path)
                    .containsExactly("next");
            assertThat(kept.past("lost1").orElseThrow()).containsEntry("mine", "2");
        }
    }

    @Test
    void aNodeThatWasOnlyAwayLearnsAllInOneStepAndKeepsNoSnapshot() throws Exception {
        try (var kept = TestHistory.of(folder, tree)) {
            var others = tree.copy().put("a", "1").put("b", "1").put("common", "2");
            others.delete("gone");
            tree.takeOver(others);
            var change = kept.history.changes("", 1).getFirst();
            assertThat(change.version()).isEqualTo(7);
            assertThat(change.reason()).isEqualTo("synchronized from other nodes");
            assertThat(change.entries()).extracting(EntryChange::path).containsExactly("a", "b", "common", "gone");
            assertThat(kept.history.snapshots()).isEmpty();
        }
    }

    @Test
    void whatOthersTookOverFromANodeIsNotLostLater() throws Exception {
        try (var kept = TestHistory.of(folder, tree)) {
            tree.alone = true;
            tree.put("mine", "mine");
            tree.share();
            tree.takeOver(tree.copy().put("theirs", "1"));
            assertThat(kept.history.snapshots()).isEmpty();
        }
    }
}
