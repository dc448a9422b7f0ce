package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.ring.BrokenUpdate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bundles that are stopped, started and added while three nodes run. */
@Tag("system")
class PluginExchangeTest {
    private static final String TRANSPORT = "org.quorate.transport.udpu";
    private static final String EXAMPLE = "org.quorate.example.transport";
    private static final String TREE = "org.quorate.clusterfs";
    private static final String MOUNT = "org.quorate.clusterfs.fuse";

    /** Long, so that nothing but the exchange can break the ring, also where an exchange takes its time. */
    private static final int TOKEN_MILLIS = 10_000;

    private static final String TAKEN_OVER = "switched to the transport of another bundle";

    private static final String KNET = """
            totem {
              version: 2
              cluster_name: updated
              transport: knet
              token: 10000
              crypto_cipher: aes256
              crypto_hash: sha256
            }
            nodelist {
              node {
                name: n1
                nodeid: 1
                ring0_addr: 127.91.82.1
              }
              node {
                name: n2
                nodeid: 2
                ring0_addr: 127.91.82.2
              }
              node {
                name: n3
                nodeid: 3
                ring0_addr: 127.91.82.3
              }
            }
            quorum {
              provider: corosync_votequorum
            }
            """;

    @TempDir
    Path folder;

    @Test
    void bundlesAreStoppedStartedAndReplacedAndTheRingStays() throws Exception {
        try (var cluster = TestCluster.start(folder, TOKEN_MILLIS)) {
            theFileSystemIsStoppedAndStartedAndTheRingStays(cluster);
            theTransportIsStoppedAndStartedAndTheRingDoesNotNotice(cluster);
            aSecondTransportTakesOverWhenTheFirstIsStopped(cluster);
        }
    }

    private void theTransportIsStoppedAndStartedAndTheRingDoesNotNotice(TestCluster cluster) throws Exception {
        var ring = cluster.status(1, "Ring ID");
        var script = "bundle:stop " + TRANSPORT + "; bundle:start " + TRANSPORT;
        assertThat(cluster.shell(2, script).exitCode()).isZero();
        Files.writeString(cluster.file(2, "after"), "the exchange");
        cluster.awaitContent(1, "after", "the exchange");
        cluster.awaitContent(3, "after", "the exchange");
        assertThat(cluster.status(1, "Ring ID")).isEqualTo(ring);
        assertThat(cluster.status(2, "Ring ID")).isEqualTo(ring);
    }

    private void aSecondTransportTakesOverWhenTheFirstIsStopped(TestCluster cluster) throws Exception {
        try (var jars =
                Files.newDirectoryStream(Path.of("examples/transport/target"), "org.quorate.example.transport-*.jar")) {
            var jar = jars.iterator().next();
            Files.copy(jar, cluster.home(2).resolve("deploy").resolve(jar.getFileName()));
            Await.until(
                    "the plugin is active",
                    () -> cluster.shell(2, "bundle:list")
                            .output()
                            .lines()
                            .anyMatch(line -> line.contains("org.quorate.example.transport")
                                    && line.toLowerCase(Locale.ROOT).contains("active")));
            var ring = cluster.status(1, "Ring ID");
            assertThat(cluster.shell(2, "bundle:stop " + TRANSPORT).exitCode()).isZero();
            Files.writeString(cluster.file(2, "carried"), "by the plugin");
            cluster.awaitContent(3, "carried", "by the plugin");
            assertThat(cluster.status(3, "Ring ID")).isEqualTo(ring);
            assertThat(cluster.status(3, "Nodes")).isEqualTo("3");

            Files.delete(cluster.home(2).resolve("deploy").resolve(jar.getFileName()));
            assertThat(cluster.shell(2, "bundle:start " + TRANSPORT).exitCode()).isZero();
            Await.until(
                    "the plugin is gone",
                    () -> !cluster.shell(2, "bundle:list").output().contains("org.quorate.example.transport"));
            cluster.awaitMembers(1, 3);

            rollsBackABrokenUpdate(cluster, TRANSPORT);
            swapsToTheExample(cluster, jar);
            rollsBackABrokenUpdate(cluster, EXAMPLE);
            reloadsTheExample(cluster);
            assertThat(cluster.status(2, "Ring ID")).isEqualTo(ring);

            restartsAndJoins(cluster, 2);
            var rollout = cluster.shell(3, "plugin:install " + jar.toAbsolutePath());
            assertThat(rollout.exitCode()).as(rollout.output()).isZero();
            Files.delete(cluster.home(3).resolve("deploy/example.jar"));
            restartsAndJoins(cluster, 3);
        }
    }

    private static void swapsToTheExample(TestCluster cluster, Path jar) throws Exception {
        var nodes = List.of(1, 2, 3);
        for (int node : nodes) {
            Files.copy(jar, cluster.home(node).resolve("deploy/example.jar"));
        }
        for (int node : nodes) {
            Await.until(
                    "n" + node + " has the example",
                    () -> cluster.shell(node, "transport:list").output().contains(EXAMPLE));
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var swaps = nodes.stream()
                    .map(node -> threads.submit(() -> cluster.shell(node, "transport:swap example")))
                    .toList();
            for (var swap : swaps) {
                assertThat(swap.get().exitCode()).as(swap.get().output()).isZero();
            }
        }
        Await.until("udpu is closed", () -> {
            var log = cluster.log(2);
            return log.lastIndexOf("transport udpu: closed") > log.lastIndexOf("transport example: open");
        });
    }

    private void rollsBackABrokenUpdate(TestCluster cluster, String name) throws Exception {
        var jar = TestPlugin.of(name, "99.0.0", BrokenUpdate.class).write(folder.resolve("broken.jar"));
        var before = cluster.log(2).length();
        var update = cluster.shell(2, "bundle:update " + name + " " + jar);
        assertThat(update.exitCode()).as(update.output()).isOne();
        assertThat(update.output()).contains("the previous version was restored");
        assertThat(cluster.log(2).substring(before))
                .contains("com/example/Missing")
                .doesNotContain(": closed");
    }

    /** The example cannot bind its port twice. */
    private static void reloadsTheExample(TestCluster cluster) throws Exception {
        for (var command : List.of("bundle:update ", "felix:update ")) {
            var before = cluster.log(2).length();
            var update = cluster.shell(2, command + EXAMPLE);
            assertThat(update.exitCode()).as(update.output()).isZero();
            assertThat(cluster.log(2).substring(before)).contains("switched to the transport of another bundle");
        }
    }

    private static void restartsAndJoins(TestCluster cluster, int node) throws Exception {
        assertThat(cluster.configuration(node)).content().contains("transport: example");
        cluster.end(node);
        cluster.restart(node);
        cluster.awaitVotes(node, 3);
        Files.writeString(cluster.file(1, "restarted"), "n" + node);
        cluster.awaitContent(node, "restarted", "n" + node);
    }

    /**
     * The nodes are updated one after another, each by a file in its folder, while one of them writes.
     * {@code TransportUpdateTest} is the short case.
     */
    @Test
    void aNewerVersionOfTheTransportTakesOverUnderLoadAndTheRingDoesNotNotice() throws Exception {
        var over = new AtomicBoolean();
        var written = new AtomicInteger();
        try (var cluster = TestCluster.start(folder, KNET, new byte[256]);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var before = List.of(ring(cluster, 1), ring(cluster, 2), ring(cluster, 3));
            var load = CompletableFuture.runAsync(() -> write(cluster.file(1, "load"), written, over), threads);
            try {
                for (int node = 1; node <= 3; node++) {
                    int updated = node;
                    deployNewer(cluster, node);
                    Await.until(
                            "n" + node + " uses the newer one",
                            () -> cluster.log(updated).contains(TAKEN_OVER));
                    assertThat(cluster.shell(node, "transport:list").output())
                            .contains("org.quorate.transport.knet 99.0.0");
                    int so = written.get();
                    Await.until("the load goes on", () -> written.get() > so + 10);
                }
                Files.delete(cluster.home(2).resolve("deploy/newer.jar"));
                Await.until(
                        "the one before is back",
                        () -> !cluster.shell(2, "transport:list").output().contains("99.0.0"));
                int so = written.get();
                Await.until("the load goes on", () -> written.get() > so + 10);
            } finally {
                over.set(true);
            }
            load.join();
            assertThat(List.of(ring(cluster, 1), ring(cluster, 2), ring(cluster, 3)))
                    .isEqualTo(before);
            for (int node = 1; node <= 3; node++) {
                cluster.awaitContent(node, "load", "load " + written.get());
            }
        }
    }

    private static String ring(TestCluster cluster, int node) throws Exception {
        return cluster.shell(node, "ring:status")
                .output()
                .lines()
                .filter(line -> line.startsWith("Ring ID") || line.startsWith("gather_entered"))
                .collect(Collectors.joining("\n"));
    }

    private static void write(Path file, AtomicInteger written, AtomicBoolean over) {
        try {
            while (!over.get()) {
                Files.writeString(file, "load " + (written.get() + 1));
                written.incrementAndGet();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a write failed after " + written.get(), e);
        }
    }

    private void deployNewer(TestCluster cluster, int node) throws IOException {
        var newer = NewerBundle.of("org.quorate.transport.knet", folder.resolve("newer.jar"));
        Files.move(newer, cluster.home(node).resolve("deploy/newer.jar"), StandardCopyOption.ATOMIC_MOVE);
    }

    private void theFileSystemIsStoppedAndStartedAndTheRingStays(TestCluster cluster) throws Exception {
        Files.writeString(cluster.file(1, "kept"), "kept");
        var ring = cluster.status(1, "Ring ID");
        var counts = counts(cluster);
        assertThat(cluster.shell(3, "bundle:stop " + TREE).exitCode()).isZero();
        assertThat(cluster.status(3, "Ring ID")).isEqualTo(ring);
        assertThat(cluster.status(3, "Quorate")).isEqualTo("Yes");
        Files.writeString(cluster.file(1, "meanwhile"), "meanwhile");
        assertThat(cluster.shell(3, "bundle:start " + TREE).exitCode()).isZero();
        cluster.awaitContent(3, "kept", "kept");
        cluster.awaitContent(3, "meanwhile", "meanwhile");
        assertThat(cluster.status(3, "Ring ID")).isEqualTo(ring);
        assertThat(counts(cluster)).as("n3 has voted all the time").isEqualTo(counts);
    }

    /** What n1 has told of the votes. */
    private static List<String> counts(TestCluster cluster) throws Exception {
        return cluster.log(1)
                .lines()
                .filter(line -> line.contains(" quorum: ring "))
                .toList();
    }

    @Test
    void theBundleOfTheMountIsUpdatedAndFilesStayOpen() throws Exception {
        var newer = NewerBundle.of(MOUNT, folder.resolve("newer.jar"));
        try (var node = LocalNode.start(folder, "n1")) {
            var file = node.mount().resolve("open");
            try (var open = Files.newOutputStream(file)) {
                open.write('a');
                assertThat(node.shell("bundle:update " + MOUNT + " " + newer))
                        .contains(NewerBundle.VERSION)
                        .doesNotContain("DEBUG");
                open.write('b');
            }
            assertThat(file).hasContent("ab");

            node.shell("bundle:stop " + MOUNT);
            Await.until(
                    "a mount that nobody takes over is gone",
                    () -> !Files.readString(Path.of("/proc/self/mounts"))
                            .contains(node.mount().toString()));
            assertThat(node.output()).isEmpty();
        }
    }
}
