package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.replica.Partitions.apply;
import static org.quorate.clusterfs.replica.Partitions.conflicts;
import static org.quorate.clusterfs.replica.Partitions.files;
import static org.quorate.clusterfs.replica.Partitions.heal;
import static org.quorate.clusterfs.replica.Partitions.kept;
import static org.quorate.clusterfs.replica.Partitions.put;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.FrameCodec;

/** A change is acknowledged only when a quorum has stored it, and then survives stalled stores and power failures. */
class DurabilityTest {
    private static SimulatedGroup cluster(int... ids) {
        var group = SimulatedGroup.of(ids).configured().start();
        put(group, 1, "base", "base");
        return group;
    }

    /** Nodes 2 and 3 acknowledge changes that the stalled store of node 1 lacks. Then the power fails. */
    private static SimulatedGroup afterPowerFailure() {
        var group = cluster(1, 2, 3);
        put(group, 1, "deleted", "base");
        put(group, 1, "both", "base");
        group.node(1).stalled = true;
        put(group, 2, "dir/new", "majority");
        put(group, 2, "both", "majority");
        apply(group, 2, new Delete("deleted"));
        group.nodes.values().forEach(SimulatedNode::crash);
        group.node(1).stalled = false;
        return group;
    }

    @Test
    void aChangeWaitsForAStalledStoreThatTheMajorityNeeds() {
        var group = cluster(1, 2, 3);
        group.node(2).crash();
        group.settle().node(3).stalled = true;
        var change = group.node(1).ask(new Mkdir("waits"));
        group.pass(20);
        assertThat(change.done).isFalse();
        group.node(3).stalled = false;
        group.settle();
        assertThat(change.acknowledged()).isTrue();
    }

    @Test
    void aStalledStoreThatTheMajorityDoesNotNeedDelaysOnlyItsOwnNode() {
        var group = cluster(1, 2, 3);
        group.node(3).stalled = true;
        put(group, 1, "healthy", "1");
        var own = group.node(3).ask(new Mkdir("sick"));
        put(group.pass(20), 2, "healthy", "2");
        assertThat(own.done).isFalse();
        assertThat(group.node(1).replica.members()).hasSize(3);
        assertThat(group.node(1).replica.acknowledgementRule()).isEqualTo("stored by a majority");
    }

    @Test
    void aLargeGroupRepliesOnlyToTheWriter() {
        var group = cluster(1, 2, 3, 4, 5);
        group.nodes.values().forEach(node -> node.sent.clear());
        var change = group.node(2).ask(new Mkdir("lock"));
        var refused = group.settle().node(3).ask(new Mkdir("lock"));
        group.settle();
        assertThat(change.acknowledged()).isTrue();
        assertThat(refused.done).isTrue();
        assertThat(refused.error).isEqualTo(Errno.EEXIST);
        assertThat(group.pass(3).nodes.values()).flatMap(node -> node.sent).isEmpty();
    }

    @Test
    void aWriterRequestsAnnouncementsIfRepliesAreLost() {
        var group = cluster(1, 2, 3, 4, 5);
        group.replyLoss = 1;
        for (int writer : List.of(2, 3)) {
            var change = group.node(writer).ask(new Mkdir("lock" + writer));
            group.settle();
            assertThat(change.done).isFalse();
            group.pass(1);
            assertThat(change.acknowledged()).isTrue();
        }
    }

    @Test
    void aWriterNeedsNoTimeoutIfTheRepliesOvertakeItsChange() {
        var group = cluster(1, 2, 3, 4, 5);
        group.overtaking = true;
        group.node(1).deaf = true;
        var change = group.node(1).ask(new Mkdir("late"));
        group.settle().node(1).deaf = false;
        group.settle();
        assertThat(change.acknowledged()).isTrue();
    }

    @Test
    void aRequestIsAnsweredWhenTheSlowStoreHasFinished() {
        var group = cluster(1, 2, 3, 4, 5);
        group.replyLoss = 1;
        List.of(3, 4, 5).forEach(id -> group.node(id).stalled = true);
        var change = group.node(1).ask(new Mkdir("waits"));
        group.pass(3).node(3).stalled = false;
        assertThat(change.done).isFalse();
        group.settle();
        assertThat(change.acknowledged()).isTrue();
    }

    @Test
    void aReplyDoesNotCountForChangesThatTheReceiverAppliesLater() {
        var group = cluster(1, 2, 3, 4, 5);
        var last = (Frame.Stored) group.node(2).sent.getLast();
        var ahead = new Frame.Stored(0, last.epoch(), last.version() + 100, false, Frame.Stored.Kind.REPLY);
        for (int id : List.of(2, 3, 4, 5)) {
            group.inject(group.node(id), FrameCodec.encode(ahead));
            group.settle().node(id).stalled = true;
        }
        var change = group.node(1).ask(new Mkdir("waits"));
        group.settle();
        assertThat(change.done).isFalse();
    }

    @Test
    void withoutAMajorityAllMembersMustStore() {
        var group = cluster(1, 2, 3, 4, 5);
        group.parts(0, 0, 1, 2, 3);
        group.forceQuorum(1);
        group.settle().node(2).stalled = true;
        var change = group.node(1).ask(new Mkdir("waits"));
        group.settle();
        assertThat(change.done).isFalse();
        assertThat(group.node(1).replica.acknowledgementRule()).isEqualTo("stored by all members");
        group.node(2).stalled = false;
        group.settle();
        assertThat(change.acknowledged()).isTrue();
    }

    @Test
    void aStalledMemberLeavesIfTheOtherIsQuorateWithoutIt() {
        var group = cluster(1, 2).twoNode();
        group.settle().node(2).stalled = true;
        var change = group.node(1).ask(new Mkdir("acknowledged"));
        group.pass((int) Durability.STALL_SECONDS + 2);
        assertThat(change.acknowledged()).isTrue();
        assertThat(group.node(2).reports).anyMatch(report -> report.contains("stored nothing"));
        group.node(2).stalled = false;
        assertThat(group.pass(10).agreed().find("acknowledged")).isNotNull();
    }

    @Test
    void aMemberThatDoesNotConfirmDoesNotBlockTheMajority() {
        var group = cluster(1, 2, 3, 4, 5);
        group.node(4).deaf = true;
        group.node(5).crash();
        var change = group.node(1).ask(new Mkdir("acknowledged"));
        group.pass(2);
        assertThat(change.acknowledged()).isTrue();
    }

    @Test
    void writersDoNotWaitWhileANewMemberAdoptsTheCopy() {
        var group = cluster(1, 2, 3);
        var joiner = group.node(3);
        joiner.crash();
        put(group.settle(), 1, "missed", "1");
        joiner.start();
        while (joiner.replica.mode() != Mode.UPDATE) {
            assertThat(group.step()).isTrue();
        }
        joiner.deaf = true;
        var change = group.settle().node(1).ask(new Mkdir("acknowledged"));
        group.settle();
        assertThat(change.acknowledged()).isTrue();
        joiner.deaf = false;
        assertThat(group.settle().agreed().find("acknowledged")).isNotNull();
    }

    @Test
    void alongsidePmxcfsOnlyTheOwnDiskCounts() {
        var group = SimulatedGroup.of(1, 2, 3).configured();
        group.node(3).original = true;
        group.start().node(2).stalled = true;
        put(group, 1, "acknowledged", "1");
        assertThat(group.node(1).replica.acknowledgementRule()).endsWith("(pmxcfs or an older release on node 3)");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30})
    void forcingTheQuorumOnANodeThatLaggedLosesNothing(int writes) {
        var group = afterPowerFailure();
        group.node(1).start();
        group.forceQuorum(1);
        put(group.settle(), 1, "both", "rescue");
        for (int i = 0; i < writes; i++) {
            apply(group, 1, new Mkdir("rescue" + i));
        }
        group.node(2).start();
        group.settle().node(3).start();

        var tree = heal(group);

        assertThat(files(tree)).containsOnlyKeys("base", "both", "dir/new");
        assertThat(tree.find("rescue0")).isNotNull();
        assertThat(List.of(files(tree).get("both"), kept(tree).get("files/both")))
                .containsExactlyInAnyOrder("rescue", "majority");
    }

    @ParameterizedTest
    @MethodSource("org.quorate.clusterfs.replica.MergeTest#seeds")
    void aNodeThatDiesWhileItReplaysLeavesThatToTheOtherHolder(long seed) {
        var group = afterPowerFailure();
        group.random.setSeed(seed);
        group.node(1).start();
        group.forceQuorum(1);
        for (int i = 0; i < 30; i++) {
            apply(group.settle(), 1, new Mkdir("rescue" + i));
        }
        group.node(2).start();
        for (long i = 0; i < seed * 6; i++) {
            group.step();
        }
        group.node(2).crash();
        group.settle().node(3).start();

        assertThat(files(group.settle().agreed()))
                .containsEntry("dir/new", "majority")
                .doesNotContainKey("deleted");
    }

    @Test
    void aBranchLastsUntilTheMajorityHasStoredIt() {
        var group = cluster(1, 2, 3);
        group.node(2).crash();
        group.node(3).crash();
        group.forceQuorum(1);
        put(group.settle(), 1, "rescued", "1");
        group.node(2).stalled = true;
        group.node(2).start();
        group.forceQuorum();
        group.settle().nodes.values().forEach(SimulatedNode::crash);
        group.node(2).stalled = false;
        group.node(2).start();
        group.node(3).start();
        put(group.settle(), 2, "later", "2");
        group.node(1).start();

        assertThat(files(group.settle().agreed())).containsOnlyKeys("base", "rescued", "later");
    }

    @Test
    void storedChangesThatWereNotAcknowledgedLeaveASnapshotAndARecord() {
        var group = cluster(1, 2, 3);
        group.node(2).crash();
        group.settle().node(3).stalled = true;
        var change = group.node(1).ask(new Mkdir("only-on-1"));
        group.settle().nodes.values().forEach(SimulatedNode::crash);
        group.node(3).stalled = false;
        group.node(2).start();
        group.node(3).start();
        group.settle().node(1).start();

        var tree = group.settle().agreed();

        assertThat(change.acknowledged()).isFalse();
        assertThat(tree.find("only-on-1")).isNull();
        assertThat(group.node(1).snapshots).isEqualTo(1);
        assertThat(conflicts(tree)).singleElement().asString().contains("had stored changes", "quorate file snapshots");
    }

    @Test
    void aNodeThatWasOnlyAbsentLeavesNeither() {
        var group = cluster(1, 2, 3);
        put(group, 1, "last", "1");
        group.node(3).crash();
        apply(group.settle(), 1, new Delete("last"));
        put(group, 1, "base", "changed");
        group.node(3).start();

        assertThat(conflicts(group.settle().agreed())).isEmpty();
        assertThat(group.node(3).snapshots).isZero();
    }
}
