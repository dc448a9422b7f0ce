package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fence delay is longer than the test, so only a power loss can lead to a recovery. */
@Tag("system")
@Tag("safety")
class EarlyDetectionTest {
    @TempDir
    Path folder;

    @Test
    void aPausedNodeRejoinsAndANodeWithoutPowerIsRecoveredBeforeTheDelay() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/sbin/fence_dummy")), "the package fence-agents is not installed");
        var services = new FileServices(folder);
        for (int node = 1; node <= 3; node++) {
            services.install(node, folder.resolve("cluster/n" + node), "\"fence.delay.seconds\": 3600");
        }
        var power = Files.writeString(folder.resolve("power3"), "on");
        try (var cluster = TestCluster.startWithDefaultTimers(folder.resolve("cluster"))) {
            Files.createDirectories(cluster.file(1, "ha"));
            Files.writeString(
                    cluster.file(1, "ha/fence.cfg"),
                    "device pdu fence_dummy\nconnect pdu node=n3 status_file=" + power + "\n");
            cluster.shell(1, "ha:add ocf:c agent=test:File");
            Await.match("ocf:c +started ", () -> cluster.shell(1, "ha:status").output());
            cluster.shell(1, "ha:relocate ocf:c n3");
            Await.match(
                    "ocf:c +started +n3 ", () -> cluster.shell(1, "ha:status").output());
            var started = Files.getLastModifiedTime(services.machine(3).resolve("c"));

            // The stalls of a node's start lengthen its timeout for a while.
            for (int node : new int[] {1, 2}) {
                Await.match(
                        "heartbeat_timeout_ms: +1\\d{3}\n",
                        () -> cluster.shell(node, "ring:status").output());
            }
            cluster.signal(3, "STOP");
            try {
                Await.match("no heartbeats; declared failed: \\[3]", () -> cluster.log(1));
                Files.writeString(cluster.file(1, "during-the-pause"), "text");
            } finally {
                cluster.signal(3, "CONT");
            }
            Await.match("text", () -> Files.readString(cluster.file(3, "during-the-pause")));
            Await.match("this node has stalled for \\d+ ms", () -> cluster.log(3));
            Await.match(
                    "ocf:c +started +n3 ", () -> cluster.shell(3, "ha:status").output());
            assertThat(Files.getLastModifiedTime(services.machine(3).resolve("c")))
                    .isEqualTo(started);
            assertThat(cluster.shell(1, "fence:history").output()).doesNotContain("n3");

            cluster.kill(3);
            Files.writeString(power, "off");
            Await.match(
                    "ocf:c +started +n[12] ",
                    () -> cluster.shell(1, "ha:status").output());
            assertThat(cluster.shell(1, "fence:history").output()).containsPattern("n3 +off +power");
            assertThat(power).hasContent("off");
        }
    }
}
