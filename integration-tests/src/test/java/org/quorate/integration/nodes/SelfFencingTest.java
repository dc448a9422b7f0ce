package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Without fence devices. The watchdogs are files, which keep what they were fed with, and reset nothing. */
@TestMethodOrder(OrderAnnotation.class)
@Tag("system")
@Tag("safety")
class SelfFencingTest {
    private static final byte FAREWELL = 'V';

    /** Well below the HA timeouts of this test. */
    private static final int TOKEN_MILLIS = 1000;

    @TempDir
    static Path folder;

    private static FileServices services;
    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        services = new FileServices(folder);
        for (int node = 1; node <= 3; node++) {
            Files.createFile(watchdog(node));
            services.install(
                    node,
                    folder.resolve("cluster/n" + node),
                    "\"timeout.seconds\": 5, \"lease.seconds\": 5, \"watchdog\": \"%s\", \"watchdog.seconds\": 2"
                            .formatted(watchdog(node)));
        }
        cluster = TestCluster.start(folder.resolve("cluster"), TOKEN_MILLIS);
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

    private static Path watchdog(int node) {
        return folder.resolve("watchdog" + node);
    }

    private static byte last(int node) throws IOException {
        var fed = Files.readAllBytes(watchdog(node));
        return fed[fed.length - 1];
    }

    private static void awaitStatus(String pattern) {
        Await.match(pattern, () -> cluster.shell(1, "ha:status").output());
    }

    private static void awaitFood(int node) throws IOException {
        long before = Files.size(watchdog(node));
        Await.until("the watchdog of n" + node + " is fed", () -> Files.size(watchdog(node)) > before);
    }

    @Test
    @Order(1)
    void whatRanOnADeadNodeRunsElsewhereWhenItsWatchdogHasHadItsTime() throws Exception {
        awaitFood(3);
        cluster.kill(3);
        awaitStatus("ocf:c +fence +n3 .*its services stop within 19 s, or its watchdog resets it");
        awaitStatus("ocf:c +started +n[12] ");
        assertThat(cluster.shell(1, "fence:history").output()).containsPattern("n3 +off +watchdog");
        assertThat(last(3)).isNotEqualTo(FAREWELL);
    }

    @Test
    @Order(2)
    void aNodeThatIsCutOffStopsItsServicesAndIsNotReset() throws Exception {
        cluster.kill(2);
        Await.until(
                "n1 has stopped what it had",
                () -> !Files.exists(services.machine(1).resolve("a")));
        awaitFood(1);
        assertThat(cluster.log(1)).contains("this node is isolated and is stopping its services");
        cluster.restart(2);
        cluster.restart(3);
        Await.until(
                "each runs once again",
                () -> Stream.of("a", "b", "c")
                        .allMatch(service -> services.runsOn(service).size() == 1));
    }

    @Test
    @Order(3)
    void aProcessThatEndsInOrderStopsItsWatchdogAndNotItsServices() throws Exception {
        int node = services.runsOn("b").getFirst();
        awaitFood(node);
        cluster.end(node);
        assertThat(last(node)).isEqualTo(FAREWELL);
        assertThat(services.runsOn("b")).containsExactly(node);
        cluster.restart(node);
        cluster.awaitVotes(node, 3);
    }

    /** The others cannot be told that it ends, and may start what runs there. */
    @Test
    @Order(4)
    void whoEndsWithoutQuorumStopsItsServicesFirst() throws Exception {
        int node = services.runsOn("a").getFirst();
        awaitFood(node);
        for (int other = 1; other <= 3; other++) {
            if (other != node) {
                cluster.kill(other);
            }
        }
        cluster.end(node);
        assertThat(services.runsOn("a")).isEmpty();
        assertThat(last(node)).isEqualTo(FAREWELL);
        for (int each = 1; each <= 3; each++) {
            cluster.restart(each);
        }
        Await.until("it runs again", () -> services.runsOn("a").size() == 1);
    }

    /** The watchdog is a file, so killing the process takes the place of the reset. */
    @Test
    @Order(5)
    void theReasonForAResetIsInTheTimelineAfterTheRestart() throws Exception {
        int node = services.runsOn("a").getFirst();
        awaitFood(node);
        var failure = Files.createFile(services.machine(node).resolve("a.stop-fails"));
        for (int other = 1; other <= 3; other++) {
            if (other != node) {
                cluster.kill(other);
            }
        }
        var events = folder.resolve("cluster/n" + node + "/log/events/events-00000001.jsonl");
        Await.until("the reason is written", () -> Files.readString(events).contains("watchdog.reset"));
        cluster.kill(node);
        Files.delete(failure);

        cluster.restart(node);
        Await.match(
                "member.lost on n.*-> quorum.lost on n.*-> watchdog.isolated on n.*-> watchdog.reset on n[^\\n]*could not stop [^\\n]*ocf:a",
                () -> cluster.shell(node, "events:timeline --type watchdog.reset")
                        .output());
        for (int other = 1; other <= 3; other++) {
            if (other != node) {
                cluster.restart(other);
            }
        }
        cluster.awaitVotes(node, 3);
    }

    @Test
    @Order(6)
    void whoHasNoServicesHasNoWatchdog() {
        for (var service : new String[] {"a", "b", "c"}) {
            Await.until(
                    service + " is removed",
                    () -> cluster.shell(1, "ha:remove ocf:" + service).exitCode() == 0);
        }
        for (int node = 1; node <= 3; node++) {
            int index = node;
            Await.until("n" + node + " has stopped its watchdog", () -> last(index) == FAREWELL);
        }
    }

    @Test
    @Order(7)
    void aNodeTakesNoServiceWhileItsWatchdogIsMissing() throws Exception {
        Files.delete(watchdog(1));
        cluster.shell(2, "ha:add ocf:d agent=test:File; ha:add ocf:e agent=test:File; ha:add ocf:f agent=test:File");
        awaitStatus("(?s)n1 takes no services.*(ocf:[def] +started +n[23] .*){3}");
        assertThat(cluster.log(1)).doesNotContainPattern("ocf:[def] runs here");
        Await.match(
                "WARNING +ha: n1 takes no services[^\\n]*watchdog1 is not a device",
                () -> cluster.shell(2, "health:doctor").output());
        assertThat(cluster.shell(2, "ha:relocate ocf:d n1").toString()).contains("the watchdog of n1 is unusable");

        Files.createFile(watchdog(1));
        Await.until(
                "n1 takes services",
                () -> cluster.shell(2, "ha:relocate ocf:d n1").exitCode() == 0);
        awaitStatus("ocf:d +started +n1 ");
        awaitFood(1);
    }
}
