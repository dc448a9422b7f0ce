package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** An operator and the power of the nodes, which are files that an agent of Debian's switches. */
@TestMethodOrder(OrderAnnotation.class)
@Tag("system")
@Tag("safety")
class FencingTest {
    @TempDir
    static Path folder;

    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        boolean installed = Files.exists(Path.of("/usr/sbin/fence_dummy"));
        if (!installed) {
            System.err.println("SKIPPED: fencing needs the package fence-agents");
        }
        assumeTrue(installed, "the package fence-agents is not installed");
        cluster = TestCluster.start(folder.resolve("cluster"));
        Files.createDirectories(cluster.file(1, "ha"));
        Files.writeString(power(2), "on");
        Files.writeString(power(3), "on");
        configure("""
                device  pdu fence_dummy
                connect pdu node=n2 status-file=%s
                connect pdu node=n3 status-file=%s
                """.formatted(power(2), power(3)));
    }

    @AfterAll
    static void stop() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static Path power(int node) {
        return folder.resolve("power" + node);
    }

    private static void configure(String text) throws IOException {
        Files.writeString(cluster.file(1, "ha/fence.cfg"), text);
    }

    private static String refused(String command) throws Exception {
        var result = cluster.shell(1, command);
        assertThat(result.exitCode()).as(result.toString()).isNotZero();
        return result.output();
    }

    @Test
    @Order(1)
    void whatWorksIsLeftAlone() throws Exception {
        assertThat(cluster.shell(1, "fence:check").output()).containsPattern("n2 +1 +pdu +fence_dummy +\\S+ \\S+ +on");
        assertThat(refused("fence:off n2")).contains("n2 is an active member of this cluster");
        assertThat(refused("fence:ack n2")).contains("n2 is an active member of this cluster");
        assertThat(refused("fence:off -f n1")).contains("a node cannot fence itself");
        assertThat(refused("fence:off n7")).contains("unknown node n7; known nodes: n1, n2, n3");
        assertThat(power(2)).hasContent("on");
    }

    /** The watchdog is a regular file, which grows with each feed. */
    @Test
    @Order(2)
    void aConnectedNodeFeedsItsWatchdogWhileTheSbdDiskIsAway() throws Exception {
        var disk = Files.write(folder.resolve("sbd"), new byte[4 << 20]);
        var watchdog = Files.createFile(folder.resolve("watchdog"));
        cluster.shell(1, "sbd:create --watchdog 3 " + disk);
        var settings = List.of(
                "sysrq " + Files.createFile(folder.resolve("sysrq")),
                "watchdog " + watchdog,
                "watchdog.seconds 3",
                "outage.seconds 500",
                "device " + disk);
        cluster.shell(3, "settings:set org.quorate.sbd " + String.join("; settings:set org.quorate.sbd ", settings));
        awaitSbd("\\barmed");

        var devices = Files.readString(cluster.file(1, "ha/fence.cfg"));
        configure(devices + "device disk fence_sbd_native device=" + disk + "\n");
        var content = Files.readAllBytes(disk);
        Files.write(disk, new byte[0]);
        awaitSbd("failing");
        long feeds = Files.size(watchdog);
        Await.until("the watchdog is still fed", () -> Files.size(watchdog) > feeds + 2);
        Files.write(disk, content);
        configure(devices);
        awaitSbd("\\barmed");
    }

    private static void awaitSbd(String pattern) {
        Await.match(pattern, () -> cluster.shell(3, "sbd:status").output());
    }

    @Test
    @Order(3)
    void aDeadNodeIsSwitchedOffAndAllKnow() throws Exception {
        cluster.kill(3);
        cluster.awaitMembers(1, 2);
        assertThat(cluster.shell(1, "fence:off n3").output()).containsPattern("n3 +off +power +pdu");
        assertThat(power(3)).hasContent("off");
        Await.until(
                "n2 knows", () -> cluster.shell(2, "fence:history").output().contains("n3    off     power     pdu"));
        assertThat(cluster.shell(1, "fence:on n3").output()).containsPattern("n3 +on +power +pdu");
        assertThat(power(3)).hasContent("on");
    }

    /** The command would time out if it waited for the 500 s of n3. */
    @Test
    @Order(4)
    void sbdDoesNotAwaitTheOutageTimeOfANodeWithoutAMajority() throws Exception {
        configure("device disk fence_sbd_native device=%s\nconnect disk node=n3 plug=n3\n"
                .formatted(folder.resolve("sbd")));
        assertThat(cluster.shell(1, "fence:off n3").output()).containsPattern("n3 +off +power +disk");
    }

    @Test
    @Order(5)
    void nothingOfABadFileIsUsed() throws Exception {
        configure("device pdu fence_dummy\nconnect pdu node=n3\ndevise ipmi fence_ipmilan\n");
        assertThat(refused("fence:off n3")).contains("ha/fence.cfg: line 3: 'devise' must be 'device' or 'connect'");
        Await.until("it is told", () -> cluster.log(2).contains("ha/fence.cfg: line 3: 'devise'"));
        configure("device pdu fence_dummy password=x\nconnect pdu node=n3\n");
        assertThat(refused("fence:off n3")).contains("its agent has no parameter 'password'");
        assertThat(refused("fence:off n2")).contains("n2 is an active member");
    }

    @Test
    @Order(6)
    void whoIsNotQuorateFencesNobody() throws Exception {
        cluster.kill(2);
        cluster.awaitMembers(1, 1);
        assertThat(refused("fence:off n2")).contains("this partition is not quorate");
        assertThat(power(2)).hasContent("on");
    }
}
