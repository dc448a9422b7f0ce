package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.replica.Partitions.apply;
import static org.quorate.clusterfs.replica.Partitions.conflicts;
import static org.quorate.clusterfs.replica.Partitions.files;
import static org.quorate.clusterfs.replica.Partitions.heal;
import static org.quorate.clusterfs.replica.Partitions.put;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.tree.Change.Create;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Change.Write;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.Trees;

/** The cluster's data survives nodes that are new, standalone or from another cluster. */
class OriginTest {
    /** Writes on node 1 with forced quorum, then boots nodes 2 and 3 without it. */
    private static SimulatedGroup rescued() {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        put(group, 1, "old", "old");
        put(group, 1, "gone", "gone");
        group.nodes.values().forEach(SimulatedNode::commit);
        group.node(2).crash();
        group.node(3).crash();
        group.forceQuorum(1);
        group.settle();
        put(group, 1, "old", "rescued");
        put(group, 1, "new", "new");
        apply(group, 1, new Delete("gone"));
        group.node(1).crash();
        group.forceQuorum();
        group.node(2).start();
        group.node(3).start();
        return group.settle();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRescuedChangesAreReplayedIntoAMajorityThatChangedNothing(boolean withOlderRelease) {
        var group = rescued();
        group.node(2).withoutAncestry = withOlderRelease;
        group.node(1).start();
        assertThat(files(group.settle().agreed())).isEqualTo(Map.of("old", "rescued", "new", "new"));
    }

    /** Node 3 makes 200 changes as a standalone node, and is then given the cluster's configuration. */
    private static void addNewcomer(SimulatedGroup group, String firstFile) {
        var alone = SimulatedGroup.of(3);
        var newcomer = alone.node(3);
        newcomer.standalone = true;
        put(alone.start(), 3, firstFile, "of the newcomer");
        for (int i = 0; i < 200; i++) {
            apply(alone, 3, new Create("stray" + i));
        }
        group.node(3).takeDiskOf(newcomer);
        group.node(3).start();
    }

    @ParameterizedTest
    @CsvSource({"none, ca.pem", "none, corosync.conf", "pmxcfs, ca.pem", "release, ca.pem"})
    void aStandaloneNodeWithMoreChangesNeverWinsAndIsNotMerged(String olderMember, String firstFile) {
        var group = SimulatedGroup.of(1, 2, 3).configured();
        group.node(2).original = olderMember.equals("pmxcfs");
        group.node(2).withoutAncestry = olderMember.equals("release");
        group.node(1).start();
        group.node(2).start();
        put(group.settle(), 1, "ca.pem", "of the cluster");
        put(group, 1, "nodes/n1/qemu-server/100.conf", "guest");
        var before = files(group.agreed());

        addNewcomer(group, firstFile);
        var tree = group.settle().agreed();

        assertThat(files(tree)).isEqualTo(before);
        assertThat(group.node(3).snapshots).isEqualTo(1);
        assertThat(conflicts(tree)).singleElement().asString().contains("not from this cluster");
    }

    /** Returns the database with which a host starts after Proxmox VE's {@code pvecm add}. */
    private static Tree seed() {
        return Trees.after(new Create("corosync.conf"), new Write("corosync.conf", 0, new byte[] {2}));
    }

    /** Starts node 1 with a standalone copy that has received {@code corosync.conf}, as after {@code pvecm create}. */
    private static SimulatedGroup founded(int... nodes) {
        var group = SimulatedGroup.of(nodes).configured();
        group.node(1).reinstall(Trees.after(new Mkdir("priv"), new Mkdir("nodes"), new Create("corosync.conf")));
        group.node(1).start();
        return group.settle();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDatabaseWithOnlyTheConfigurationJoinsWithoutAConflict(boolean pmxcfs) {
        var group = founded(1, 2);
        group.node(1).crash();
        group.node(1).original = pmxcfs;
        group.node(1).start();
        group.node(2).reinstall(seed());
        group.node(2).start();

        var tree = group.settle().agreed();

        assertThat(conflicts(tree)).isEmpty();
        assertThat(tree.find("nodes")).isNotNull();
        assertThat(group.node(2).snapshots).isZero();
    }

    @Test
    void newcomersWithOnlyTheConfigurationDoNotOutrankTheFounder() {
        var group = founded(1, 2, 3);
        group.forceQuorum(1);
        put(group.settle(), 1, "ca.pem", "of the founder");
        group.node(1).crash();
        for (int id = 2; id <= 3; id++) {
            group.node(id).reinstall(seed());
            group.node(id).start();
        }
        for (int i = 0; i < 10; i++) {
            put(group.settle(), 2, "ca.pem", "of the newcomers");
        }

        group.node(1).start();

        assertThat(files(heal(group))).containsEntry("ca.pem", "of the founder");
    }

    @Test
    void aNodeThatRestartsWithOnlyTheConfigurationKeepsItsLocks() {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        apply(group, 3, new Mkdir("priv"), new Mkdir("priv/lock"), new Mkdir("priv/lock/held"));
        group.node(3).crash();
        group.node(3).reinstall(seed());

        group.node(3).start();

        assertThat(group.pass(2).agreed().find("priv/lock/held")).isNotNull();
    }

    @Test
    void aNewcomerThatFirstMeetsAnEmptyNodeStillLoses() {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        put(group, 1, "ca.pem", "of the cluster");
        group.nodes.values().forEach(SimulatedNode::crash);
        group.node(2).reinstall(Tree.empty());
        group.node(2).start();
        addNewcomer(group, "ca.pem");
        put(group.settle(), 2, "meanwhile", "acknowledged");
        group.node(1).start();

        assertThat(files(group.settle().agreed()))
                .isEqualTo(Map.of("ca.pem", "of the cluster", "meanwhile", "acknowledged"));
    }

    @Test
    void aMemberOfAnotherClusterLosesEvenIfItsCopyHasNoConfiguration() {
        var other = SimulatedGroup.of(3).configured();
        other.node(3).cluster = SimulatedNode.OTHER_CLUSTER;
        for (int i = 0; i < 50; i++) {
            other.reconfigure();
        }
        put(other.start(), 3, "stray", "of the other cluster");
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        group.node(3).crash();
        put(group.settle(), 1, "guest", "of this cluster");
        group.node(3).takeDiskOf(other.node(3));
        group.node(3).start();

        assertThat(files(group.settle().agreed())).containsOnlyKeys("guest");
    }

    @Test
    void theFilesOfTheFirstNodeFoundTheCluster() {
        var group = SimulatedGroup.of(1, 2, 3).configured();
        addNewcomer(group, "ca.pem");
        group.node(1).start();
        group.settle().node(2).start();
        var tree = group.settle().agreed();
        assertThat(files(tree)).hasSize(201);
        assertThat(conflicts(tree)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true, empty, 0",
        "true, old, 0",
        "true, raised, 0",
        "true, empty, 20",
        "true, old, 20",
        "true, raised, 20",
        "false, empty, 0",
        "false, old, 0",
        "false, raised, 0",
        "false, empty, 20",
        "false, raised, 20"
    })
    void twoNewHomesThatMeetFirstKeepTheDataOfTheThirdNode(boolean pmxcfs, String database, int writes) {
        var old = Trees.after(new Create("corosync.conf"), new Create("a"));
        old = database.equals("raised") ? old.inRing(4) : old;
        var group = SimulatedGroup.of(1, 2, 3).configured().pass(60);
        group.node(3).original = pmxcfs;
        group.node(3).store(Trees.after(old, new Create("b"), new Create("c")));
        for (int id = 1; id <= 2; id++) {
            group.node(id).reinstall(database.equals("empty") ? Tree.empty() : old);
            group.node(id).start();
        }
        group.settle();
        for (int i = 0; i < writes; i++) {
            apply(group, 1, new Create("own" + i));
        }
        group.node(1).crash(); // a restart does not make it forget that it is new
        group.node(1).start();
        group.settle();

        group.node(3).start();
        var tree = group.settle().agreed();

        assertThat(files(tree)).as("%s", group).containsKeys("a", "b", "c").hasSize(4 + writes);
        assertThat(conflicts(tree)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newHomesDoNotGiveWayToAnEmptyNode(boolean pmxcfs) {
        var group = SimulatedGroup.of(1, 2, 3).configured();
        group.node(3).original = pmxcfs;
        group.node(1).start();
        group.node(2).start();
        put(group.settle(), 1, "ha/manager_status", "state");
        group.node(3).start();
        assertThat(files(group.settle().agreed())).containsKey("ha/manager_status");
    }

    @Test
    void newHomesDoNotGiveWayToTheCopyOfAStandaloneNode() {
        var group = SimulatedGroup.of(1, 2, 3).configured();
        group.node(3).store(Trees.after(new Create("stray")));
        group.node(1).start();
        group.node(2).start();
        put(group.settle(), 1, "user.cfg", "cluster");
        group.node(3).start();
        assertThat(files(group.settle().agreed())).containsOnlyKeys("user.cfg");
    }

    @Test
    void aCopyFromAnotherClusterLosesWhateverItsVersion() {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        group.node(3).crash();
        put(group.settle(), 1, "guest", "of this cluster");
        var foreign = Trees.after(Tree.empty().inRing(999), new Create(SimulatedNode.FOREIGN));
        group.node(3).store(foreign);
        group.node(3).start();
        var tree = group.settle().agreed();
        assertThat(files(tree)).containsOnlyKeys("guest");
        assertThat(group.node(3).reports).anyMatch(report -> report.contains("does not belong to this cluster"));
    }

    @Test
    void aNewHomeFollowsAnEstablishedNodeInConfirmingTheRing() {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        long ring = Tree.ring(group.agreed().version());
        group.node(3).crash();
        group.node(2).crash();
        group.node(2).reinstall(Tree.empty());
        group.node(2).start();
        assertThat(Tree.ring(group.settle().agreed().version())).isGreaterThan(ring);
    }

    @Test
    void nodesThatHaveSeenPmxcfsDoNotRaiseTheVersionWithoutIt() {
        var group = SimulatedGroup.of(1, 2, 3).configured().start();
        group.node(3).crash();
        group.node(3).original = true;
        group.node(3).start();
        long version = group.settle().agreed().version();
        group.parts(0, 0, 1);
        group.forceQuorum(3);
        put(group.settle(), 3, "rescued", "on pmxcfs");
        assertThat(group.node(1).tree().version()).isEqualTo(version);
        assertThat(files(heal(group))).containsKey("rescued");
    }
}
