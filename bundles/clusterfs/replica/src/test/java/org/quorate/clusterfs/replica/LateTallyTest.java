package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.replica.Partitions.apply;
import static org.quorate.clusterfs.replica.Partitions.conflicts;
import static org.quorate.clusterfs.replica.Partitions.heal;
import static org.quorate.clusterfs.replica.Partitions.put;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Tree;

/** The vote tally and the membership of a ring arrive at different times. */
class LateTallyTest {
    private static final Map<Integer, Integer> ALL = Map.of(1, 1, 2, 1, 3, 1);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 12);
    }

    private static SimulatedGroup three(long seed) {
        var group = new SimulatedGroup(seed, 1, 2, 3).configured().start();
        for (int i = 0; i < 4; i++) {
            put(group, 1, "spare-" + i, "");
        }
        put(group, 2, "old", "text");
        return group;
    }

    private static void members(SimulatedGroup group, int... ids) {
        var members = Arrays.stream(ids).mapToObj(id -> group.node(id).member).toList();
        Arrays.stream(ids).forEach(id -> group.node(id).membership(members));
        group.settle();
    }

    private static void cutOffWithFourChanges(SimulatedGroup group) {
        var node = group.node(1);
        node.part = 1;
        node.deaf = true;
        for (int i = 0; i < 4; i++) {
            node.ask(new Delete("spare-" + i));
        }
        group.settle();
        members(group, 2, 3);
    }

    private static void powerOff(SimulatedGroup group) {
        for (int id : List.of(2, 3)) {
            group.node(id).commit();
            group.node(id).crash();
        }
        group.settle();
    }

    /** The change is applied first, and acknowledged when the branch begins a second later. Node 3 then meets node 1. */
    private static SimulatedGroup acknowledgedByABranch(long seed, Change change, boolean later) {
        var group = three(seed);
        cutOffWithFourChanges(group);
        var request = group.node(2).ask(change);
        group.settle();
        assertThat(request.done).isFalse();
        group.pass(2);
        assertThat(request.acknowledged()).isTrue();
        if (later) {
            apply(group, 2, new Mkdir("later"));
        }
        powerOff(group);
        group.node(1).deaf = false;
        group.settle().node(3).part = 1;
        group.node(3).start();
        return group.settle();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLastChangeBeforeTheBranchIsMergedWithoutItsSender(long seed) {
        var tree = acknowledgedByABranch(seed, new Mkdir("early"), false).agreed();
        assertThat(tree.find("early")).as("conflicts %s", conflicts(tree)).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void itIsMergedWithoutItsSenderIfAnotherFollows(long seed) {
        var tree = acknowledgedByABranch(seed, new Mkdir("early"), true).agreed();
        assertThat(tree.find("early")).as("conflicts %s", conflicts(tree)).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void itIsMergedWhenItsSenderReturns(long seed) {
        var group = acknowledgedByABranch(seed, new Mkdir("early"), seed % 2 == 0);
        group.node(2).start();
        var tree = heal(group);
        assertThat(tree.find("early")).as("conflicts %s", conflicts(tree)).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aDeletionBeforeTheBranchStays(long seed) {
        var group = acknowledgedByABranch(seed, new Delete("old"), seed % 2 == 0);
        group.node(2).start();
        var tree = heal(group);
        assertThat(tree.find("old")).as("conflicts %s", conflicts(tree)).isNull();
    }

    /** Node 3 leaves one ring and is in the next. Node 1 has the new tally before it learns that. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aNodeThatHasReturnedMayStopItsFileSystem(long seed) {
        var group = three(seed);
        long ring = Tree.ring(group.agreed().version()) + 4;
        group.nodes.values().forEach(node -> node.votes(new RingVotes(true, ring, ALL, ALL, 1)));
        group.node(3).part = 1;
        group.node(3).membership(List.of(group.node(3).member));
        members(group, 1, 2);
        group.node(3).part = 0;
        members(group, 1, 2, 3);
        put(group, 1, "all", "");

        group.node(3).inGroup = false;
        members(group, 1, 2);
        var request = group.node(1).ask(new Mkdir("two"));
        group.settle();
        assertThat(request.acknowledged()).as("acknowledged without a timeout").isTrue();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aNodeThatLeavesBeforeATallyHasCountedItDoesNotWin(long seed) {
        var group = three(seed);
        group.parts(1, 0, 0);
        put(group.settle(), 2, "two", "");
        group.node(1).part = 0;
        long ring = Tree.ring(group.node(2).tree().version()) + 4;
        group.node(1).votes(new RingVotes(true, ring, ALL, ALL, 1));
        members(group, 1, 2, 3);
        cutOffWithFourChanges(group);
        var request = group.node(2).ask(new Mkdir("early"));
        group.settle().pass(2);
        assertThat(request.acknowledged()).isTrue();
        powerOff(group);
        group.node(1).deaf = false;
        group.settle().node(3).part = 1;
        group.node(3).start();
        group.settle().node(2).start();

        var tree = heal(group);
        assertThat(tree.find("early")).as("conflicts %s", conflicts(tree)).isNotNull();
    }
}
