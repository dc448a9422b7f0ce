package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.quorate.clusterfs.replica.Partitions.apply;
import static org.quorate.clusterfs.replica.Partitions.conflicts;
import static org.quorate.clusterfs.replica.Partitions.files;
import static org.quorate.clusterfs.replica.Partitions.heal;
import static org.quorate.clusterfs.replica.Partitions.kept;
import static org.quorate.clusterfs.replica.Partitions.put;
import static org.quorate.clusterfs.replica.Partitions.split;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Change.Rename;
import org.quorate.clusterfs.tree.Change.Write;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Bytes;

/** Both sides of a partition have acknowledged changes. Node 1 is the losing side unless a test says otherwise. */
class MergeTest {
    private static final String ON_1 = "nodes/n1/qemu-server/100.conf";
    private static final String ON_2 = "nodes/n2/qemu-server/100.conf";
    private static final String ON_3 = "nodes/n3/qemu-server/100.conf";

    private static SimulatedGroup splitWith(long seed, String... paths) {
        var group = new SimulatedGroup(seed, 1, 2, 3).configured().start();
        for (var path : paths) {
            put(group, 1, path, "base");
        }
        split(group);
        put(group, 2, "theirs", "theirs");
        return group;
    }

    private static SimulatedGroup splitWith(String... paths) {
        return splitWith(1, paths);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 40);
    }

    @Test
    void changesOnPathsThatTheWinnerDidNotTouchAreReplayed() {
        var group = splitWith("changed", "dir/deleted", "renamed", "becomes-dir", "becomes-file/inner");
        put(group, 1, "changed", "mine");
        put(group, 1, "a/b/new", "mine");
        apply(group, 1, new Create("empty"), new Delete("dir/deleted"), new Delete("dir"));
        apply(group, 1, new Rename("renamed", "a/target"), new Delete("becomes-dir"));
        apply(group, 1, new Delete("becomes-file/inner"), new Delete("becomes-file"));
        put(group, 1, "becomes-dir/inner", "mine");
        put(group, 1, "becomes-file", "mine");
        var expected = files(group.node(1).tree());
        expected.put("theirs", "theirs");

        var tree = heal(group);

        assertThat(files(tree)).isEqualTo(expected);
        assertThat(tree.find("dir")).isNull();
        assertThat(tree.find("priv")).isNull();
        assertThat(group.node(1).merged).singleElement().returns(0, ReplicaEffect.Merged::conflicts);
    }

    @Test
    void conflictsLeaveTheWinnersFilesAndKeepTheLosers() {
        var group = splitWith("both", "i-delete", "they-delete", "same", "dir/x", "full/x");
        put(group, 1, "both", "mine");
        put(group, 2, "both", "theirs");
        apply(group, 1, new Delete("i-delete"), new Delete("full/x"), new Delete("full"));
        put(group, 2, "i-delete", "theirs");
        put(group, 2, "full/y", "theirs");
        put(group, 1, "they-delete", "mine");
        put(group, 1, "dir/line\nbreak", "mine");
        apply(group, 2, new Delete("they-delete"), new Delete("dir/x"), new Delete("dir"));
        put(group, 1, "same", "equal");
        put(group, 2, "same", "equal");

        var tree = heal(group);

        assertThat(files(tree))
                .isEqualTo(Map.of(
                        "both",
                        "theirs",
                        "i-delete",
                        "theirs",
                        "same",
                        "equal",
                        "full/y",
                        "theirs",
                        "theirs",
                        "theirs"));
        assertThat(kept(tree))
                .isEqualTo(Map.of("files/both", "mine", "files/they-delete", "mine", "files/dir/line\nbreak", "mine"));
        assertThat(conflicts(tree))
                .containsExactly(
                        "/both: changed on both sides",
                        "/dir/line\\x0abreak: its directory no longer exists",
                        "/full: deleted on the losing side, but not empty on the winning side",
                        "/i-delete: deleted on the losing side, changed on the winning side",
                        "/they-delete: changed on the losing side, deleted on the winning side");
    }

    @Test
    void locksAndHaStateAreNotMergedButHaConfigurationIs() {
        var group = splitWith("priv/lock/theirs/x", "ha/claims/vm:100");
        apply(group, 1, new Mkdir("priv/lock/mine"), new Delete("ha/claims/vm:100"));
        for (var path : new String[] {"ha/manager_status", "ha/fenced/n2", "nodes/n1/lrm_status", "ha/resources.cfg"}) {
            put(group, 1, path, "mine");
        }
        var tree = heal(group);
        assertThat(files(tree))
                .containsOnlyKeys("theirs", "priv/lock/theirs/x", "ha/claims/vm:100", "ha/resources.cfg");
        assertThat(tree.find("priv/lock/mine")).isNull();
        assertThat(conflicts(tree)).isEmpty();
    }

    @Test
    void aLockThatTheLoserHasTakenAgainIsNotReleased() {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        apply(group, 1, new Mkdir("priv"), new Mkdir("priv/lock"), new Mkdir("priv/lock/a"), new Mkdir("priv/lock/b"));
        split(group);
        apply(group, 1, new Delete("priv/lock/a"), new Delete("priv/lock/b"), new Mkdir("priv/lock/a"));

        var tree = heal(group);

        assertThat(tree.find("priv/lock/a")).isNotNull();
        assertThat(tree.find("priv/lock/b")).isNull();
    }

    private static SimulatedGroup guestMovedToNode1() {
        var group = splitWith("nodes/n1/qemu-server/keep", "nodes/n3/qemu-server/keep", ON_2);
        apply(group, 1, new Rename(ON_2, ON_1));
        put(group, 1, ON_1, "mine");
        return group;
    }

    @Test
    void aGuestThatWasMovedDuringTheRescueIsMoved() {
        var tree = heal(guestMovedToNode1());
        assertThat(files(tree)).containsEntry(ON_1, "mine").doesNotContainKey(ON_2);
        assertThat(conflicts(tree)).isEmpty();
    }

    @Test
    void aGuestThatTheWinnerMovedChangedOrDestroyedIsAConflict() {
        for (var change : List.of(new Rename(ON_2, ON_3), new Write(ON_2, 4, new byte[1]), new Delete(ON_2))) {
            var group = guestMovedToNode1();
            apply(group, 2, change);
            var winner = files(group.node(2).tree());
            var tree = heal(group);
            assertThat(files(tree)).as("%s", change).isEqualTo(winner);
            assertThat(kept(tree)).containsOnly(entry("files/" + ON_1, "mine"));
        }
    }

    @Test
    void aGuestIdThatBothSidesAssignedStaysUnique() {
        var group = splitWith();
        put(group, 1, ON_1, "mine");
        put(group, 2, "nodes/n2/lxc/100.conf", "theirs");
        var tree = heal(group);
        assertThat(files(tree)).containsOnlyKeys("theirs", "nodes/n2/lxc/100.conf");
        assertThat(kept(tree)).containsOnly(entry("files/" + ON_1, "mine"));
    }

    @Test
    void theSideWithFewerChangesIsMergedWhenNeitherIsAMajority() {
        var group = SimulatedGroup.of(1, 2).configured().start();
        group.parts(0, 1);
        group.forceQuorum(1, 2);
        put(group.settle(), 1, "a/one", "1");
        put(group, 2, "two", "2");
        assertThat(files(heal(group))).containsOnlyKeys("a/one", "two");
    }

    /** With {@code two_node}, the survivor acknowledges a change that was in flight when its peer disappeared. */
    @Test
    void aChangeThatThePeerNeverReceivedIsMerged() {
        var group = SimulatedGroup.of(1, 2).configured().start();
        var one = group.node(1);
        one.beforeUnacknowledged = one.tree();
        one.inbox.add(
                new ReplicaEvent.Delivered(one.member, Bytes.join(SimulatedGroup.change(new Create("in-flight"), 1))));
        group.settle().parts(0, 1);
        group.forceQuorum(1, 2);
        put(group.settle(), 2, "theirs", "theirs");
        one.beforeUnacknowledged = null;
        assertThat(files(heal(group))).containsOnlyKeys("in-flight", "theirs");
    }

    @Test
    void changesAreMergedIntoTheCopyOfPmxcfs() {
        var group = SimulatedGroup.of(1, 2, 3).configured();
        group.node(2).original = true;
        group.node(3).original = true;
        split(group.start());
        put(group, 1, "mine", "mine");
        put(group, 2, "a/b/theirs", "theirs");
        assertThat(files(heal(group))).containsOnlyKeys("mine", "a/b/theirs");
    }

    @Test
    void manyChangesAreReplayedInBatches() {
        var group = splitWith();
        for (int i = 0; i < 200; i++) {
            put(group, 1, "d" + i % 7 + "/f" + i, "mine");
        }
        assertThat(files(heal(group))).hasSize(201);
    }

    @Test
    void aNodeThatWasSeparatedFromTheClusterMergesNothing() {
        var group = splitWith("corosync.conf", ON_2);
        apply(group, 1, new Delete("corosync.conf"), new Delete(ON_2));
        assertThat(files(heal(group))).containsOnlyKeys("corosync.conf", ON_2, "theirs");
        assertThat(group.node(1).reports).anyMatch(report -> report.contains("without a merge"));
    }

    @Test
    void aBranchIsDiscardedWhenTheDatabaseIsReplacedByAnOlderOne() {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        var backup = group.agreed();
        put(group, 1, "newer", "than the backup");
        split(group);
        put(group, 1, "mine", "mine");
        put(group, 2, "theirs", "theirs");
        group.node(1).crash();
        group.node(1).store(backup);
        group.forceQuorum();
        group.node(1).start();
        assertThat(files(heal(group))).containsOnlyKeys("newer", "theirs");
    }

    @Test
    void changesThatTheWinnerReceivedAndThenUndidAreNotReplayed() {
        var group = SimulatedGroup.of(1, 2, 3, 4, 5).configured().start();
        put(group, 1, "hot", "base");
        group.parts(0, 0, 1, 2, 3);
        group.forceQuorum(1, 2);
        put(group.settle(), 1, "temporary", "shared");
        put(group, 1, "hot", "shared");
        put(group, 2, "later", "shared");
        put(group, 2, "dropped", "shared");
        group.parts(0, 1, 1, 1, 1);
        put(group.settle(), 2, "hot", "theirs");
        apply(group, 2, new Delete("temporary"));
        put(group, 1, "later", "mine");
        apply(group, 1, new Delete("dropped"));

        var tree = heal(group);

        assertThat(files(tree)).isEqualTo(Map.of("hot", "theirs", "later", "mine"));
        assertThat(conflicts(tree)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWinnerThatLostItsDatabaseDoesNotStandInForTheMerge(boolean reinstalled) {
        var group = SimulatedGroup.of(1, 2, 3, 4, 5).configured().start();
        group.parts(0, 0, 1, 1, 1);
        group.forceQuorum(1);
        put(group.settle(), 1, "shared", "stored by both");
        put(group, 3, "theirs", "theirs");
        group.node(2).crash();
        if (reinstalled) {
            group.node(2).reinstall(Tree.empty());
        } else {
            group.node(2).store(Tree.empty());
        }
        group.node(2).part = 1;
        group.node(2).start();

        assertThat(files(heal(group.settle()))).containsOnlyKeys("shared", "theirs");
    }

    @Test
    void aNodeThatContinuesAnUnconfirmedCopyReplaysAllOfIt() {
        var group = SimulatedGroup.of(1, 2, 3, 4, 5).configured().start();
        group.parts(0, 2, 1, 1, 1);
        group.forceQuorum(1);
        put(group.settle(), 1, "inherited", "1");
        put(group, 3, "theirs", "theirs");
        group.parts(0, 0, 1, 1, 1);
        put(group.settle(), 2, "own", "2");
        group.node(1).crash();

        assertThat(files(heal(group))).containsOnlyKeys("inherited", "own", "theirs");
    }

    @Test
    void aNodeThatOnlyReceivedTheCopyDoesNotStandInForTheMerge() {
        var group = SimulatedGroup.of(1, 2, 3, 4, 5).configured().start();
        group.parts(0, 2, 1, 1, 1);
        group.forceQuorum(1);
        put(group.settle(), 1, "mine", "mine");
        put(group, 3, "theirs", "theirs");
        group.parts(0, 0, 1, 1, 1);
        group.settle().parts(0, 1, 1, 1, 1);
        group.settle();
        assertThat(files(heal(group))).containsOnlyKeys("mine", "theirs");
    }

    @Test
    void changesStayTrackedWhenAnUnconfirmedCopyThatContainsThemWins() {
        var group = SimulatedGroup.of(1, 2, 3, 4, 5).configured().start();
        group.parts(0, 2, 1, 1, 1);
        group.forceQuorum(1, 2);
        put(group.settle(), 1, "mine", "mine");
        put(group, 3, "theirs", "theirs");
        group.parts(0, 0, 1, 1, 1);
        group.settle().parts(0, 2, 1, 1, 1);
        put(group.settle(), 2, "second", "second");
        group.parts(0, 0, 1, 1, 1);
        group.settle();
        assertThat(files(heal(group))).containsOnlyKeys("mine", "second", "theirs");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void twoLosersWithTheSameCopyMergeItOnce(long seed) {
        var group = new SimulatedGroup(seed, 1, 2, 3, 4, 5).configured().start();
        put(group, 1, ON_2, "base");
        group.parts(0, 0, 1, 1, 1);
        group.forceQuorum(1);
        put(group.settle(), 1, "nodes/n1/qemu-server/mine", "mine");
        apply(group, 2, new Rename(ON_2, ON_1));
        put(group, 2, "both", "mine");
        put(group, 3, "both", "theirs");
        var tree = heal(group);
        assertThat(files(tree)).isEqualTo(Map.of("nodes/n1/qemu-server/mine", "mine", ON_1, "base", "both", "theirs"));
        assertThat(conflicts(tree)).containsExactly("/both: changed on both sides");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aCrashAtAnyStepOfTheMergeLosesNothing(long seed) {
        var group = splitWith(seed, "both", "deleted");
        put(group, 1, "dir/mine", "mine");
        put(group, 1, "both", "mine");
        apply(group, 1, new Delete("deleted"));
        put(group, 2, "both", "theirs");
        group.parts(0, 0, 0);
        group.forceQuorum();
        for (long i = 0; i < seed * 8; i++) {
            group.step();
        }
        group.node(1).crash();
        group.settle().node(1).start();

        var tree = group.settle().agreed();

        var files = files(tree);
        files.keySet().removeIf(path -> path.contains(".put-")); // the service deletes them at its start
        assertThat(files).isEqualTo(Map.of("dir/mine", "mine", "both", "theirs", "theirs", "theirs"));
        assertThat(kept(tree)).containsEntry("files/both", "mine");
        assertThat(conflicts(tree)).containsExactly("/both: changed on both sides");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aWriteDuringTheMergeIsInEffectOrReported(long seed) {
        var group = splitWith(seed, "file");
        put(group, 1, "file", "mine");
        group.parts(0, 0, 0);
        group.forceQuorum();
        for (long i = 0; i < seed * 3; i++) {
            group.step();
        }
        var racing = group.node(2).ask(new Write("file", 0, "race".getBytes(StandardCharsets.UTF_8)));
        var tree = group.settle().agreed();

        assertThat(racing.acknowledged()).isTrue();
        if ("mine".equals(files(tree).get("file"))) {
            assertThat(kept(tree)).containsOnly(entry("overwritten/file", "race"));
        } else {
            assertThat(files(tree)).containsEntry("file", "race");
        }
    }
}
