package org.quorate.plugins.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RolloutCoreTest {
    private static final String PLUGIN = SimulatedCluster.PLUGIN;
    private static final int SEEDS = Boolean.getBoolean("quorate.long") ? 1_000 : 20;

    private final SimulatedCluster cluster = withFirstVersion(1);

    private static SimulatedCluster withFirstVersion(long seed) {
        var cluster = new SimulatedCluster(seed, 3);
        cluster.node(1).install(1);
        assertThat(cluster.finish()).isEqualTo("done");
        cluster.progress.clear();
        cluster.changes.clear();
        cluster.outcomes.clear();
        return cluster;
    }

    @Test
    void updatesOneNodeAtATimeAndChangesEachOnlyOnce() {
        for (int seed = 0; seed < 20; seed++) {
            var nodes = withFirstVersion(seed);
            nodes.node(2).install(2);
            assertThat(nodes.finish()).isEqualTo("done");
            assertThat(nodes.changes).containsExactly("n1 v2", "n3 v2", "n2 v2");
            assertThat(nodes.progress)
                    .containsExactly(
                            "checking " + PLUGIN + " v2 on n1, n3, n2",
                            "n1: updating (1 of 3)",
                            "n1: healthy",
                            "n3: updating (2 of 3)",
                            "n3: healthy",
                            "n2: updating (3 of 3)",
                            "n2: healthy",
                            PLUGIN + " v2 is active on 3 nodes");
        }
    }

    @Test
    void aRefusalOnTheLastNodeChangesNoNode() {
        cluster.node(1).refuses = "v2";
        cluster.node(1).install(2);
        assertThat(cluster.finish()).endsWith("n1: injected failure; nothing was changed");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void aRemovalThatOneNodeRefusesChangesNoNode() {
        cluster.node(3).refuses = "none";
        cluster.node(1).begin(Change.remove(PLUGIN, cluster.entry().orElseThrow()));
        assertThat(cluster.finish()).endsWith("n3: injected failure; nothing was changed");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void aDryRunChecksAllNodesAndLeavesNothing() {
        cluster.dryRun = true;
        cluster.node(1).install(2);
        assertThat(cluster.finish()).isEqualTo("done");
        assertThat(cluster.progress).contains("n3: would change from v1 to v2");
        cluster.node(3).refuses = "v2";
        cluster.node(1).install(2);
        assertThat(cluster.finish()).contains("n3: injected failure");
        assertThat(cluster.changes).isEmpty();
        assertThat(cluster.nodes).allMatch(node -> node.jars.size() == 1);
    }

    @Test
    void aCanaryIsExtendedReplacedPromotedAndRolledBackToTheStableVersion() {
        cluster.node(1).install(2, 3);
        cluster.finish();
        assertThat(cluster.versions()).containsExactly("v1", "v1", "v2");
        cluster.node(1).install(3, 2);
        cluster.finish();
        assertThat(cluster.versions()).containsExactly("v1", "v3", "v3");
        cluster.changes.clear();
        cluster.node(2).install(3);
        cluster.finish();
        assertThat(cluster.changes).containsExactly("n1 v3");
        cluster.node(1).begin(Change.rollback(PLUGIN, cluster.entry().orElseThrow()));
        cluster.finish();
        assertThat(cluster.versions()).containsOnly("v1");
    }

    @Test
    void aCanaryNeedsAnOnlineNodeAndTheCurrentRelease() {
        cluster.node(3).crash();
        cluster.node(1).install(2, 3);
        assertThat(cluster.finish()).contains("none of the canaries can take part");
        cluster.node(2).supportsProducts = false;
        cluster.run(50);
        cluster.node(1).install(2, 1);
        assertThat(cluster.finish()).contains("upgrade n2 first");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void aSingletonThatFailsOnTheNextLeaderRollsBack() {
        cluster.hasSingleton = true;
        cluster.failsAsLeader = "v2";
        cluster.node(1).install(2);
        cluster.runUntil(() -> cluster.progress.contains("n1: healthy"));
        cluster.run(130);
        cluster.leader = 3;
        assertThat(cluster.finish()).contains("n3: the plugin is faulty");
        assertThat(cluster.versions()).containsOnly("v1");
    }

    @Test
    void aHealthySingletonMayMoveButMustRunSomewhere() {
        cluster.hasSingleton = true;
        cluster.node(1).install(2);
        assertThat(cluster.finish()).contains("no node activated the singletons");
        cluster.node(1).install(2);
        for (int move = 0; move < 40; move++) {
            cluster.leader = move % 4;
            cluster.run(7);
        }
        assertThat(cluster.finish()).isEqualTo("done");
        cluster.node(1).install(3, 1);
        assertThat(cluster.finish()).isEqualTo("done");
        assertThat(cluster.progress).anyMatch(line -> line.contains("singletons were not tested"));
    }

    @Test
    void aFailureRollsBackInReverseOrder() {
        cluster.node(1).cannotStart = "v2";
        cluster.node(1).install(2);
        assertThat(cluster.finish()).endsWith("n1: injected failure; all nodes were rolled back");
        assertThat(cluster.changes).containsExactly("n2 v2", "n3 v2", "n3 v1", "n2 v1");
    }

    @Test
    void aFaultOnAnEarlierNodeRollsBack() {
        cluster.node(1).install(2);
        cluster.runUntil(() -> cluster.progress.contains("n2: healthy"));
        cluster.node(2).faultyWith = "v2";
        assertThat(cluster.finish()).contains("n2: the plugin is faulty");
        assertThat(cluster.versions()).containsOnly("v1");
    }

    @Test
    void aNodeWhosePluginBlocksTheRingRollsBackByItself() {
        cluster.node(2).stallsWith = "v2";
        cluster.node(1).install(2);
        assertThat(cluster.finish()).contains("n2: the cluster file system does not synchronize");
        assertThat(cluster.changes).containsExactly("n2 v2", "n2 v1");
    }

    @Test
    void aNodeThatRestartsWithoutQuorumUndoesTheTrial() {
        cluster.node(1).install(2);
        cluster.runUntil(() -> !cluster.changes.isEmpty());
        cluster.node(2).crash();
        assertThat(cluster.finish()).contains("ring membership changed", "not confirmed on n2");
        cluster.node(2).connected = false;
        cluster.node(2).up = true;
        cluster.run(100);
        assertThat(cluster.versions()).containsOnly("v1");
    }

    @Test
    void aNodeWithoutQuorumDoesNotTrustAnEmptyReplica() {
        cluster.node(2).connected = false;
        cluster.node(2).replica = Map.of();
        cluster.run(100);
        assertThat(cluster.changes).isEmpty();
        assertThat(cluster.node(2).jars).hasSize(1);
    }

    @Test
    void nodesThatCannotTakePartAreNamedAndConvergeLater() {
        var five = new SimulatedCluster(1, 5);
        five.node(3).safeMode = true;
        five.node(4).crash();
        five.node(4).up = true;
        five.node(4).hasManager = false;
        five.node(5).crash();
        five.run(20);
        five.node(1).install(1);
        assertThat(five.finish()).isEqualTo("done");
        assertThat(String.join("\n", five.progress))
                .contains(
                        "n3 runs in safe mode",
                        "n4 has no plugin manager",
                        "n5 is offline",
                        "not updated yet: n3, n4, n5");
        assertThat(five.versions()).containsExactly("v1", "v1", "none", "none", "none");
        five.node(3).safeMode = false;
        five.node(4).hasManager = true;
        five.node(5).up = true;
        five.run(200);
        assertThat(five.versions()).containsOnly("v1");
    }

    @Test
    void simultaneousRolloutsNeverBothChangeNodes() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var nodes = withFirstVersion(seed);
            nodes.node(1).install(2);
            nodes.run(seed % 10);
            nodes.node(3).install(3);
            nodes.finish();
            assertThat(nodes.outcomes).as("seed %d", seed).anyMatch(outcome -> outcome.contains("is in progress on"));
            assertThat(nodes.changes.stream().map(change -> change.substring(3)).distinct())
                    .hasSizeLessThan(2);
        }
    }

    @Test
    void convergesAfterRandomFaultsAtEveryStep() {
        var outcomes = new ArrayList<String>();
        for (int seed = 0; seed < SEEDS; seed++) {
            var nodes = new SimulatedCluster(seed, 1 + seed % 5);
            nodes.failureRate = seed % 3 * 0.05;
            for (int round = 1; round <= 25; round++) {
                disturb(nodes, round);
                nodes.run(nodes.random.nextInt(120));
            }
            nodes.failureRate = 0;
            nodes.nodes.forEach(node -> {
                node.up = true;
                node.connected = true;
            });
            nodes.finish();
            var version = nodes.nodes.stream()
                    .map(node -> nodes.entry()
                            .flatMap(entry -> entry.target(node.id))
                            .map(Artifact::version)
                            .orElse("none"))
                    .toList();
            var jars = nodes.entry().stream()
                    .flatMap(entry -> entry.artifacts().stream())
                    .map(Artifact::sha256)
                    .collect(Collectors.toSet());
            BooleanSupplier converged = () -> nodes.nodes.stream()
                    .allMatch(node -> node.version().equals(version.get(node.id - 1))
                            && node.jars.equals(jars)
                            && node.unconfirmed.isEmpty());
            for (int i = 0; i < 500 && !converged.getAsBoolean(); i++) {
                nodes.run(100);
            }
            assertThat(converged.getAsBoolean())
                    .as("seed %d: %s instead of %s after %s", seed, nodes.versions(), version, nodes.progress)
                    .isTrue();
            nodes.changes.clear();
            nodes.run(100);
            assertThat(nodes.changes).as("seed %d", seed).isEmpty();
            outcomes.addAll(nodes.outcomes);
        }
        assertThat(String.join("\n", outcomes))
                .contains(
                        "done",
                        "all nodes were rolled back",
                        "not confirmed",
                        "it is unknown",
                        "could not be recorded",
                        "is not quorate",
                        "ring membership changed");
    }

    private static void disturb(SimulatedCluster nodes, int round) {
        var node = nodes.node(1 + nodes.random.nextInt(nodes.nodes.size()));
        switch (nodes.random.nextInt(10)) {
            case 0 -> node.crash();
            case 1 -> node.connected = false;
            case 2 ->
                nodes.entry().filter(Entry::reversible).ifPresent(entry -> node.begin(Change.rollback(PLUGIN, entry)));
            case 3 -> nodes.entry().ifPresent(entry -> node.begin(Change.remove(PLUGIN, entry)));
            case 4, 5 -> node.install(round);
            case 6 -> node.install(round, 1 + round % nodes.nodes.size());
            default ->
                nodes.nodes.forEach(each -> {
                    each.up = true;
                    each.connected = true;
                });
        }
    }
}
