package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;

/** Three nodes move to another network on trial. */
@Tag("system")
@Tag("safety")
class CommitConfirmTest {
    @TempDir
    Path folder;

    @BeforeAll
    static void assume() throws IOException {
        Peers.assume();
    }

    private EngineCluster start() throws IOException {
        var cluster = new EngineCluster(folder, Collections.nCopies(3, EngineCluster.Engine.TOTEM));
        try {
            cluster.nodes().forEach(node -> node.features("core,plugins,access")); // for the audit records
            cluster.configure(initial(cluster));
            cluster.whole();
            return cluster;
        } catch (IOException | RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    private static Configuration initial(EngineCluster cluster) {
        return Configuration.of(cluster.network()).withTotem("transport: knet", 1);
    }

    /** Writes version 2, in which link 0 has the addresses of another network. */
    private Path moved(EngineCluster cluster) throws IOException {
        var file = initial(cluster).withVersion(2).write(folder.resolve("next"));
        var text = Files.readString(file);
        for (int node = 1; node <= 3; node++) {
            text = text.replace(
                    cluster.network().address(node, 0), cluster.network().address(node, 1));
        }
        return Files.writeString(file, text);
    }

    private static void apply(QuorateNode node, Path file, String window) {
        Await.until("the file is applied", () -> {
            var output = node.ask("pvecm", "config", "apply", file.toString(), "--confirm-within", window)
                    .output();
            assertThat(output).containsAnyOf("is loaded on all members", "still starting", "not in effect yet");
            return output.contains("is loaded on all members");
        });
        Await.until("the ring has moved", () -> !status(node).contains("not ready"));
    }

    private static String status(QuorateNode node) throws IOException, InterruptedException {
        return node.shell("config:status").output();
    }

    private static void awaitStatus(List<QuorateNode> nodes, String fragment) {
        nodes.forEach(node -> Await.until(
                "n" + node.id() + " reports: " + fragment, () -> status(node).contains(fragment)));
    }

    private static void awaitFiles(EngineCluster cluster, Path file) throws IOException {
        var text = Files.readString(file);
        for (var node : cluster.nodes()) {
            Await.until(
                    "n" + node.id() + " has stored the file",
                    () -> Files.readString(node.folder().resolve("corosync.conf"))
                            .equals(text));
        }
    }

    @Test
    void allNodesRevertWhenTheNewNetworkIsCutAndKeepAConfirmedChange() throws Exception {
        try (var cluster = start()) {
            var first = cluster.node(1);
            var file = moved(cluster);
            apply(first, file, "12s");
            cluster.network().cutLink(1);
            cluster.awaitRing(1);
            assertThat(first.shell("pvecm:config confirm").exitCode()).isEqualTo(1);
            awaitStatus(cluster.nodes(), "version 2 was reverted to version 1: it was not confirmed in time");
            cluster.awaitRing(3);
            cluster.awaitOneTree();

            cluster.network().heal();
            apply(first, file, "5m");
            assertThat(status(first)).contains("unconfirmed changes of version 2", "reverts in");
            // The ring may still be forming on the new network.
            Await.match(
                    "awaits confirmation",
                    () -> first.shell("corosync-cmapctl -s totem.token u32 4000")
                            .output());
            assertThat(first.shell("config:confirm").output()).contains("version 2 is confirmed");
            awaitFiles(cluster, file);
            assertThat(first.shell("tree:cat corosync.conf").output())
                    .isEqualToIgnoringWhitespace(Files.readString(file));
            assertThat(first.shell("pvecm:status").output())
                    .contains(cluster.network().address(2, 1));
            assertThat(first.shell("status:log").output())
                    .contains("config:confirm: done", "pvecm:config apply", "version 2 was confirmed");
        }
    }

    @Test
    void aRestartRevertsAndAMinorityCatchesUp() throws Exception {
        try (var cluster = start()) {
            var first = cluster.node(1);
            var third = cluster.node(3);
            apply(first, moved(cluster), "30s");
            third.kill();
            third.start();
            awaitStatus(List.of(first, cluster.node(2)), "was reverted");
            cluster.whole();

            var file = initial(cluster).withVersion(2).withToken(1500).write(folder.resolve("next"));
            apply(first, file, "5m");
            third.kill();
            third.start();
            awaitStatus(List.of(first, cluster.node(2)), "n3 has restarted");
            cluster.whole();

            apply(first, file, "5m");
            assertThat(cluster.node(2).ask("pvecm", "config", "revert").output())
                    .contains("version 2 is reverted");
            awaitStatus(cluster.nodes(), "requested on n2");

            apply(first, file, "30s");
            cluster.network().cut(3, 1);
            cluster.network().cut(3, 2);
            awaitStatus(List.of(first), "no contact with n3");
            assertThat(first.ask("pvecm", "config", "confirm").output()).contains("not confirmed: no contact with n3");
            assertThat(first.ask("pvecm", "config", "confirm", "--force").output())
                    .contains("version 2 is confirmed");
            awaitStatus(List.of(third), "was reverted");
            cluster.network().heal();
            awaitFiles(cluster, file);
        }
    }
}
