package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.replica.Partitions.apply;
import static org.quorate.clusterfs.replica.Partitions.conflicts;
import static org.quorate.clusterfs.replica.Partitions.files;
import static org.quorate.clusterfs.replica.Partitions.heal;
import static org.quorate.clusterfs.replica.Partitions.put;
import static org.quorate.clusterfs.replica.ProxmoxHa.RESOURCES;
import static org.quorate.clusterfs.replica.ProxmoxHa.STATUS;
import static org.quorate.clusterfs.replica.ProxmoxHa.guest;
import static org.quorate.clusterfs.replica.ProxmoxHa.holdsLock;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Change.Rename;

/** Under Proxmox VE's HA, the guests' locations, the manager's status and the locks come from the side that ran the guests. */
class ProxmoxHaMergeTest {
    private static ProxmoxHa threeHosts() {
        return new ProxmoxHa(SimulatedGroup.of(1, 2, 3).configured().start());
    }

    /** Nodes 2 and 3 lose power, and node 1 recovers the guest. */
    private static ProxmoxHa rescued(ProxmoxHa ha) {
        ha.powerOff(2, 3);
        ha.group.forceQuorum(1);
        ha.recover(2, 1);
        return ha;
    }

    /** Starts nodes 2 and 3, which meet only each other. */
    private static void pairReturns(SimulatedGroup group) {
        group.parts(0, 1, 1);
        group.node(2).start();
        group.node(3).start();
        put(group.settle(), 2, "nodes/n2/lrm_status", "of the pair");
        put(group, 3, "of-the-pair", "kept");
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 24);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theSurvivorHoldsItsLockAtEveryStepOfTheMerge(long seed) {
        var group = new SimulatedGroup(seed, 1, 2, 3).configured();
        var ha = rescued(new ProxmoxHa((seed % 3 == 0 ? group.withSnapshots() : group).start()));
        put(group, 1, "ha/crm_commands", "of the survivor");
        pairReturns(group);
        put(group, 2, "ha/crm_commands", "of the pair");
        put(group, 2, STATUS, "n2, later");
        if (seed % 2 == 0) {
            ha.startAgent(2);
            ha.run(30);
        }

        // Either node of the pair may meet the survivor first.
        for (var parts : new int[][] {{0, (int) (seed & 4), (int) (seed & 8)}, {0, 0, 0}}) {
            group.parts(parts);
            while (group.step()) {
                assertThat(holdsLock(group.node(1).tree(), 1)).isTrue();
                assertThat(files(group.node(1).tree())).containsKey(guest(1)).containsEntry(STATUS, "n1");
            }
        }

        var tree = heal(group);
        ha.assertServiceOn(1);
        ha.renew(1);
        assertThat(holdsLock(tree, 2)).isFalse();
        assertThat(files(tree)).containsKey("of-the-pair").containsEntry("ha/crm_commands", "of the survivor");
        assertThat(conflicts(tree)).isEmpty();
    }

    @Test
    void aSurvivorWhoseAgentNeverStoppedWinsAgainstAPairThatReturnsQuickly() {
        var ha = threeHosts();
        ha.startAgent(1);
        ha.powerOff(2, 3);
        ha.group.forceQuorum(1);
        ha.run(10);
        put(ha.group, 1, STATUS, "of the survivor");
        pairReturns(ha.group);
        ha.startAgent(3);

        assertThat(files(heal(ha.group))).containsEntry(STATUS, "of the survivor");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRescueWinsAfterTheSurvivorHasRestartedToo(boolean cleanly) {
        var ha = rescued(threeHosts());
        if (cleanly) {
            ha.stopAgent(1);
        }
        ha.powerOff(1);
        ha.group.forceQuorum();
        pairReturns(ha.group.pass(300));
        put(ha.group, 2, STATUS, "n2, later");
        ha.group.node(1).start();

        assertThat(conflicts(heal(ha.group))).isEmpty();
        ha.assertServiceOn(1);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true"})
    void anEarlierRescueDoesNotMoveAGuestThatThePairHasRunSince(boolean stillRunning, boolean olderRelease) {
        var ha = rescued(threeHosts());
        put(ha.group, 1, "of-the-rescue", "kept");
        ha.powerOff(1);
        ha.group.node(3).withoutEvidence = olderRelease;
        pairReturns(ha.group);
        ha.startAgent(2);
        ha.run(300);
        if (!stillRunning) {
            ha.stopAgent(2);
            ha.powerOff(2, 3);
            pairReturns(ha.group);
        }
        ha.group.node(1).start();

        var tree = heal(ha.group);

        ha.assertServiceOn(2);
        assertThat(files(tree)).containsKey("of-the-rescue");
        assertThat(conflicts(tree)).anyMatch(conflict -> conflict.startsWith("/" + guest(1)));
    }

    @Test
    void aMajorityThatKeptItsGuestsRunningWinsAgainstAForcedNode() {
        var ha = threeHosts();
        Partitions.split(ha.group);
        ha.recover(2, 1);
        ha.group.node(3).crash(); // a restart of one node does not end the run
        ha.group.node(3).start();
        ha.group.settle().node(2).crash();
        ha.group.node(2).start();

        var tree = heal(ha.group.settle());

        ha.assertServiceOn(2);
        ha.renew(2);
        assertThat(holdsLock(tree, 1)).isFalse();
    }

    @Test
    void aForcedNodeWhoseClockIsInThePastDoesNotOutrankAnUnbrokenRun() {
        var ha = threeHosts();
        ha.powerOff(1);
        ha.group.node(1).clockErrorSeconds = -600;
        ha.group.parts(1, 0, 0);
        ha.group.node(1).start();
        ha.group.forceQuorum(1);
        ha.recover(2, 1);

        heal(ha.group);

        ha.assertServiceOn(2);
        ha.renew(2);
    }

    @Test
    void theRunOfASurvivorContinuesAfterARestartOfItsProcess() {
        var ha = rescued(threeHosts());
        pairReturns(ha.group);
        ha.startAgent(2);
        ha.run(30);
        ha.group.node(1).commit();
        ha.group.node(1).crash();
        ha.group.node(1).start();
        ha.group.forceQuorum(1);
        ha.run(30);

        heal(ha.group);

        ha.assertServiceOn(1);
        ha.renew(1);
    }

    @Test
    void ofTwoForcedNodesTheOneThatKeptItsGuestsRunningWinsWithFewerChanges() {
        var ha = new ProxmoxHa(SimulatedGroup.of(1, 2).configured().start());
        ha.group.parts(0, 1);
        ha.group.forceQuorum(1, 2);
        ha.recover(2, 1);
        for (int i = 0; i < 100; i++) {
            apply(ha.group, 1, new Mkdir("of-n1-" + i));
        }

        assertThat(heal(ha.group).find("of-n1-99")).isNotNull();
        ha.assertServiceOn(2);
        ha.renew(2);
    }

    @Test
    void ofTwoRescuesTheFirstWins() {
        var ha = new ProxmoxHa(SimulatedGroup.of(1, 2, 3, 4, 5).configured().start());
        ha.powerOff(2, 3, 4);
        ha.group.parts(0, 1, 1, 1, 2);
        ha.group.forceQuorum(1, 5);
        ha.recover(2, 5);
        ha.recover(2, 1);
        for (int id = 2; id <= 4; id++) {
            ha.group.node(id).start();
        }
        ha.group.settle();

        heal(ha.group);

        ha.assertServiceOn(5);
        ha.renew(5);
    }

    @Test
    void aRescueOutranksALastSurvivorThatHasFailedSince() {
        var ha = new ProxmoxHa(
                SimulatedGroup.of(1, 2).configured().start().deviceVotesFor(2).settle());
        ha.powerOff(1);
        ha.run(600);
        ha.powerOff(2);
        ha.group.node(1).start();
        ha.group.forceQuorum(1);
        ha.recover(2, 1);
        ha.group.node(2).start();

        heal(ha.group);

        ha.assertServiceOn(1);
        ha.renew(1);
    }

    @Test
    void aNodeThatLeftTheRescueDoesNotOutrankTheNodesThatContinuedIt() {
        var ha = new ProxmoxHa(SimulatedGroup.of(1, 2, 3, 4, 5).configured().start());
        ha.powerOff(2, 3, 4);
        ha.group.forceQuorum(5);
        ha.recover(2, 1);
        ha.hang(1);
        ha.group.parts(1, 0, 0, 0, 0);
        ha.group.node(2).start();
        ha.group.node(3).start();
        put(ha.group.settle(), 5, STATUS, "later");

        assertThat(files(heal(ha.group))).containsEntry(STATUS, "later");
    }

    /** Node 1 moves the guest by hand, and none of its agents runs. */
    @ParameterizedTest
    @CsvSource({"'vm: 100', 2", "'vm: 1000', 1", "'vm: 100\n\tstate ignored', 1"})
    void aMoveWithoutHaIsReplayedUnlessTheGuestIsAService(String resources, int node) {
        var ha = threeHosts();
        ha.powerOff(2, 3);
        ha.group.forceQuorum(1);
        put(ha.group.settle(), 1, RESOURCES, resources);
        apply(ha.group, 1, new Rename(guest(2), guest(1)));
        pairReturns(ha.group);

        var tree = heal(ha.group);

        assertThat(files(tree)).containsKey(guest(node));
        assertThat(conflicts(tree).isEmpty()).isEqualTo(node == 1);
    }

    @Test
    void aMoveIsReplayedAfterQuoratesHaHasTakenOver() {
        var ha = threeHosts();
        ha.hang(2);
        put(ha.group, 1, "ha/owner", "n1 n2 n3");
        Partitions.split(ha.group);
        apply(ha.group, 1, new Rename(guest(2), guest(1)));

        assertThat(files(heal(ha.group))).containsKey(guest(1));
    }

    @ParameterizedTest
    @CsvSource({"0.3.0, true", "0.3.0, false", "0.2.0, true", "pmxcfs, true", "pmxcfs, false"})
    void theRescueIsKeptWithAMemberThatCannotRankIt(String release, boolean hadLock) {
        var group = SimulatedGroup.of(1, 2, 3).configured();
        group.node(3).withoutEvidence = release.equals("0.3.0");
        group.node(3).withoutAncestry = release.equals("0.2.0");
        group.node(3).original = release.equals("pmxcfs");
        var ha = new ProxmoxHa(group.start());
        if (hadLock) {
            ha.startAgent(1);
            ha.hang(1);
        }
        pairReturns(rescued(ha).group);
        for (int i = 0; i < 100; i++) {
            put(group, 2, STATUS, "n2, " + i);
        }

        var tree = heal(group);

        ha.assertServiceOn(1);
        ha.run(10);
        assertThat(files(tree)).containsKey("of-the-pair");
        assertThat(conflicts(tree)).isEmpty();
    }
}
