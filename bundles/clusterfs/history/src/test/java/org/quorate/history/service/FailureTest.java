package org.quorate.history.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.history.HistoryException;
import org.quorate.history.TreeChange;
import org.quorate.history.service.Backlog.Waiting;

/** What has failed once works again when the cause is gone. */
class FailureTest {
    @TempDir
    Path folder;

    private final FakeTree tree = new FakeTree();

    @Test
    void aBatchThatFoundNoRoomIsWrittenWhenThereIsSome() throws Exception {
        var batch = new ArrayList<Waiting>();
        tree.record(step -> batch.add(new Waiting(step, false))).put("a", "1").put("b", "x".repeat(100_000));
        var file = new HistoryFile(folder.resolve(HistoryRecorder.FILE_NAME)).prepare();
        var connection = file.connect();
        try (var writer = new StepWriter(connection);
                var reader = new StepReader(file.connect())) {
            Sql.number(connection, "PRAGMA max_page_count = 20");
            assertThatThrownBy(() -> writer.write(batch))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("SQLITE_FULL");
            assertThat(reader.changes("", 10)).isEmpty();
            Sql.number(connection, "PRAGMA max_page_count = 1000");
            writer.write(batch);
            assertThat(reader.changes("", 10)).extracting(TreeChange::version).containsExactly(3L, 2L);
        }
    }

    @Test
    void whoCouldNotReadOnceCanAskAgain() throws Exception {
        try (var kept = TestHistory.of(folder, tree);
                var other = new HistoryFile(kept.file).connect()) {
            tree.put("a", "1");
            var changes = kept.history.changes("a", 10);
            var past = kept.past("2").orElseThrow();
            Sql.update(other, "ALTER TABLE path RENAME TO elsewhere");
            assertThatThrownBy(() -> kept.history.changes("a", 10)).isInstanceOf(HistoryException.class);
            assertThat(kept.folders.content(
                            kept.folders.child(0, "2").orElseThrow().inode() + 1))
                    .isEmpty();
            Sql.update(other, "ALTER TABLE elsewhere RENAME TO path");
            assertThat(kept.history.changes("a", 10)).isEqualTo(changes);
            assertThat(kept.past("2")).contains(past);
        }
    }
}
