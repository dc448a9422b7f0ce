package org.quorate.history.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.support.SteadyClock;

class BudgetTest {
    private static final int MAX_BYTES = 1 << 20;

    @TempDir
    Path folder;

    private final FakeTree tree = new FakeTree();
    private final Random random = new Random(5);

    private String text() {
        var text = new StringBuilder();
        random.ints(5_000, 'a', 'z').forEach(text::appendCodePoint);
        return text.toString();
    }

    @Test
    void beyondItsBytesTheOldestAreForgottenAndWhatStaysIsWhole() throws Exception {
        try (var kept = TestHistory.of(folder, tree, MAX_BYTES)) {
            tree.put("old", "never changed").put("lost", "1");
            tree.alone = true;
            tree.put("lost", "mine");
            var lost = tree.files();
            tree.takeOver(tree.copy().put("lost", "theirs"));
            tree.alone = false;
            var versions = new TreeMap<Long, TreeMap<String, String>>();
            for (int i = 0; i < 600; i++) {
                if (i % 11 == 5) {
                    tree.delete("f" + (i - 1) % 7);
                } else {
                    tree.put("f" + i % 7, text());
                }
                versions.put(tree.version().version(), tree.files());
                if (i % 50 == 0) {
                    kept.recorder.reader(); // writes, as each second does
                }
            }
            kept.recorder.reader();
            int whole = 0;
            for (var version : versions.entrySet()) {
                var past = kept.past(Long.toString(version.getKey()));
                if (past.isPresent()) {
                    assertThat(past.get()).as("version " + version.getKey()).isEqualTo(version.getValue());
                    whole++;
                }
            }
            assertThat(whole).isBetween(50, 400);
            assertThat(kept.past("lost1")).contains(lost);
            assertThat(Files.size(kept.file)).isLessThan(3 * MAX_BYTES);
        }
    }

    private volatile Duration uptime = Duration.ZERO;
    private volatile Duration clockError = Duration.ZERO;

    /** Returns a clock that has run steadily for two days. */
    private SteadyClock clock(Instant start) {
        var clock = new SteadyClock(() -> start.plus(uptime).plus(clockError), () -> uptime.toNanos());
        uptime = Duration.ofDays(2);
        return clock;
    }

    @Test
    void aClockThatIsBrieflyFarAheadDeletesNothing() throws Exception {
        try (var kept = TestHistory.ofDays(folder, tree, 90, clock(Instant.EPOCH))) {
            tree.put("a", "1").put("a", "2").put("b", "1");
            kept.recorder.reader();
            clockError = Duration.ofDays(36_500);
            tree.put("a", "3");
            kept.recorder.reader();
            clockError = Duration.ZERO;
            assertThat(kept.history.diff("a", "2", "now")).isNotEmpty();
        }
    }

    @Test
    void anOldVersionIsRefusedWithTheOldestThatIsKept() throws Exception {
        try (var kept =
                TestHistory.ofDays(folder, tree, 1, clock(Instant.now()))) { // the times of the tree are years ago
            tree.put("a", "1").put("a", "2").put("b", "1");
            kept.recorder.reader();
            tree.put("a", "3");
            kept.recorder.reader();
            assertThatThrownBy(() -> kept.history.diff("a", "2", "now"))
                    .hasMessageStartingWith("version 2 is no longer retained: the oldest is ")
                    .hasMessageEndingWith(
                            "; raise max.bytes or max.days of org.quorate.history to retain more in future");
            kept.history.restore("b", "now", "admin");
            assertThat(kept.history.diff("", "now", "now")).isEmpty();
        }
    }
}
