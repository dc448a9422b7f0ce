package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Updates the bundles that a failover needs while the master waits to fence a node. */
@Tag("system")
@Tag("safety")
class HaBundleUpdateTest {
    @TempDir
    static Path folder;

    private static FileServices services;
    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/sbin/fence_dummy")), "the package fence-agents is not installed");
        services = new FileServices(folder);
        for (int node = 1; node <= 3; node++) {
            // A master that forgets the failed node waits for the startup delay, which outlasts the test.
            services.install(
                    node,
                    folder.resolve("cluster/n" + node),
                    "\"fence.delay.seconds\": 10, \"start.delay.seconds\": 3600, \"monitor.seconds\": 1");
        }
        cluster = TestCluster.start(folder.resolve("cluster"));
        Files.createDirectories(cluster.file(1, "ha"));
        var power = Files.writeString(folder.resolve("power"), "on");
        Files.writeString(
                cluster.file(1, "ha/fence.cfg"), "device pdu fence_dummy\nconnect pdu node=n3 status_file=" + power);
        for (var service : new String[] {"a", "b", "c"}) {
            cluster.shell(1, "ha:add ocf:" + service + " agent=test:File");
        }
        FileServices.spread(cluster);
    }

    @AfterAll
    static void stop() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static String updateCommand(String name) throws Exception {
        var list = cluster.shell(1, "lb -s").output();
        var row = Pattern.compile("(\\d+)\\|.*\\|\\s*" + Pattern.quote(name) + " ")
                .matcher(list);
        assertThat(row.find()).as(list).isTrue();
        return "(${.context} bundle " + row.group(1) + ") update; ";
    }

    @Test
    void theShellDescribesAgentsAndRuntimesAndReportsInvalidOptions() throws Exception {
        assertThat(cluster.shell(1, "fence:agents").output()).contains("fence_dummy");
        assertThat(cluster.shell(1, "fence:agent fence_ipmilan").output())
                .containsPattern("ip +yes +no +- +address of the BMC")
                .containsPattern("password +no +yes ");
        assertThat(cluster.shell(1, "ha:types").output()).containsPattern("agent +yes +- +PROVIDER:TYPE");
        assertThat(cluster.shell(1, "ha:add ocf:d state=ignored port=80").exitCode())
                .isZero();
        Await.match(
                "the required option 'agent' is missing",
                () -> cluster.shell(1, "ha:status").output());
        assertThat(cluster.shell(1, "ha:set ocf:d agent=File").exitCode()).isZero();
        Await.match(
                "agent must be PROVIDER:TYPE",
                () -> cluster.shell(1, "ha:status").output());
        assertThat(cluster.shell(1, "ha:remove ocf:d").exitCode()).isZero();
    }

    @Test
    void updatesNeitherDelayAFailoverNorRestartServices() throws Exception {
        var updates = new StringBuilder();
        for (var name : List.of("fence", "ha", "fence.exec", "ha.ocf")) {
            updates.append(updateCommand("org.quorate." + name));
        }
        var running = services.machine(1).resolve("a");
        var started = Files.getLastModifiedTime(running);

        cluster.kill(3);
        Await.match("ocf:c +fence +n3 ", () -> cluster.shell(1, "ha:status").output());
        var result = cluster.shell(1, updates + "fence:history");
        assertThat(result.exitCode()).as(result.toString()).isZero();

        Await.match(
                "ocf:c +started +n[12] ", () -> cluster.shell(1, "ha:status").output());
        assertThat(cluster.shell(1, "fence:history").output()).containsPattern("n3 +reboot +power");
        assertThat(Files.getLastModifiedTime(running)).isEqualTo(started);
    }
}
