package org.quorate.config.replicated.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.config.replicated.trial.TrialCluster.WINDOW;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.quorate.config.replicated.trial.TrialCluster.File;
import org.quorate.config.replicated.trial.TrialCluster.Node;

class TrialStateTest {
    private static final int SEEDS = Boolean.getBoolean("quorate.long") ? 20_000 : 300;

    private final TrialCluster cluster = new TrialCluster(3);

    private void begin() {
        cluster.node(1).begin("new");
        cluster.settle();
    }

    private void assertAllUse(String text) {
        cluster.settle();
        assertThat(cluster.nodes).extracting(Node::inUse).containsOnly(text);
    }

    @Test
    void nodesThatAreCutOffRevertByTheirOwnClocks() {
        begin();
        cluster.nodes.forEach(node -> node.moveTo(node.id));
        cluster.pass(WINDOW.dividedBy(2));
        assertAllUse("new");
        cluster.pass(WINDOW.dividedBy(2));
        assertAllUse("initial");
    }

    @Test
    void aConfirmationOverridesARevertThatItRacedWith() {
        begin();
        assertThat(cluster.node(2).confirm(false)).isTrue();
        cluster.pass(WINDOW);
        assertThat(cluster.nodes).extracting(Node::inUse).containsOnly("initial");
        assertAllUse("new");
    }

    @Test
    void aMinorityThatMissedTheConfirmationRevertsAndCatchesUp() {
        begin();
        cluster.node(3).moveTo(1);
        cluster.settle();
        assertThat(cluster.node(1).state.status().orElseThrow().unproven()).containsExactly(3);
        assertThat(cluster.node(1).confirm(true)).isTrue();
        cluster.settle();
        cluster.pass(WINDOW);
        assertThat(cluster.nodes).extracting(Node::inUse).containsExactly("new", "new", "initial");
        cluster.node(3).moveTo(0);
        assertAllUse("new");
        assertThat(cluster.node(1).endings).containsExactly("CONFIRMED ");
    }

    @Test
    void aNodeThatReturnsInTimeTakesPartAgain() {
        begin();
        cluster.node(3).moveTo(1);
        cluster.node(3).moveTo(0);
        assertAllUse("new");
        assertThat(cluster.node(1).state.status().orElseThrow().unproven()).isEmpty();
    }

    @Test
    void aRestartEndsTheTrialForAll() {
        begin();
        cluster.node(3).restart();
        assertAllUse("initial");
        assertThat(cluster.node(1).endings).singleElement().asString().contains("n3 has restarted");
    }

    @Test
    void aNodeThatWasOffAtTheStartDoesNotEndTheTrial() {
        cluster.node(3).moveTo(1);
        begin();
        cluster.node(3).moveTo(0);
        cluster.settle();
        assertThat(cluster.node(1).confirm(false)).isTrue();
        assertAllUse("new");
    }

    @Test
    void oneRefusalEndsTheTrialForAll() {
        cluster.node(2).refuses = true;
        begin();
        assertAllUse("initial");
        assertThat(cluster.node(1).endings).containsExactly("REVERTED n2 cannot use it: no such address");
    }

    @Test
    void anotherEditDiscardsTheTrial() {
        begin();
        cluster.shared = new File(2, "edited");
        assertAllUse("edited");
        assertThat(cluster.node(1).endings).containsExactly("SUPERSEDED corosync.conf was changed to version 2");
    }

    @Test
    void aTruncatedMessageIsRejected() {
        var message = new TrialMessage.Start(new Trial(-1, 2, -3, WINDOW, Set.of(1, -2), "größe"));
        var bytes = TrialCodec.encode(message);
        assertThat(TrialCodec.decode(bytes)).contains(message);
        for (int length = 0; length < bytes.limit(); length++) {
            assertThat(TrialCodec.decode(bytes.slice(0, length))).isEmpty();
        }
    }

    @Test
    void randomFaultsEndWithOneConfiguration() {
        int confirmed = 0;
        int reverted = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new SplittableRandom(seed);
            var simulated = new TrialCluster(2 + seed % 4);
            for (int step = 0; step < 400; step++) {
                act(simulated, random, "text " + step);
                checkEachNode(simulated, seed);
            }
            checkConvergence(simulated, seed);
            var endings = simulated.node(1).endings;
            confirmed += endings.contains("CONFIRMED ") ? 1 : 0;
            reverted += endings.contains("REVERTED it was not confirmed in time") ? 1 : 0;
        }
        assertThat(confirmed).as("seeds with a confirmation").isGreaterThan(SEEDS / 10);
        assertThat(reverted).as("seeds with a timeout").isGreaterThan(SEEDS / 10);
    }

    private static void act(TrialCluster cluster, SplittableRandom random, String text) {
        var node = cluster.nodes.get(random.nextInt(cluster.nodes.size()));
        switch (random.nextInt(80)) {
            case 0, 1, 2, 3 -> node.begin(text);
            case 4, 5, 6 -> node.confirm(random.nextBoolean());
            case 7 -> node.state.abort("requested");
            case 8 -> node.restart();
            case 9 -> node.reload();
            case 10 -> node.moveTo(random.nextInt(3));
            case 11, 12 -> node.moveTo(0);
            case 13 -> node.refuses = random.nextInt(8) == 0;
            case 14 -> node.losesMessages = random.nextInt(8) == 0;
            case 15 ->
                cluster.shared = node.isQuorate() ? new File(cluster.shared.version() + 1, text) : cluster.shared;
            case 16, 17, 18, 19, 20 -> cluster.pass(Duration.ofSeconds(random.nextInt(50)));
            case 21, 22, 23, 24, 25, 26, 27, 28 -> node.followSharedFile();
            case 29, 30, 31 -> cluster.settle();
            default -> Optional.ofNullable(node.inbox.poll()).ifPresent(Runnable::run);
        }
    }

    private static void checkEachNode(TrialCluster cluster, int seed) {
        for (var node : cluster.nodes) {
            assertThat(node.state.status().map(status -> status.trial().text()).orElse(null))
                    .as("seed %d", seed)
                    .isEqualTo(node.onTrial);
            if (node.onTrial != null) {
                assertThat(node.now() - node.loadedAt)
                        .as("seed %d: time on trial", seed)
                        .isLessThan(WINDOW.toNanos());
            }
        }
    }

    private static void checkConvergence(TrialCluster cluster, int seed) {
        cluster.nodes.forEach(node -> node.losesMessages = false);
        cluster.settle();
        cluster.nodes.forEach(node -> node.moveTo(-node.id));
        cluster.nodes.forEach(node -> node.moveTo(0));
        cluster.settle();
        for (var node : cluster.nodes) {
            node.state
                    .status()
                    .ifPresent(status -> assertThat(status.unproven())
                            .as("seed %d: a trial survives only on all participants", seed)
                            .isEmpty());
        }
        cluster.pass(WINDOW);
        cluster.settle();
        assertThat(cluster.nodes).as("seed %d", seed).extracting(Node::inUse).containsOnly(cluster.shared.text());
    }
}
