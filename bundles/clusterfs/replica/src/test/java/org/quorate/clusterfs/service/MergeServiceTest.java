package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.clusterfs.service.TestNode.bytes;
import static org.quorate.clusterfs.service.TestNode.done;

import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.tree.TreeProblem;

/** A merge through the real host: the lineage file, the store thread, requests, and the reports. */
@Timeout(300)
class MergeServiceTest {
    @AutoClose
    private final TestNodes nodes = new TestNodes(new FakeGroups());

    private final FakeStore first = new FakeStore();
    private final FakeStore second = new FakeStore();

    private TestNode alone(int id, FakeStore store) throws InterruptedException {
        var node = nodes.load(id, store).configured(2).ring(id).needs(1).join();
        node.until(started -> started.tree.status().phase().equals("synced"));
        return node;
    }

    /** Each of two nodes writes while the other is stopped; node 2 writes more. */
    private void diverge() throws Exception {
        try (var one = alone(1, first)) {
            done(one.tree.put("mine", bytes("1")));
            done(one.tree.put("both", bytes("1")));
        }
        try (var two = alone(2, second)) {
            done(two.tree.put("theirs", bytes("2")));
            done(two.tree.put("both", bytes("2")));
            done(two.tree.put("more", bytes("2")));
        }
    }

    @Test
    void changesSurviveARestartAndConflictsAreReportedUntilTheyAreAcknowledged() throws Exception {
        diverge();
        assertThat(Files.getPosixFilePermissions(first.state.resolve("tree-lineage")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        var two = alone(2, second);
        var one = alone(1, first);
        var conflicts = new MergeConflictService(two.tree);
        two.until(node -> conflicts.unacknowledged().stream()
                .anyMatch(merge -> !merge.conflicts().isEmpty()));
        one.until(node -> node.tree.status().phase().equals("synced"));

        assertThat(two.text("mine")).isEqualTo("1");
        assertThat(one.text("both")).isEqualTo("2");
        var merge = conflicts.unacknowledged().getFirst();
        assertThat(merge.conflicts()).containsExactly("/both: changed on both sides");
        assertThat(two.text(merge.directory() + "/files/both")).isEqualTo("1");
        assertThat(two.tree.problems())
                .singleElement()
                .returns(TreeProblem.MERGE_CONFLICT, TreeProblem::kind)
                .returns(false, TreeProblem::blocksWrites);

        assertThatThrownBy(() -> conflicts.acknowledge("..")).hasMessageContaining("use one of: " + merge.id());
        conflicts.acknowledge(merge.id());
        assertThat(two.tree.problems()).isEmpty();
        assertThat(two.has(merge.directory())).isFalse();
    }

    @Test
    void aDamagedLineageIsSetAsideAndReported() throws Exception {
        var store = new FakeStore();
        Files.createDirectories(store.state);
        Files.writeString(store.state.resolve("tree-lineage"), "not a lineage");
        var reports = new ArrayList<String>();
        assertThat(new LineageFile(store.state, () -> true).load(reports::add)).isNull();
        assertThat(reports).singleElement().asString().contains("wrong checksum", "quorate file snapshots");
        assertThat(store.state.resolve("tree-lineage.damaged")).hasContent("not a lineage");
    }

    @Test
    void noChangeIsAcknowledgedUntilTheLineageCanBeWritten() throws Exception {
        var store = new FakeStore();
        var node = nodes.load(1, store);
        var obstacle = Files.createDirectories(store.state.resolve("tree-lineage"));
        node.configured(2).ring(1).needs(1).join();
        node.until(failed -> failed.tree.status().phase().contains("tree-lineage cannot be written"));
        assertThat(node.tree.mkdir("refused")).isCompletedExceptionally();

        Files.delete(obstacle);
        node.until(recovered -> recovered.tree.status().phase().equals("synced"));
        done(node.tree.mkdir("accepted"));
        assertThat(store.state.resolve("tree-lineage")).exists();
    }
}
