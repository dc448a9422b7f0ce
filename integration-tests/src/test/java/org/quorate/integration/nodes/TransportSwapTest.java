package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.ring.MuteTransport;
import com.example.ring.SharedPortTransport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code transport swap} changes the whole cluster or nothing, and leaves one corosync.conf. */
@Tag("system")
class TransportSwapTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final String SPLIT = "replicated corosync.conf";

    @TempDir
    Path directory;

    /** The steps share one cluster, and each continues with the configuration of the previous one. */
    @Test
    void theLocalFilesAndTheReplicatedOneStayEqual() throws Exception {
        try (var cluster = TestCluster.start(directory)) {
            var ring = cluster.status(1, "Ring ID");
            oneCommandSwitchesAllNodes(cluster);
            theCommandIsRepeatedOnEveryNode(cluster);
            aNodeWithoutTheTransportIsNamed(cluster);
            aNodeThatIsNotReachedIsNamed(cluster);
            aNodeWithoutTheFileSystemIsNamed(cluster);
            aSplitIsReportedAndRepaired(cluster);
            assertThat(cluster.status(1, "Ring ID")).isEqualTo(ring);
            theOthersRevertIfTheCallingNodeDies(cluster);
            offlineNodesNeedForceAndQuorum(cluster);
        }
    }

    private static void oneCommandSwitchesAllNodes(TestCluster cluster) throws Exception {
        assertThat(succeeds(cluster, 2, "transport:swap knet")).isEqualTo("knet is in use\n");
        allHave(cluster, "knet", 2);
    }

    private static void theCommandIsRepeatedOnEveryNode(TestCluster cluster) throws Exception {
        for (int node : NODES) {
            assertThat(succeeds(cluster, node, "transport:swap udp")).isEqualTo("udp is in use\n");
        }
        allHave(cluster, "udp", 3);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var swaps = NODES.stream()
                    .map(node -> threads.submit(() -> succeeds(cluster, node, "transport:swap udpu")))
                    .toList();
            for (var swap : swaps) {
                assertThat(swap.get()).isEqualTo("udpu is in use\n");
            }
        }
        allHave(cluster, "udpu", 4);
    }

    private static void aNodeWithoutTheTransportIsNamed(TestCluster cluster) throws Exception {
        deploy(cluster, 1, SharedPortTransport.class);
        deploy(cluster, 2, SharedPortTransport.class);
        assertThat(fails(cluster, 1, "transport:swap sharedport"))
                .contains("n3: no bundle provides it", "nothing was changed")
                .doesNotContain("n2");
        allHave(cluster, "udpu", 4);
    }

    private static void aNodeThatIsNotReachedIsNamed(TestCluster cluster) throws Exception {
        deploy(cluster, 3, MuteTransport.class);
        assertThat(fails(cluster, 1, "transport:swap sharedport"))
                .contains("nothing received yet from node 3 (n3) on", "nothing was changed");
        allHave(cluster, "udpu", 4);
    }

    private static void aNodeWithoutTheFileSystemIsNamed(TestCluster cluster) throws Exception {
        succeeds(cluster, 3, "bundle:stop org.quorate.clusterfs");
        assertThat(fails(cluster, 1, "transport:swap knet")).contains("n3: its cluster file system is not running");
        assertThat(fails(cluster, 3, "transport:swap knet")).contains("not running on this node");
        succeeds(cluster, 3, "bundle:start org.quorate.clusterfs");
        allHave(cluster, "udpu", 4);
    }

    /** Creates the split as the swaps of release 0.3.0 did. */
    private void aSplitIsReportedAndRepaired(TestCluster cluster) throws Exception {
        var shared = Files.readString(cluster.file(1, "corosync.conf"));
        Files.writeString(cluster.configuration(2), shared + "# only here\n");
        Await.match("n2.*differs from the " + SPLIT, () -> doctor(cluster));
        for (int node : NODES) {
            Files.writeString(cluster.configuration(node), withVersion(shared, 7));
            succeeds(cluster, node, "config:reload");
        }
        var edit = withVersion(shared, 5) + "# an edit\n";
        Files.writeString(cluster.file(1, "corosync.conf"), edit);

        Await.match("has config_version 7, but the " + SPLIT + " has 5.*at least 8", () -> doctor(cluster));
        assertThat(succeeds(cluster, 1, "config:status")).contains("ignores that file and its edits");
        assertThat(fails(cluster, 1, "transport:swap knet")).contains("would discard", "nothing was changed");

        var kept = Files.writeString(directory.resolve("kept.conf"), withVersion(edit, 8));
        var remedy = Program.ofDistribution()
                .run(
                        "config",
                        "apply",
                        kept.toString(),
                        "--home",
                        cluster.home(3).toString());
        assertThat(remedy.exitCode()).as(remedy.output()).isZero();
        allHave(cluster, "udpu", 8);
        Await.until("doctor finds no split", () -> !doctor(cluster).contains(SPLIT));
    }

    private static void theOthersRevertIfTheCallingNodeDies(TestCluster cluster) throws Exception {
        cluster.skipLogs();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var swap = threads.submit(() -> cluster.shell(1, "transport:swap sharedport"));
            Await.match("version 9 is applied", () -> cluster.log(3));
            Await.until(
                    "n1 only waits for the switch",
                    () -> !succeeds(cluster, 2, "tree:locks").contains("file-corosync_conf"));
            cluster.kill(1);
            assertThat(swap.get().exitCode()).isNotZero();
        }
        for (int node : List.of(2, 3)) {
            Await.match("version 9 was reverted", () -> cluster.log(node));
            hasFile(cluster, node, "udpu", 8);
        }
    }

    private static void offlineNodesNeedForceAndQuorum(TestCluster cluster) throws Exception {
        assertThat(fails(cluster, 2, "transport:swap knet")).contains("n1: it is offline", "--force");
        var forced = Program.ofDistribution()
                .run(
                        "transport",
                        "swap",
                        "knet",
                        "--force",
                        "--home",
                        cluster.home(2).toString());
        assertThat(forced.output()).contains("knet is in use", "warning: n1 must have this transport");
        hasFile(cluster, 3, "knet", 9);

        cluster.end(3);
        Await.until("n2 has no quorum", () -> cluster.status(2, "Quorate").startsWith("No"));
        assertThat(fails(cluster, 2, "transport:swap --force udpu")).contains("no quorum", "nothing was changed");
        hasFile(cluster, 2, "knet", 9);
    }

    @Test
    void aMemberOfTheLastReleaseTakesPart() throws Exception {
        try (var machines = new BareMachines(directory, 181);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            machines.install(2, Releases.program("0.3.0"));
            machines.done(1, "create", "mixed", "--name", "n1", "--link0", machines.address(0, 1));
            machines.start(1);
            machines.awaitVotes(1, 1);
            machines.join(2);
            Await.until(
                    "the join is complete",
                    () -> machines.shell(1, "tree:cat corosync.conf").split("quorum_votes: 1", -1).length == 3);
            awaitOneFile(machines, "");

            assertThat(machines.shell(1, "transport:swap udpu")).contains("udpu is in use");
            assertThat(machines.shell(2, "transport:swap udpu")).contains("udpu is in use");
            awaitOneFile(machines, "transport: udpu");

            var old = threads.submit(() -> machines.shell(2, "transport:swap knet"));
            Await.match(
                    "transport: knet", () -> Files.readString(machines.home(2).resolve("etc/corosync.conf")));
            assertThat(machines.shell(1, "transport:swap knet")).contains("knet is in use");
            assertThat(old.get()).containsPattern("knet is (in use|on standby)");
            awaitOneFile(machines, "transport: knet");
        }
    }

    private static void awaitOneFile(BareMachines machines, String text) {
        for (int node : List.of(1, 2)) {
            Await.until("n" + node + " has the replicated file", () -> {
                var local = Files.readString(machines.home(node).resolve("etc/corosync.conf"));
                return local.contains(text)
                        && local.strip()
                                .equals(machines.shell(1, "tree:cat corosync.conf")
                                        .strip());
            });
        }
    }

    private static String withVersion(String text, int version) {
        return text.replaceFirst("config_version: \\d+", "config_version: " + version);
    }

    private static String doctor(TestCluster cluster) throws Exception {
        return Program.ofDistribution()
                .run("doctor", "--home", cluster.home(1).toString())
                .output()
                .replaceAll("\\s+", " ");
    }

    private static void deploy(TestCluster cluster, int node, Class<?> transport) throws Exception {
        TestPlugin.of("com.example.shared", "1.0.0", transport)
                .write(cluster.home(node).resolve("deploy/shared.jar"));
        Await.match("sharedport", () -> cluster.shell(node, "transport:list").output());
    }

    private static void allHave(TestCluster cluster, String transport, int version) {
        NODES.forEach(node -> hasFile(cluster, node, transport, version));
    }

    private static void hasFile(TestCluster cluster, int node, String transport, int version) {
        Await.until("n" + node + " has version " + version + " in both files, and uses " + transport, () -> {
            var local = Files.readString(cluster.configuration(node));
            return local.contains("config_version: " + version + "\n")
                    && local.contains("transport: " + transport + "\n")
                    && local.equals(Files.readString(cluster.file(node, "corosync.conf")))
                    && cluster.shell(node, "config:status").output().startsWith("version " + version + " is in use\n")
                    && cluster.shell(node, "transport:list")
                            .output()
                            .lines()
                            .anyMatch(line -> line.startsWith(transport + " ") && line.contains("in use"));
        });
    }

    private static String succeeds(TestCluster cluster, int node, String command) throws Exception {
        var result = cluster.shell(node, command);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    private static String fails(TestCluster cluster, int node, String command) throws Exception {
        var result = cluster.shell(node, command);
        assertThat(result.exitCode()).as(result.output()).isOne();
        return result.output();
    }
}
