package org.quorate.clusterfs.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeLock;
import org.quorate.tree.TreeProblem;
import org.quorate.tree.TreeStatus;

class TreeRendererTest {
    private static String text(Object result) {
        return new TreeRenderer().render(result).orElseThrow();
    }

    @Test
    void anEntryOfTheTreeShowsItsModeAsLsDoes() {
        var entry = new TreeEntry(7, 0, "a.conf", TreeEntry.Kind.FILE, 12, 41, 0, 0640);
        assertThat(text(List.of(entry))).contains("-rw-r-----  12    41       ").endsWith("a.conf\n");
        var root = new TreeEntry(0, 0, "", TreeEntry.Kind.DIRECTORY, 0, 41, 0, 0755);
        assertThat(text(root)).contains("drwxr-xr-x").endsWith("/\n");
    }

    @Test
    void theReplicaSaysWhyItCannotBeWritten() {
        var status = new TreeStatus(41, 3, 12, 1000, 4096, false, "synced", List.of(1), "abc");
        assertThat(text(status)).contains("Entries:          3 of 1000\n", "no, not quorate\n");
    }

    @Test
    void aFailedStoreIsShownOnAllNodesAndOnlyItsNodeIsNotWritable() {
        var status = new TreeStatus(41, 3, 12, 1000, 4096, true, "synced", List.of(1), "abc");
        var problems = List.of(new TreeProblem(2, "n2", TreeProblem.STORE_FAILED, "the disk is full", true));
        var line = "Problem:          n2: the disk is full\n";
        assertThat(text(TreeReport.of(status, problems, "", true))).contains("no, see Problem\n", line);
        assertThat(text(TreeReport.of(status, problems, "stored by a majority", false)))
                .contains("Acknowledged:     when stored by a majority\n", "Writable:         yes\n", line);
    }

    @Test
    void locksShowTheirHolders() {
        var lock = new TreeLock("file-user_cfg", 2, Duration.ofSeconds(121), true);
        assertThat(text(List.of(lock))).endsWith("file-user_cfg  node 2  121 s  expired\n");
    }
}
