package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.EngineCluster.Engine;
import org.quorate.integration.nodes.Await;

/** Adds n4 while n3 is cut off. When n3 returns, it exchanges no packet with n4, and the others need n4 for their quorum. */
@Tag("system")
@Tag("safety")
class MissedAdditionTest {
    @TempDir
    Path folder;

    @Test
    void theOthersKeepTheirQuorumWhenItReturns() throws Exception {
        Peers.assume();
        try (var cluster = new EngineCluster(folder, Collections.nCopies(4, Engine.TOTEM))) {
            cluster.nodes().forEach(node -> node.features("core,plugins,events"));
            var base = Configuration.of(cluster.network()).withToken(3000).withTotem("transport: knet", 1);
            var n1 = cluster.node(1);
            cluster.configure(base.withNodes(3));
            for (int id = 1; id <= 3; id++) {
                cluster.node(id).start();
            }
            cluster.awaitRing(3);
            cluster.awaitOneTree();
            List.of(1, 2, 4).forEach(other -> cluster.network().cut(3, other));
            Await.until("n3 is lost", () -> n1.sees(2));

            // As in a join, the new node gets its vote after it has become a member.
            var voteless = base.withVersion(2).withVotes(List.of(1, 1, 1, 0));
            commit(n1, voteless);
            voteless.write(cluster.node(4).folder());
            cluster.node(4).start();
            Await.until("n4 has joined", () -> n1.sees(3) && cluster.node(4).sees(3));
            Await.until(
                    "n4 writes", () -> cluster.node(4).shell("tree:mkdir n4").exitCode() == 0);
            assertThat(n1.ask("corosync-quorumtool", "-v", "1", "-n", "4").exitCode())
                    .isZero();
            commit(n1, base.withVersion(3));
            Await.match("Total votes: +3", () -> n1.shell("pvecm:status").output());

            long rings = n1.counter("operational_entered");
            cluster.network().heal();
            Await.until("n3 has taken part in a ring", () -> n1.counter("operational_entered") > rings);
            Await.until("n1 writes", () -> n1.shell("tree:mkdir afterwards").exitCode() == 0);
            assertThat(n1.ask("timeline", "--node", "n1", "--type", "quorum.lost,member.lost")
                            .output())
                    .contains("n3 dropped out")
                    .doesNotContain("quorum.lost", "n4 dropped out");
        }
    }

    private void commit(QuorateNode node, Configuration next) throws IOException, InterruptedException {
        var files = Files.createDirectories(folder.resolve("edit"));
        Files.copy(
                next.write(node.folder().resolve("draft")),
                files.resolve("corosync.conf"),
                StandardCopyOption.REPLACE_EXISTING);
        var result = node.ask("import", files.toString());
        assertThat(result.exitCode()).as(result.output()).isZero();
        Await.match(
                "version " + next.version() + " is in use",
                () -> node.shell("config:status").output());
    }
}
