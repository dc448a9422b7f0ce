package org.quorate.history.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.history.TreeChange;

class BacklogTest {
    @TempDir
    Path folder;

    @Test
    void moreThanTheDiskTakesBecomesOneStepAndTheTreeIsRight() throws Exception {
        var backlog = new Backlog();
        var tree = new FakeTree().record(backlog::add).put("gone", "1").put("back", "1");
        tree.delete("back");
        tree.put("back", "2");
        var text = "x".repeat(1 << 20);
        for (int i = 0; i < 20; i++) {
            tree.put("f" + i, text + i);
        }
        tree.delete("gone");
        var waiting = backlog.take(0, 0);
        assertThat(waiting).hasSizeLessThan(10).anyMatch(Backlog.Waiting::several);
        var file = new HistoryFile(folder.resolve("history.db")).prepare();
        try (var writer = new StepWriter(file.connect());
                var reader = new StepReader(file.connect())) {
            writer.write(waiting);
            assertThat(reader.changes("", 100)).extracting(TreeChange::reason).contains("several consecutive changes");
            assertThat(reader.differences("", reader.step("1"), reader.step("now")))
                    .extracting(Delta::path)
                    .containsExactlyElementsOf(tree.files().keySet());
        }
    }

    @Test
    void whatCouldNotBeWrittenWaitsBeforeWhatCameLater() throws Exception {
        var backlog = new Backlog();
        var tree = new FakeTree().record(backlog::add).put("a", "1");
        var failed = backlog.take(0, 0);
        tree.put("b", "1");
        backlog.putBack(failed);
        assertThat(backlog.flush(1)).isFalse();
        assertThat(backlog.take(0, 0))
                .extracting(waiting -> waiting.step().after().version())
                .containsExactly(1L, 3L);
        backlog.written();
        assertThat(backlog.flush(1)).isTrue();
    }
}
