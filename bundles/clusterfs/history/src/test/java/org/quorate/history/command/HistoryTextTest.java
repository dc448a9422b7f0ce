package org.quorate.history.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.history.Difference;
import org.quorate.history.EntryChange;
import org.quorate.history.EntryChange.Kind;
import org.quorate.history.Restored;
import org.quorate.history.Snapshot;
import org.quorate.history.TreeChange;

class HistoryTextTest {
    private static final int SECONDS =
            (int) Instant.parse("2026-01-02T12:00:00Z").getEpochSecond();
    private static final String DAY = Instant.ofEpochSecond(SECONDS)
            .atZone(ZoneId.systemDefault())
            .toLocalDate()
            .toString();

    private static EntryChange changed(String path) {
        return new EntryChange(path, Kind.CHANGED, Optional.empty(), false, 7, 2);
    }

    @Test
    void aChangeIsALineForEachEntryWithWhoAndWhy() {
        var moved = new EntryChange("b", Kind.ADDED, Optional.of("a"), true, 0, 2);
        var change = new TreeChange(41, SECONDS, 2, Optional.of("root@pam"), "why", List.of(changed("x\u001b"), moved));
        assertThat(render(List.of(change)))
                .containsSubsequence("41       " + DAY, "2     changed  7     x?  by root@pam  (why)\n")
                .containsSubsequence("2     added    -     b/  from a  by root@pam  (why)\n");
    }

    @Test
    void aStepThatChangedMuchIsCutForPeople() {
        var change = new TreeChange(41, SECONDS, 2, Optional.empty(), "", Collections.nCopies(25, changed("f")));
        assertThat(render(List.of(change))).hasLineCount(12).contains("and 15 more; see 'quorate file diff'");
    }

    @Test
    void aFileThatDiffersShowsItsLines() {
        var difference = new Difference("f", Kind.CHANGED, false, 2, 3, List.of("@@ -1 +1 @@", "-a", "+\tb"));
        assertThat(render(List.of(difference))).isEqualTo("""
                        Change   Before  After  Path
                        changed  2       3      f
                        @@ -1 +1 @@
                        -a
                        +    b
                        """);
    }

    @Test
    void aRestorationTellsTheWayBack() {
        assertThat(render(new Restored("f", "41", 57, 60, 1, 0, 0, 0)))
                .isEqualTo(
                        "f was restored to version 41: 1 files written, 0 moved back, 0 entries removed, 0 directories"
                                + " created\nThe current version is 60; to undo, restore version 57\n");
        assertThat(render(new Restored("", "41", 57, 57, 0, 0, 0, 0)))
                .isEqualTo("The cluster file system already matches version 41; nothing was changed\n");
    }

    @Test
    void aSnapshotIsNamedAsAVersion() {
        assertThat(render(List.of(new Snapshot("lost1", 41, SECONDS, 57, 3))))
                .contains("lost1     41       " + DAY)
                .endsWith("57          3\n");
    }

    private static String render(Object result) {
        return new HistoryRenderer().render(result).orElseThrow();
    }
}
