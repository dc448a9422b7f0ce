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
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.clusterfs.merge.Provenance;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Change.Rename;
import org.quorate.clusterfs.tree.Change.Write;

/**
 * Before its ring is confirmed, a majority uses versions that an absent node may have given to other changes. Node 1 is that node, and
 * wins because it runs the guests.
 */
class UnconfirmedChangesTest {
    private static final String TEXT = "acknowledged, and longer than before";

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
        group.parts(0, 1, 1);
    }

    /** Cuts node 1 off with changes under way. No node has learned of the split yet, and node 1 applies them when it does. */
    private static void cutOffWith(ProxmoxHa ha, Change... underWay) {
        var node = ha.group.node(1);
        ha.hang(2);
        node.part = 1;
        node.deaf = true;
        List.of(underWay).forEach(node::ask);
        ha.group.settle();
    }

    /** Lets nodes 2 and 3 apply changes before they learn of the split, and acknowledge them afterwards. */
    private static void applyDuringSplit(SimulatedGroup group, Change... changes) {
        group.node(3).stalled = true;
        var requests = Stream.of(changes).map(group.node(2)::ask).toList();
        group.settle().reconfigure();
        group.settle().node(3).stalled = false;
        assertAcknowledged(group, requests);
    }

    /** Reports new members without a new vote tally. */
    private static void keepVotes(SimulatedGroup group, int one, int other) {
        var pair = List.of(group.node(one).member, group.node(other).member);
        group.node(one).membership(pair);
        group.node(other).membership(pair);
        group.settle();
    }

    private static void rescue(ProxmoxHa ha) {
        ha.group.node(1).deaf = false;
        ha.group.settle().forceQuorum(1);
        ha.recover(2, 1);
        apply(ha.group, 1, new Delete("newest"));
    }

    private static Change write(String path) {
        return new Write(path, 0, TEXT.getBytes(UTF_8));
    }

    private static void assertAcknowledged(SimulatedGroup group, List<SimulatedNode.Asked> requests) {
        group.settle();
        assertThat(requests).allMatch(SimulatedNode.Asked::acknowledged);
    }

    private static void assertMerged(ProxmoxHa ha, String written) {
        var tree = heal(ha.group);
        ha.assertServiceOn(1);
        assertThat(files(tree)).containsEntry(written, TEXT).containsKey("old").doesNotContainKey("newest");
        assertThat(conflicts(tree)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theFirstWriteAfterAPowerFailureIsMerged(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        rescueAfter(ha, directories(4));
        group.node(2).start();
        group.settle().node(3).start();
        while (group.node(2).replica.members().size() < 2) {
            group.step();
        }
        assertAcknowledged(
                group,
                List.of(group.node(2).ask(new Create("early")), group.node(2).ask(write("early"))));
        // The copy forgets where the ring of the fork has ended.
        for (int rings = seed % 4 == 0 ? Provenance.MAX_RING_ENDS + 1 : 0; rings > 0; rings--) {
            group.reconfigure();
            group.settle();
        }

        assertMerged(ha, "early");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aWriteDuringTheSplitIsMergedByANodeThatDidNotSendIt(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        cutOffWith(ha, directories(4));
        applyDuringSplit(group, new Create("early"), write("early"));
        ha.powerOff(2);
        rescue(ha);

        group.parts(0, 0, 0);
        assertThat(files(group.settle().node(1).tree())).containsEntry("early", TEXT);
        group.node(2).start();
        assertMerged(ha, "early");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aWriteIsMergedIfTheVotesOfTheNewRingArriveAfterItsMembers(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        cutOffWith(ha, directories(4));
        keepVotes(group, 2, 3);
        var requests =
                List.of(group.node(2).ask(new Create("early")), group.node(2).ask(write("early")));
        // The tally arrives at once, or so late that the members do not wait for it.
        group.settle().pass(seed % 3 == 0 ? 0 : 2);
        if (seed % 3 == 0) {
            group.reconfigure();
        }
        assertAcknowledged(group, requests);
        if (seed % 2 == 0) {
            ha.powerOff(2, 3);
            group.node(2).start();
            group.node(3).start();
        }
        group.reconfigure();
        rescue(ha);

        assertMerged(ha, "early");
    }

    /** Nodes 2 and 3 acknowledge a change and lose power, without a tally of their ring. No inode differs from node 1's. */
    private static ProxmoxHa powerFailsBeforeTheTally(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        var spare = IntStream.range(0, 4).mapToObj(i -> "spare-" + i).toList();
        spare.forEach(path -> put(group, 1, path, ""));
        cutOffWith(ha, spare.stream().map(Delete::new).toArray(Change[]::new));
        keepVotes(group, 2, 3);
        var request = group.node(2).ask(new Mkdir("early"));
        assertAcknowledged(group.pass(2), List.of(request));
        ha.powerOff(2, 3);
        return ha;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aChangeBeforeTheTallyOutlastsAPowerFailureAndARescue(long seed) {
        var ha = powerFailsBeforeTheTally(seed);
        ha.group.node(2).start();
        ha.group.node(3).start();
        rescue(ha);

        assertThat(heal(ha.group).find("early")).isNotNull();
        ha.assertServiceOn(1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void itAlsoOutlastsAMajorityWithTheDepartedNode(long seed) {
        var group = powerFailsBeforeTheTally(seed).group;
        group.node(1).deaf = false;
        group.settle().node(3).part = 1;
        group.node(3).start();

        assertThat(group.settle().agreed().find("early")).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aBranchThatAMajorityHasConfirmedSinceIsMerged(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        rescueAfter(ha, directories(4));
        group.node(2).start();
        group.forceQuorum(1, 2);
        put(group.settle(), 2, "early", TEXT);
        group.node(2).crash();
        group.forceQuorum(1);
        group.node(2).start();
        group.node(3).start();
        put(group.settle(), 3, "later", "");

        assertMerged(ha, "early");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aWriteThatWasUnderWayWhenSuchABranchBeganIsMerged(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        cutOffWith(ha, directories(4));
        group.node(3).part = 2;
        var request = group.node(2).ask(write("old"));
        group.settle().forceQuorum(2);
        assertAcknowledged(group, List.of(request));
        ha.powerOff(2);
        rescue(ha);
        group.node(3).part = 0;
        group.node(2).start();
        put(group.settle(), 3, "later", "");

        assertMerged(ha, "old");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aFileThatOnlyTheWinnerHasRenamedIsKept(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        rescueAfter(ha, new Rename("old", "renamed"));
        group.node(2).start();
        group.node(3).start();
        put(group.settle(), 3, "later", "");

        assertThat(files(heal(group))).containsKeys("renamed", "later").doesNotContainKeys("old", "newest");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void itIsAlsoKeptIfTheLoserHasUsedTheVersionForATemporaryFile(long seed) {
        var ha = threeHosts(seed);
        cutOffWith(ha, new Rename("old", "renamed"));
        applyDuringSplit(ha.group, new Create("early.tmp.7"), write("early.tmp.7"), new Rename("early.tmp.7", "early"));
        rescue(ha);

        var tree = heal(ha.group);
        assertThat(files(tree)).containsKeys("renamed", "early").doesNotContainKeys("old", "newest");
        assertThat(conflicts(tree)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void deletionsStayAlthoughAFileSystemWasStoppedLongBeforeTheSplit(long seed) {
        var ha = threeHosts(seed);
        var group = ha.group;
        ha.hang(2);
        group.node(3).inGroup = false;
        keepVotes(group, 1, 2);
        group.node(3).alive = false;
        put(group, 2, "deleted-by-1", "");
        put(group, 2, "deleted-by-2", "");
        group.pass(60).node(1).part = 1;
        group.node(3).crash();
        group.settle().node(3).start();
        rescue(ha);
        apply(group, 1, new Delete("deleted-by-1"));
        apply(group, 2, new Delete("deleted-by-2"));

        var tree = heal(group);
        assertThat(files(tree)).doesNotContainKeys("deleted-by-1", "deleted-by-2");
        assertThat(conflicts(tree)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anotherMemberOfABranchMergesAChangeThatWasUnderWayWhenItBegan(long seed) {
        var group = new SimulatedGroup(seed, 1, 2, 3, 4, 5).configured().start();
        put(group, 1, "old", "");
        group.node(4).part = 1;
        group.node(5).part = 1;
        var request = group.node(5).ask(new Mkdir("early"));
        group.settle().forceQuorum(4);
        assertAcknowledged(group, List.of(request));
        put(group, 4, "later", "");
        put(group, 1, "of-the-majority", "");
        group.node(5).crash();

        assertThat(heal(group.settle()).find("early")).isNotNull();
        group.node(5).start();
        var tree = heal(group);
        assertThat(files(tree)).containsKeys("old", "later", "of-the-majority");
        assertThat(conflicts(tree)).isEmpty();
    }
}
