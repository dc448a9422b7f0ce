package org.quorate.clusterfs.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.replica.Partitions.apply;
import static org.quorate.clusterfs.replica.Partitions.conflicts;
import static org.quorate.clusterfs.replica.Partitions.files;
import static org.quorate.clusterfs.replica.Partitions.heal;
import static org.quorate.clusterfs.replica.Partitions.put;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Change.Rename;
import org.quorate.clusterfs.tree.Change.Write;

/**
 * Before its ring is confirmed, a majority uses versions that an absent node may have given to other changes. Node 1 is that node in all
 * cases, and wins because it runs the guests.
 */
class UnconfirmedChangesTest {
    static LongStream seeds() {
        return LongStream.rangeClosed(1, 12);
    }

    private static ProxmoxHa threeHosts(long seed) {
        var ha = new ProxmoxHa(new SimulatedGroup(seed, 1, 2, 3).configured().start());
        put(ha.group, 2, "old", "before the split");
        put(ha.group, 2, "newest", "before the split");
        return ha;
    }

    private static Change[] directories(int count) {
        return IntStream.range(0, count).mapToObj(i -> new Mkdir("of-n1-" + i)).toArray(Change[]::new);
    }

    /** Nodes 2 and 3 lose power before they have stored these changes of node 1, which then recovers the guest. */
    private static void rescueAfter(ProxmoxHa ha, Change... unstored) {
        var group = ha.group;
        var pair = List.of(group.node(2), group.node(3));
        pair.forEach(node -> node.stalled = true);
        List.of(unstored).forEach(group.node(1)::ask);
        group.settle();
        ha.powerOff(2, 3);
        pair.forEach(node -> node.stalled = false);
        rescue(ha);
    }

    private static void rescue(ProxmoxHa ha) {
        ha.group.forceQuorum(1);
        ha.recover(2, 1);
        apply(ha.group, 1, new Delete("newest"));
    }

    /** Writes a file on node 2 without waiting between the steps. */
    private static List<SimulatedNode.Asked> write(SimulatedGroup group) {
        return List.of(
                group.node(2).ask(new Create("early")),
                group.node(2).ask(new Write("early", 0, "acknowledged".getBytes(UTF_8))));
    }

    private static void assertMerged(ProxmoxHa ha) {
        var tree = heal(ha.group);
        ha.assertServiceOn(1);
        assertThat(files(tree))
                .containsEntry("early", "acknowledged")
                .containsKey("old")
                .doesNotContainKey("newest");
        assertThat(conflicts(tree)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theFirstWriteAfterAPowerFailureIsMerged(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        rescueAfter(ha, directories(4));
        group.parts(0, 1, 1);
        group.node(2).start();
        group.settle().node(3).start();
        while (group.node(2).replica.members().size() < 2) {
            group.step();
        }
        var requests = write(group);
        group.settle();
        assertThat(requests).allMatch(SimulatedNode.Asked::acknowledged);

        assertMerged(ha);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aWriteDuringTheSplitIsMergedByANodeThatDidNotSendIt(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        ha.hang(2);
        // The nodes deliver the messages of their own side before they learn of the split.
        group.node(1).part = 1;
        group.node(1).deaf = true;
        group.node(3).stalled = true;
        List.of(directories(4)).forEach(group.node(1)::ask);
        var requests = write(group);
        group.settle().reconfigure();
        group.settle().node(1).deaf = false;
        group.node(3).stalled = false;
        group.settle();
        assertThat(requests).allMatch(SimulatedNode.Asked::acknowledged);
        ha.powerOff(2);
        rescue(ha);

        group.parts(0, 0, 0);
        assertThat(files(group.settle().node(1).tree())).containsEntry("early", "acknowledged");
        group.node(2).start();
        assertMerged(ha);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aBranchThatAMajorityHasConfirmedSinceIsMerged(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        rescueAfter(ha, directories(4));
        group.parts(0, 1, 1);
        group.node(2).start();
        group.forceQuorum(1, 2);
        put(group.settle(), 2, "early", "acknowledged");
        group.node(2).crash();
        group.forceQuorum(1);
        group.node(2).start();
        group.node(3).start();
        put(group.settle(), 3, "later", "");

        assertMerged(ha);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aWriteIsMergedIfTheVotesOfTheNewRingArriveAfterItsMembers(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        ha.hang(2);
        group.node(1).part = 1;
        group.node(1).deaf = true;
        List.of(directories(4)).forEach(group.node(1)::ask);
        var pair = List.of(group.node(2).member, group.node(3).member);
        group.node(2).membership(pair);
        group.node(3).membership(pair);
        put(group.settle(), 2, "early", "acknowledged");
        group.reconfigure();
        group.settle().node(1).deaf = false;
        rescue(ha);

        assertMerged(ha);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aFileThatOnlyTheWinnerHasRenamedIsKept(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        rescueAfter(ha, new Rename("old", "renamed"));
        group.parts(0, 1, 1);
        group.node(2).start();
        group.node(3).start();
        put(group.settle(), 3, "later", "");

        assertThat(files(heal(group))).containsKeys("renamed", "later").doesNotContainKeys("old", "newest");
    }
}
