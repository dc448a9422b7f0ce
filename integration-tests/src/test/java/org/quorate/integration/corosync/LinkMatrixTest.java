package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;

/** What each node tells of its links, as any of them shows it. */
@Tag("system")
class LinkMatrixTest {
    private static final int NODES = 3;

    @TempDir
    Path folder;

    @BeforeAll
    static void assume() throws IOException {
        Peers.assume();
    }

    @Test
    void aPairOfWhichOnlyOneHearsTheOtherIsNamedAtEachNodeUntilItIsMended() throws IOException {
        try (var cluster = new EngineCluster(folder, Collections.nCopies(NODES, EngineCluster.Engine.TOTEM))) {
            cluster.nodes().forEach(node -> node.features("core,plugins,netcheck"));
            cluster.configure(Configuration.of(cluster.network()).withTotem("transport: knet", 2));
            for (var node : cluster.nodes()) {
                node.start();
            }
            cluster.awaitRing(NODES);
            awaitDeaf(cluster, List.of());
            long gathers = cluster.node(1).counter("gather_entered");
            cluster.network().drop(2, "deaf", "ip saddr " + cluster.network().address(1, 1));
            awaitDeaf(cluster, List.of("link 1: n1 receives from n2, n2 does not receive from n1"));
            cluster.network().heal();
            awaitDeaf(cluster, List.of());
            assertThat(cluster.node(1).counter("gather_entered")).isEqualTo(gathers);
        }
    }

    /** Until all nodes have reports of all, and find these pairs and no others. */
    private static void awaitDeaf(EngineCluster cluster, List<String> pairs) {
        for (var node : cluster.nodes()) {
            Await.until("n" + node.id() + " names " + pairs, () -> {
                var matrix = node.shell("ring:matrix").output();
                return !matrix.contains("reports no link data")
                        && matrix.contains("Link 1:")
                        && matrix.lines()
                                .filter(line -> line.contains("does not"))
                                .toList()
                                .equals(pairs);
            });
        }
    }
}
