package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes whose links and key change by a file in the tree, while somebody writes and the ring stays. */
@Tag("system")
class LiveConfigurationTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final int SWAPS = Boolean.getBoolean("quorate.long") ? 21 : 3;

    @TempDir
    Path folder;

    @BeforeAll
    static void assume() throws Exception {
        Requires.mount();
    }

    /** Links by number, of all nodes. */
    private static String configuration(int version, String cipher, Integer... links) {
        return """
                totem {
                  version: 2
                  cluster_name: live
                  config_version: %d
                  crypto_cipher: %s
                  crypto_hash: sha256
                }
                nodelist {
                %s}
                quorum {
                  provider: corosync_votequorum
                }
                """.formatted(
                version, cipher, NODES.stream().map(node -> node(node, links)).collect(Collectors.joining()));
    }

    private static String node(int node, Integer... links) {
        return "  node {\n    name: n%d\n    nodeid: %d\n%s  }\n"
                .formatted(
                        node,
                        node,
                        Arrays.stream(links)
                                .map(link -> "    ring%d_addr: 127.91.%d.%d\n".formatted(link, 70 + link, node))
                                .collect(Collectors.joining()));
    }

    private static byte[] key(int fill) {
        var key = new byte[256];
        Arrays.fill(key, (byte) fill);
        return key;
    }

    /** As an editor does it. */
    private static void publish(TestCluster cluster, int node, String text) throws IOException {
        var fresh = cluster.file(node, "corosync.conf.new");
        Files.writeString(fresh, text);
        Files.move(fresh, cluster.file(node, "corosync.conf"), StandardCopyOption.REPLACE_EXISTING);
    }

    private static void awaitInUse(TestCluster cluster, int version) {
        for (int node : NODES) {
            Await.until(
                    "n" + node + " uses version " + version,
                    () -> cluster.log(node).contains("ring: configuration version " + version + " is active"));
        }
    }

    private static String ring(TestCluster cluster, int node) throws IOException, InterruptedException {
        return ring(cluster, node, "Ring ID|gather_entered|rx_msg_dropped_unauthenticated");
    }

    private static String ring(TestCluster cluster, int node, String labels) throws IOException, InterruptedException {
        var status = cluster.shell(node, "ring:status").output();
        return Pattern.compile("(?m)^(" + labels + "):.*$")
                .matcher(status)
                .results()
                .map(line -> line.group().replaceAll(" +", " "))
                .collect(Collectors.joining("\n"));
    }

    private static List<String> links(TestCluster cluster, int node) throws IOException, InterruptedException {
        return cluster.shell(node, "ring:links")
                .output()
                .lines()
                .skip(1)
                .map(line -> line.split(" +")[0] + " " + (line.contains("disconnected") ? "down" : "up"))
                .sorted()
                .toList();
    }

    /** The steps share one cluster, and each continues with the configuration of the previous one. */
    @Test
    void theConfigurationChangesWhileTheClusterRuns() throws Exception {
        try (var cluster = TestCluster.start(folder, configuration(1, "aes256", 0), key(1))) {
            linksAndKeyChangeUnderLoadAndABadFileChangesNothing(cluster);
            returnToLinkZero(cluster);
            theClusterGoesToAnotherNetworkAsAWholeOrNodeByNodeWithARestart(cluster);
            aKeyThatIsSetAtOneNodeIsUsedByAllAndTheLogHasWhoChangedTheVotes(cluster);
            theTransportChangesUnderLoadAndTheRingStays(cluster);
        }
    }

    private static void returnToLinkZero(TestCluster cluster) throws Exception {
        publish(cluster, 1, configuration(7, "aes256", 0, 1));
        awaitInUse(cluster, 7);
        for (int node : NODES) {
            Await.until(
                    "both links of n" + node + " are up",
                    () -> links(cluster, node).equals(List.of("0 up", "0 up", "0 up", "1 up", "1 up", "1 up")));
        }
        publish(cluster, 1, configuration(8, "aes256", 0));
        awaitInUse(cluster, 8);
    }

    private void aKeyThatIsSetAtOneNodeIsUsedByAllAndTheLogHasWhoChangedTheVotes(TestCluster cluster) throws Exception {
        assertThat(cluster.shell(2, "corosync-cmapctl -s totem.token u32 4000").exitCode())
                .isZero();
        awaitInUse(cluster, 11);
        for (int node : NODES) {
            assertThat(cluster.shell(node, "corosync-cmapctl -q -g totem.token").output())
                    .isEqualTo("4000\n");
        }
        assertThat(cluster.shell(1, "corosync-cmapctl -s totem.link_mode str both")
                        .output())
                .contains("CS_ERR_INVALID_PARAM", "link_mode");
        assertThat(cluster.shell(3, "pvecm:expected 3").exitCode()).isZero();
        Await.until(
                "n1 has it in its log",
                () -> cluster.shell(1, "status:log").output().contains("pvecm:expected 3: done"));
    }

    private void linksAndKeyChangeUnderLoadAndABadFileChangesNothing(TestCluster cluster) throws Exception {
        var before = ring(cluster, 1);
        assertThat(before).contains("Ring ID", "rx_msg_dropped_unauthenticated: 0");
        var over = new AtomicBoolean();
        var written = new AtomicInteger();
        var load = CompletableFuture.runAsync(() -> write(cluster, written, over));

        publish(cluster, 1, configuration(2, "aes256", 0, 1));
        awaitInUse(cluster, 2);
        Await.until(
                "both links are up",
                () -> links(cluster, 2).equals(List.of("0 up", "0 up", "0 up", "1 up", "1 up", "1 up")));
        for (int node : NODES) {
            assertThat(Files.readString(cluster.configuration(node))).isEqualTo(configuration(2, "aes256", 0, 1));
        }

        publish(cluster, 2, configuration(3, "aes256", 1));
        awaitInUse(cluster, 3);
        assertThat(links(cluster, 1)).containsOnly("1 up").hasSize(3);

        cluster.giveKey(key(2));
        publish(cluster, 3, configuration(4, "aes256", 1));
        awaitInUse(cluster, 4);

        publish(cluster, 1, configuration(5, "aes512", 1));
        var refusal = "corosync.conf in the cluster file system:5: totem.crypto_cipher: found \"aes512\"";
        for (int node : NODES) {
            Await.until("n" + node + " says why", () -> cluster.log(node).contains(refusal));
            assertThat(Files.readString(cluster.configuration(node))).isEqualTo(configuration(4, "aes256", 1));
        }
        assertThat(cluster.shell(2, "config:status").output()).contains("version 4 is in use", "not used: " + refusal);
        var moved = configuration(6, "aes256", 1).replace("127.91.71.3", "127.91.72.3");
        assertThat(plan(cluster, moved)).contains("at the next start  move node n3 (3) on link 1");

        over.set(true);
        load.join();
        assertThat(written.get()).isPositive();
        assertThat(ring(cluster, 1)).isEqualTo(before);
        assertThat(ring(cluster, 2)).contains("rx_msg_dropped_unauthenticated: 0");
        cluster.awaitContent(3, "load", "load " + written.get());
    }

    /** The manual's separate cluster network, which has it that all nodes are restarted; that is needed only if some stay where they are. */
    private void theClusterGoesToAnotherNetworkAsAWholeOrNodeByNodeWithARestart(TestCluster cluster) throws Exception {
        var before = ring(cluster, 1);
        var separate = configuration(9, "aes256", 0).replace("127.91.70.", "127.91.80.");
        publish(cluster, 1, separate);
        awaitInUse(cluster, 9);
        assertThat(ring(cluster, 1)).isEqualTo(before);
        assertThat(cluster.shell(2, "ring:links").output()).contains("127.91.80.1", "127.91.80.3");

        var partly = separate.replace("config_version: 9", "config_version: 10").replace("127.91.80.3", "127.91.81.3");
        publish(cluster, 3, partly);
        for (int node : NODES) {
            Await.until(
                    "n" + node + " waits for a restart",
                    () -> cluster.log(node).contains("others would have no link during the change; restart all nodes"));
            assertThat(Files.readString(cluster.configuration(node))).isEqualTo(partly);
        }
        assertThat(cluster.shell(2, "config:status").output())
                .contains(
                        "not used: move node n3 (3) on link 0: 127.91.80.3,5405 -> 127.91.81.3,5405, before the next start");
        assertThat(ring(cluster, 1)).isEqualTo(before);

        Files.writeString(cluster.file(1, "kept"), "kept");
        for (int node : NODES) {
            cluster.kill(node);
            cluster.restart(node);
        }
        for (int node : NODES) {
            cluster.awaitVotes(node, NODES.size());
            cluster.awaitContent(node, "kept", "kept");
        }
        assertThat(cluster.shell(2, "ring:links").output()).contains("127.91.80.1", "127.91.81.3");
        Files.writeString(cluster.file(3, "kept"), "changed");
        cluster.awaitContent(1, "kept", "changed");
    }

    /** Cluster-wide by a file in the tree, and node by node from the shell. */
    private void theTransportChangesUnderLoadAndTheRingStays(TestCluster cluster) throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var over = new AtomicBoolean();
            try {
                swapsUnderLoad(cluster, threads, over);
            } finally {
                over.set(true);
            }
        }
    }

    private static void swapsUnderLoad(TestCluster cluster, Executor threads, AtomicBoolean over) throws Exception {
        var before = ring(cluster, 1, "Ring ID|gather_entered");
        var written = new AtomicInteger();
        var load = CompletableFuture.runAsync(() -> write(cluster, written, over), threads);
        int version = 11;
        for (int swap = 0; swap < SWAPS; swap++) {
            var transport = List.of("udpu", "udp", "knet").get(swap % 3);
            version++;
            publish(cluster, 1 + swap % 3, over(transport, version));
            awaitInUse(cluster, version);
            for (int node : NODES) {
                assertThat(inUse(cluster, node)).isEqualTo(transport);
            }
        }
        var swaps = NODES.stream()
                .map(node -> CompletableFuture.supplyAsync(() -> swap(cluster, node, "udpu"), threads))
                .toList();
        assertThat(swaps).allSatisfy(swap -> assertThat(swap.join()).contains("udpu is in use"));
        assertThat(inUse(cluster, 1)).isEqualTo("udpu");
        assertThat(cluster.shell(1, "transport:swap radio").output()).contains("transport radio is not installed");
        over.set(true);
        load.join();
        assertThat(written.get()).isPositive();
        assertThat(ring(cluster, 1, "Ring ID|gather_entered")).isEqualTo(before);
        cluster.awaitContent(3, "load", "load " + written.get());
    }

    private static String swap(TestCluster cluster, int node, String transport) {
        try {
            return cluster.shell(node, "transport:swap " + transport).output();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("node " + node + " cannot be asked", e);
        }
    }

    /** Returns the configuration with another transport, and with the addresses that the move to another network has left. */
    private static String over(String transport, int version) {
        return configuration(version, "aes256", 0)
                .replace("127.91.70.3", "127.91.81.3")
                .replace("127.91.70.", "127.91.80.")
                .replace("  version: 2\n", "  version: 2\n  transport: " + transport + "\n");
    }

    private static String inUse(TestCluster cluster, int node) throws IOException, InterruptedException {
        return cluster.shell(node, "transport:list")
                .output()
                .lines()
                .filter(line -> line.contains("in use"))
                .map(line -> line.split(" +")[0])
                .collect(Collectors.joining(" "));
    }

    private String plan(TestCluster cluster, String text) throws IOException, InterruptedException {
        var file = Files.writeString(folder.resolve("next.conf"), text);
        return cluster.pvecm(1, "config", "plan", file.toString()).output();
    }

    /** Each write is a message that has come back. */
    private static void write(TestCluster cluster, AtomicInteger written, AtomicBoolean over) {
        try {
            while (!over.get()) {
                Files.writeString(cluster.file(2, "load"), "load " + (written.get() + 1));
                written.incrementAndGet();
            }
        } catch (IOException e) {
            throw new AssertionError("a write failed after " + written.get(), e);
        }
    }
}
