package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.replica.Partitions.apply;
import static org.quorate.clusterfs.replica.Partitions.conflicts;
import static org.quorate.clusterfs.replica.Partitions.files;
import static org.quorate.clusterfs.replica.Partitions.heal;
import static org.quorate.clusterfs.replica.Partitions.kept;
import static org.quorate.clusterfs.replica.Partitions.put;

import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Change.Rename;

/** The copy of a fenced node never replaces the copy of the side that fenced it. */
class FencedHistoryTest {
    private static final String ON_1 = "nodes/n1/qemu-server/100.conf";
    private static final String ON_2 = "nodes/n2/qemu-server/100.conf";
    private static final String ANN = "user:ann@pve:1:0::::::\n";
    private static final String BOB = "user:bob@pve:1:0::::::\n";
    private static final String EVE = "user:eve@pve:1:0::::::\n";

    /** Cuts the link of two nodes. Node 2 then makes more changes than node 1 will. */
    private static SimulatedGroup cut(String guest) {
        var group = SimulatedGroup.of(1, 2).configured().twoNode().start();
        put(group, 1, "nodes/n1/qemu-server/keep", "");
        put(group, 1, "nodes/n2/qemu-server/keep", "");
        put(group, 1, guest, "base");
        put(group, 1, "user.cfg", ANN + EVE);
        group.parts(0, 1);
        for (int i = 0; i < 30; i++) {
            apply(group.settle(), 2, new Mkdir("of-n2-" + i));
        }
        return group;
    }

    private static void fence(SimulatedGroup group, int by, int victim) {
        group.node(victim).crash();
        put(group.settle(), by, "ha/fenced/n" + victim, "{}");
    }

    @Test
    void theFencedNodeLosesWithMoreChangesAndMergesThem() {
        var group = cut(ON_2);
        put(group, 2, "ha/claims/vm:100/n2.boot", "");
        put(group, 2, "priv/leader/2", "");
        put(group, 2, "user.cfg", ANN + EVE + BOB);
        long version = group.node(2).tree().version();
        fence(group, 1, 2);
        apply(group, 1, new Rename(ON_2, ON_1));
        put(group, 1, "user.cfg", ANN);
        group.node(2).start();

        var tree = heal(group);

        assertThat(files(tree))
                .containsKeys(ON_1, "ha/fenced/n2")
                .containsEntry("user.cfg", ANN + BOB)
                .doesNotContainKeys(ON_2, "ha/claims/vm:100/n2.boot", "priv/leader/2");
        assertThat(tree.find("of-n2-29")).isNotNull();
        assertThat(tree.version()).isGreaterThan(version);
        assertThat(conflicts(tree)).isEmpty();
    }

    @Test
    void aGuestThatTheFencedNodeChangedStaysWhereItWasRecovered() {
        var group = cut(ON_2);
        put(group, 2, ON_2, "changed");
        fence(group, 1, 2);
        apply(group, 1, new Rename(ON_2, ON_1));
        group.node(2).start();

        var tree = heal(group);

        assertThat(files(tree)).containsEntry(ON_1, "base").doesNotContainKey(ON_2);
        assertThat(kept(tree)).containsEntry("files/" + ON_2, "changed");
    }

    @Test
    void aGuestThatTheFencedNodeTookOverStaysWithTheSurvivor() {
        var group = cut(ON_1);
        apply(group, 2, new Rename(ON_1, ON_2));
        fence(group, 1, 2);
        group.node(2).start();

        var tree = heal(group);

        assertThat(files(tree)).containsKey(ON_1).doesNotContainKey(ON_2);
        assertThat(conflicts(tree)).anyMatch(conflict -> conflict.startsWith("/" + ON_2));
    }

    @Test
    void anEarlierFenceDoesNotCount() {
        var group = cut(ON_2);
        fence(group, 1, 2);
        group.node(2).start();
        heal(group);
        group.parts(0, 1);
        put(group.settle(), 1, "both", "of n1");
        put(group, 2, "both", "of n2");
        put(group, 2, "more", "of n2");

        assertThat(files(heal(group))).containsEntry("both", "of n2");
    }

    /** Node 3 fails first. Later it is the only one that starts, and the operator confirms that the others are off. */
    private static SimulatedGroup rescuedByNode3() {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        group.node(3).crash();
        put(group.settle(), 1, "of-the-majority", "1");
        put(group, 1, "ha/manager_status", "old");
        group.nodes.values().forEach(SimulatedNode::crash);
        group.node(3).start();
        group.forceQuorum(3);
        fence(group, 3, 1);
        fence(group, 3, 2);
        put(group, 3, "ha/manager_status", "rescue");
        put(group, 3, "of-the-rescue", "3");
        return group;
    }

    @Test
    void aFencedMajorityLosesAndMergesWhatItHadAcknowledged() {
        var group = rescuedByNode3();
        group.node(1).start();
        group.settle().node(2).start();

        var tree = heal(group);

        assertThat(files(tree))
                .containsKeys("of-the-majority", "of-the-rescue")
                .containsEntry("ha/manager_status", "rescue");
        assertThat(conflicts(tree)).isEmpty();
    }

    @Test
    void aMajorityThatFormedAfterTheFenceWins() {
        var group = rescuedByNode3();
        group.parts(0, 0, 1);
        group.node(1).start();
        group.node(2).start();
        put(group.settle(), 1, "ha/manager_status", "new");

        assertThat(files(heal(group)))
                .containsKeys("of-the-majority", "of-the-rescue")
                .containsEntry("ha/manager_status", "new");
    }

    @Test
    void aRecordIsOutdatedAlsoInTheCopyOfANodeThatHasAdoptedItFromItsAuthor() {
        var group = SimulatedGroup.of(1, 2, 3, 4).configured().start();
        put(group, 1, "file", "base");
        group.parts(0, 1, 2, 3);
        group.forceQuorum(1);
        for (int victim = 2; victim <= 4; victim++) {
            fence(group, 1, victim);
        }
        put(group, 1, "file", "earlier");
        group.pass(10).node(2).start();
        group.forceQuorum(2);
        fence(group, 2, 1);
        put(group, 2, "file", "later");
        group.forceQuorum();

        group.parts(0, 1, 2, 0);
        group.node(1).start();
        group.node(4).start();
        group.settle().parts(0, 0, 2, 3);
        group.settle();

        assertThat(files(heal(group))).containsEntry("file", "later");
    }
}
