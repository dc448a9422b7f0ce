package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.ring.BrokenTransport;
import com.example.ring.RingPlugins;
import com.example.ring.SharedPortTransport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transports and group members from plugins, in one ring that never forms again. */
@Tag("system")
class RingPluginsTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final String PLUGIN = "com.example.ring";

    @TempDir
    Path directory;

    @Test
    void faultyPluginsChangeNothingAndAHealthyTransportTakesOver() throws Exception {
        try (var cluster = TestCluster.start(directory)) {
            var ring = cluster.status(1, "Ring ID");
            survivesABrokenTransport(cluster);
            TestPlugin.of(PLUGIN, "1.0.0", RingPlugins.class)
                    .write(cluster.home(1).resolve("deploy/ring.jar"));
            for (int node : NODES) {
                deployExample(cluster.home(node));
                TestPlugin.of("com.example.shared", "1.0.0", SharedPortTransport.class)
                        .write(cluster.home(node).resolve("deploy/shared.jar"));
            }
            refusesATransportWhosePortIsInUse(cluster);
            releasesTheGroupOfAStoppedBundle(cluster);
            swaps(cluster, "udpu", "sharedport", "com.example.shared");
            swaps(cluster, "sharedport", "example", "org.quorate.example.transport");
            Files.writeString(cluster.file(1, "carried"), "by the plugin");
            cluster.awaitContent(3, "carried", "by the plugin");
            assertThat(cluster.status(1, "Ring ID")).isEqualTo(ring);
        }
    }

    /** The transport has a bundle of its own, because the node rolls back a bundle that has a fault when it starts. */
    private static void survivesABrokenTransport(TestCluster cluster) throws Exception {
        TestPlugin.of("com.example.broken", "1.0.0", BrokenTransport.class)
                .write(cluster.home(1).resolve("deploy/broken.jar"));
        Await.until(
                "the fault is logged", () -> cluster.log(1).contains("com.example.broken 1.0.0: Transport.open threw"));
    }

    private static void deployExample(Path home) throws Exception {
        try (var jars =
                Files.newDirectoryStream(Path.of("examples/transport/target"), "org.quorate.example.transport-*.jar")) {
            var copy = Files.copy(jars.iterator().next(), home.resolve("example.part"));
            Files.move(copy, home.resolve("deploy/example.jar"), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static void awaitTransport(TestCluster cluster, int node, String name) {
        Await.until(
                name + " is installed",
                () -> cluster.shell(node, "transport:list").output().contains(name));
    }

    private static void refusesATransportWhosePortIsInUse(TestCluster cluster) throws Exception {
        awaitTransport(cluster, 1, "sameport");
        var before = Files.readString(cluster.configuration(1));
        var swap = cluster.shell(1, "transport:swap sameport");
        assertThat(swap.exitCode()).isNotZero();
        assertThat(swap.output()).contains("already in use", "nothing was changed");
        assertThat(cluster.configuration(1)).hasContent(before);
    }

    private static void releasesTheGroupOfAStoppedBundle(TestCluster cluster) throws Exception {
        awaitJoins(cluster, 1);
        assertThat(cluster.shell(1, "bundle:stop " + PLUGIN + "; bundle:start " + PLUGIN)
                        .exitCode())
                .isZero();
        awaitJoins(cluster, 2);
    }

    private static void awaitJoins(TestCluster cluster, int count) {
        Await.until(
                count + " joins",
                () -> cluster.log(1)
                                .lines()
                                .filter(line -> line.contains("joined the unclosed group"))
                                .count()
                        == count);
    }

    private static void swaps(TestCluster cluster, String from, String to, String bundle) throws Exception {
        NODES.forEach(node -> awaitTransport(cluster, node, bundle));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var swaps = NODES.stream()
                    .map(node -> threads.submit(() -> cluster.shell(node, "transport:swap " + to)))
                    .toList();
            for (var swap : swaps) {
                assertThat(swap.get().exitCode()).as(swap.get().output()).isZero();
            }
        }
        for (int node : NODES) {
            Await.until(from + " is closed", () -> cluster.log(node).contains("transport " + from + ": closed"));
        }
        assertThat(cluster.shell(1, "transport:swap " + to).output()).contains(to + " is in use");
    }
}
