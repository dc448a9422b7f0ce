package org.quorate.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.replica.Replica;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Tree;

/** Node 4 joins with an empty disk while the others have a file system that is large enough for a snapshot. */
class SnapshotScenarioTest {
    private static final int FILES = 6;
    private static final int JOINER = 4;

    private final Cluster cluster = Cluster.of(5).startWithoutLoad();

    @Test
    void aChangeIsAppliedBeforeTheNewNodeHasTheFileSystem() {
        joinUntilFetching();
        cluster.node(2).tree().ask(new Change.Mkdir("during"), -1);
        cluster.node(2).afterRequest();
        cluster.stepUntil(() -> cluster.tree(1).find("during") != null);
        assertThat(replica(JOINER).text()).startsWith("fetching a snapshot from node 1");
        assertThat(cluster.tree(JOINER).entries()).isEqualTo(1);
        assertAllAgree();
        assertThat(cluster.tree(JOINER).find("during")).isNotNull();
    }

    /** The donor, a bystander, and the new node itself. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, JOINER})
    void replicasAgreeAfterANodeRestartsDuringTheTransfer(int id) {
        joinUntilFetching();
        cluster.node(id).crash();
        cluster.node(id).startLater(10_000 * Cluster.MILLIS);
        assertAllAgree();
    }

    private void joinUntilFetching() {
        cluster.advanceMillis(10_000);
        for (int i = 0; i < FILES; i++) {
            cluster.create(1, "big" + i);
            cluster.node(1).tree().ask(new Change.Write("big" + i, 0, new byte[Tree.MAX_FILE_BYTES]), -1);
            cluster.node(1).afterRequest();
        }
        cluster.advanceMillis(2000);
        var joiner = cluster.node(JOINER);
        joiner.crash();
        joiner.disk().format();
        cluster.world.judge().diskChanged(joiner);
        cluster.advanceMillis(cluster.detectionMillis());
        joiner.startLater(Cluster.MILLIS);
        cluster.advanceMillis(2);
        cluster.stepUntil(() -> replica(JOINER).text().startsWith("fetching a snapshot from node 1: 3"));
    }

    private void assertAllAgree() {
        cluster.advanceMillis(60_000);
        assertThat(cluster.tree(JOINER).bytes()).isEqualTo((long) FILES * Tree.MAX_FILE_BYTES);
        assertThat(IntStream.rangeClosed(1, 5)).allSatisfy(id -> {
            assertThat(replica(id).text()).isEqualTo("synced");
            assertThat(cluster.tree(id).index()).isEqualTo(cluster.tree(1).index());
        });
    }

    private Replica replica(int id) {
        return Objects.requireNonNull(cluster.node(id).tree().replica());
    }
}
