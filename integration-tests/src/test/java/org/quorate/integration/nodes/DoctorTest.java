package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.health.FaultyCheck;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.node.lifecycle.NodeLifecycle;

/** {@code quorate doctor} on real nodes. */
@Tag("system")
class DoctorTest {
    @TempDir
    Path directory;

    private Program.Result doctor(int node, String... flags) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(
                List.of("doctor", "--home", directory.resolve("n" + node).toString()));
        arguments.addAll(List.of(flags));
        return Program.ofDistribution().run(arguments.toArray(String[]::new));
    }

    private void await(int node, String pattern) {
        Await.match("(?s)" + pattern, () -> doctor(node).output());
    }

    private void featuresStartWhenAnotherNodeConfiguresThem(TestCluster cluster) throws Exception {
        var second = new NodeFootprint(cluster.home(2));
        assertThat(second.featureThreads()).isEmpty();
        cluster.shell(3, "bundle:stop org.quorate.ha");
        Files.writeString(
                Files.createDirectories(cluster.file(1, "ha")).resolve("resources.cfg"), "ocf: a\n\tstate ignored\n");
        Await.until("HA runs on n2", () -> Files.exists(cluster.file(1, "nodes/n2/lrm_status")));
        assertThat(second.featureThreads()).contains("quorate-ha", "quorate-fence");
        await(1, "features on n3: HA manages 1 resource, but the feature ha is not running.*quorate feature enable ha");

        cluster.shell(3, "bundle:start org.quorate.ha");
        Await.until("HA runs on n3", () -> Files.exists(cluster.file(1, "nodes/n3/lrm_status")));
        cluster.shell(1, "ha:remove ocf:a");

        cluster.shell(3, "status:put quorate-starting 1");
        await(1, "nodes on n3: the node is still starting");
        cluster.shell(3, "status:put quorate-starting 0");
    }

    @Test
    void neitherHealthChecksNorTheApiStartAnUnconfiguredFeature() throws Exception {
        var configuration = LoneNode.configuration("udpu", "127.0.57.1", "127.0.57.2");
        try (var node =
                LoneNode.start(directory, configuration, "--rest=127.0.57.1:18006", "--metrics=127.0.57.1:19664")) {
            Await.match(
                    "\\A(?!.*(still starting|not run yet)).*no quorum",
                    () -> node.program()
                            .run("doctor", "--home", node.home().toString())
                            .output());
            var lifecycle =
                    "${.context} getService (${.context} getServiceReference " + NodeLifecycle.class.getName() + ")";
            Await.match(
                    "true",
                    () -> node.shell("(" + lifecycle + ") hasReached RUNNING").output());
            try (var metrics =
                    URI.create("http://127.0.57.1:19664/metrics").toURL().openStream()) {
                assertThat(new String(metrics.readAllBytes(), UTF_8))
                        .contains("quorate_ha_master 0", "quorate_watchdog_armed 0", "quorate_fence_config_valid 1");
            }
            var footprint = new NodeFootprint(node.home());
            assertThat(footprint.featureThreads()).isEmpty();
            assertThat(footprint.featureClasses())
                    .contains("ha.service.Rings")
                    .doesNotContain(
                            "ha.service.ResourceManager",
                            "fence.service.FenceService",
                            "guest.service.LocalGuests",
                            "firewall.service.FirewallService")
                    .hasSizeLessThan(20);

            assertThat(node.shell("fence:agents").output()).contains("fence_ipmilan");
            assertThat(footprint.featureThreads()).contains("quorate-fence").doesNotContain("quorate-ha");
        }
    }

    @Test
    void findingsOfAllNodesAppearAndDisappear() throws Exception {
        try (var cluster = TestCluster.start(directory)) {
            await(1, "No problems found");
            assertThat(doctor(1).exitCode()).isZero();
            featuresStartWhenAnotherNodeConfiguresThem(cluster);

            TestPlugin.of("com.example.health", "1.0.0", FaultyCheck.class)
                    .write(Files.createDirectories(cluster.home(2).resolve("deploy"))
                            .resolve("health.jar"));
            await(1, "WARNING +example on n2: the backup is old\\s+Remedy: run the backup");
            var json = doctor(1, "--json");
            assertThat(json.exitCode()).isEqualTo(3);
            assertThat(json.output()).containsPattern("\"status\": *\"warning\"");

            // The nodes share one clock, so n2 is made to publish another time. It soon replaces that with its own.
            Await.match("CRITICAL +clocks on n[13][^\\n]*behind that of n2", () -> {
                cluster.shell(2, "status:put quorate-clock " + (System.currentTimeMillis() + 3_600_000));
                return doctor(1).output();
            });

            Files.createFile(cluster.home(2).resolve("break"));
            Files.writeString(Files.createDirectories(cluster.file(1, "ha")).resolve("fence.cfg"), "nonsense\n");
            cluster.shell(3, "bundle:stop org.quorate.clusterfs.fuse");
            await(
                    1,
                    "CRITICAL +fencing: .*CRITICAL +mount on n3: .*example on n2 \\(stale\\): .*plugins on n2: [^\n]*NoClassDefFoundError");
            assertThat(doctor(2).output()).containsOnlyOnce("fencing: ");

            Files.delete(cluster.file(1, "ha/fence.cfg"));
            cluster.shell(3, "bundle:stop org.quorate.health");
            await(1, "WARNING +nodes on n3: the node is a member, but does not report");

            cluster.end(2);
            cluster.end(3);
            await(1, "CRITICAL +quorum on n1: no quorum.*nodes on n2, n3: the node is offline");
            assertThat(doctor(1).output()).doesNotContain("fencing: ", "example");
            var stopped = doctor(3);
            assertThat(stopped.exitCode()).isEqualTo(4);
            assertThat(stopped.output()).contains("is not running");
        }
    }
}
