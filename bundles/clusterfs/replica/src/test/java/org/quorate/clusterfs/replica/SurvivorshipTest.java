package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.replica.Partitions.apply;
import static org.quorate.clusterfs.replica.Partitions.files;
import static org.quorate.clusterfs.replica.Partitions.heal;
import static org.quorate.clusterfs.replica.Partitions.kept;
import static org.quorate.clusterfs.replica.Partitions.put;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Mkdir;

/** What a partition knows about the copies of absent nodes, and which copy wins by that knowledge. */
class SurvivorshipTest {
    private static final String WORK = "work";

    private static void change(SimulatedGroup group, int node, int count) {
        for (int i = 0; i < count; i++) {
            apply(
                    group.settle(),
                    node,
                    new Mkdir("of-n" + node + "-" + group.node(node).asked.size()));
        }
    }

    private static Absence absence(SimulatedGroup group, int observer, int node) {
        return group.node(observer).replica.absences().orElseThrow().stream()
                .filter(absence -> absence.nodeId() == node)
                .findFirst()
                .orElseThrow();
    }

    private static boolean hasWork(SimulatedGroup group, int node) {
        return group.node(node).tree().find(WORK) != null;
    }

    /** Repeats a meeting, and interrupts it after each number of steps until it completes. */
    private static void interruptEverywhere(Supplier<SimulatedGroup> meeting, Consumer<SimulatedGroup> interruption) {
        boolean unfinished = true;
        for (int steps = 0; unfinished; steps++) {
            var group = meeting.get();
            for (int i = 0; i < steps && unfinished; i++) {
                unfinished = group.step();
            }
            interruption.accept(group);
        }
    }

    /** Node 1 has worked alone with forced quorum. The other two are about to boot in the given part of the network. */
    private static SimulatedGroup rescued(int partOfOthers) {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        change(group, 1, 1);
        List.of(2, 3).forEach(id -> group.node(id).crash());
        group.forceQuorum(1);
        apply(group.settle(), 1, new Mkdir(WORK));
        group.parts(0, partOfOthers, partOfOthers);
        List.of(2, 3).forEach(id -> group.node(id).start());
        return group;
    }

    private static void assertThatTheMajorityAwaitsMissingWork(SimulatedGroup group) {
        group.parts(0, 1, 1);
        group.pass(10);
        var absence = absence(group, 2, 1);
        assertThat(hasWork(group, 2) || absence.mayBeAhead() || absence.unseen())
                .as("%s", group)
                .isTrue();
        heal(group);
        group.node(1).crash();
        assertThat(hasWork(group.settle(), 2)).isTrue();
        assertThat(absence(group, 2, 1).mayBeAhead()).isFalse();
    }

    @Test
    void aNodeThatLeavesBeforeItHasReplayedItsChangesMayBeAhead() {
        interruptEverywhere(
                () -> {
                    var group = rescued(1).settle();
                    group.parts(0, 0, 0);
                    return group;
                },
                SurvivorshipTest::assertThatTheMajorityAwaitsMissingWork);
    }

    @Test
    void aNodeThatLeavesBeforeItsWinningCopyWasAdoptedMayBeAhead() {
        interruptEverywhere(() -> rescued(0), SurvivorshipTest::assertThatTheMajorityAwaitsMissingWork);
    }

    @Test
    void aHalfThatLacksAPartOfTheMergeIsNoSurvivorEvenAfterARestart() {
        interruptEverywhere(
                () -> {
                    var group = SimulatedGroup.of(1, 2)
                            .configured()
                            .deviceVotesFor(1)
                            .start();
                    change(group, 1, 1);
                    List.of(1, 2).forEach(id -> group.node(id).crash());
                    group.parts(0, 1);
                    change(group.start(), 1, 5);
                    apply(group.deviceVotesFor(2).settle(), 2, new Mkdir(WORK));
                    group.deviceVotesFor(1).parts(0, 0);
                    return group;
                },
                group -> {
                    group.parts(0, 1);
                    group.pass(10);
                    assertThat(hasWork(group, 1) || absence(group, 1, 2).mayBeAhead())
                            .as("%s", group)
                            .isTrue();
                    group.node(1).crash();
                    group.node(1).start();
                    group.settle();
                    assertThat(hasWork(group, 1) || absence(group, 1, 2).mayBeAhead())
                            .as("%s", group)
                            .isTrue();
                });
    }

    @Test
    void aRescuedNodeDoesNotTrustItsRecordAgainstAnAbsentMajority() {
        var group = rescued(1).settle();
        List.of(2, 3).forEach(id -> group.node(id).crash());
        List.of(2, 3).forEach(id -> put(group.settle(), 1, "ha/fenced/n" + id, "{}"));
        assertThat(absence(group, 1, 2).mayBeAhead()).isFalse();

        group.node(1).crash();
        group.node(1).start();

        assertThat(absence(group.settle(), 1, 2).mayBeAhead()).isTrue();
    }

    /** Node 1 could have fenced the witness, after an acknowledgement of node 2 from the time before that node booted. */
    @Test
    void aNodeIsSeenOnlyWhileTheProcessThatHasMetItIsAMember() {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        List.of(1, 2).forEach(id -> group.node(id).crash());
        group.node(2).start();
        assertThat(absence(group.settle(), 2, 1).unseen()).isFalse();

        group.node(3).crash();
        assertThat(absence(group.settle(), 2, 1).unseen()).isTrue();
        group.node(3).start();
        assertThat(absence(group.settle(), 3, 1).unseen()).isTrue();
    }

    /** Node 2 is the last survivor, and has changed the file. */
    private static SimulatedGroup survived() {
        var group = SimulatedGroup.of(1, 2).configured().deviceVotesFor(2).start();
        put(group, 1, "file", "base");
        group.parts(0, 1);
        put(group.settle(), 2, "file", "survivor");
        assertThat(absence(group, 2, 1).mayBeAhead()).isFalse();
        return group;
    }

    @Test
    void theLastSurvivorWinsOverMoreChangesOfANodeThatIsBehind() {
        var group = survived();
        put(group.deviceVotesFor(1).settle(), 1, "file", "behind");
        change(group, 1, 30);

        var tree = heal(group);

        assertThat(files(tree)).containsEntry("file", "survivor");
        assertThat(kept(tree)).containsEntry("files/file", "behind");
        assertThat(tree.children(0))
                .filteredOn(entry -> entry.name().startsWith("of-n1-"))
                .hasSize(30);
    }

    @Test
    void theRecordOfARestoredSurvivorDoesNotCountAgainstALaterMajority() {
        var group = survived();
        var image = new SimulatedNode(2, group);
        image.takeDiskOf(group.node(2));
        heal(group);
        put(group, 1, "file", "later");
        List.of(1, 2).forEach(id -> group.node(id).crash());
        group.node(2).takeDiskOf(image);

        var tree = group.start().agreed();

        assertThat(files(tree)).containsEntry("file", "later");
        assertThat(kept(tree)).isEmpty();
    }

    @Test
    void aResumedMergeDoesNotReplayWhatWasDeletedInTheMeantime() {
        var group = rescued(1).settle();
        group.parts(0, 0, 0);
        group.node(1).stalled = true; // so its replay is never acknowledged
        assertThat(hasWork(group.settle(), 2)).isTrue();
        group.forceQuorum(); // a merge ends forced quorum
        group.parts(0, 1, 1);
        apply(group.settle(), 2, new Delete(WORK));

        group.node(1).stalled = false;

        assertThat(heal(group).find(WORK)).isNull();
    }
}
