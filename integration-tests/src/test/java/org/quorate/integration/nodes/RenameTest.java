package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.rename.RackMap;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cluster rename} with node processes. The site tests cover guests, host names and kills. */
@Tag("system")
@Tag("safety")
class RenameTest {
    private static final int NETWORK = 143;

    @TempDir
    Path directory;

    @Test
    void aPluginTakesPartAndTwoNodesExchangeTheirNames() throws Exception {
        try (var cluster = TestCluster.start(directory)) {
            TestPlugin.of("com.example.racks", "1.0.0", RackMap.class)
                    .write(cluster.home(3).resolve("deploy/racks.jar"));
            Files.writeString(cluster.file(1, "racks.cfg"), "rack: a\n\tnodes n1,n2\n");
            Files.writeString(cluster.file(1, "notes.txt"), "n2 has the tape drive\n");
            Await.match(
                    "edit racks.cfg", () -> rename(cluster, 1, "n2 x --dry-run").output());
            mistakesAreRefused(cluster);
            aLateObstacleRollsBack(cluster);
            aFailingPluginDelaysTheEnd(cluster);
            assertThat(rename(cluster, 3, "n1 n2").output()).contains("Node n1 is now n2.");
            assertThat(rename(cluster, 3, "x n1").output()).contains("Node x is now n1.");
            // Both processes still get their first name as --name.
            cluster.end(1);
            cluster.restart(1);
            cluster.awaitVotes(1, 3);
            assertThat(cluster.shell(1, "node:state").output()).contains("name=n2");
            assertThat(cluster.shell(2, "node:state").output()).contains("name=n1");
            assertThat(cluster.file(3, "racks.cfg")).hasContent("rack: a\n\tnodes n2,n1\n");
        }
    }

    private static void mistakesAreRefused(TestCluster cluster) throws Exception {
        assertRefused(cluster, "n9 x", "node n9 does not exist; the nodes are n1, n2, n3");
        assertRefused(cluster, "n2 N3", "node n3 exists");
        assertRefused(cluster, "n2 a.b", "letters, digits");
        assertRefused(cluster, "n2 localhost", "other than localhost");
        cluster.shell(2, "bundle:stop org.quorate.rename");
        assertRefused(cluster, "n3 x", "node n2 is starting, or runs corosync or a release before 0.4.0");
        cluster.shell(2, "bundle:start org.quorate.rename");
        Await.match("No obstacle", () -> rename(cluster, 1, "n2 x --dry-run").output());
    }

    private static void aLateObstacleRollsBack(TestCluster cluster) throws Exception {
        var before = cluster.tree(1);
        Files.createFile(cluster.file(1, "racks.wait"));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var command = threads.submit(() -> rename(cluster, 2, "n2 x"));
            Await.match("the rack is busy", () -> cluster.log(1));
            assertRefused(cluster, "n3 y", "node n2 is being renamed");
            assertThat(cluster.pvecm(1, "delnode", "n3").output()).contains("a node is being renamed");
            Files.move(cluster.file(1, "racks.wait"), cluster.file(1, "racks.refuse"));
            assertThat(command.get().exitCode()).isOne();
            assertThat(command.get().output()).contains("keeps its name", "on n3: the rack is sealed");
        }
        Files.delete(cluster.file(1, "racks.refuse"));
        assertThat(cluster.tree(1)).containsAllEntriesOf(before);
        assertThat(cluster.file(1, "nodes/x")).doesNotExist();
    }

    private static void aFailingPluginDelaysTheEnd(TestCluster cluster) throws Exception {
        Files.createFile(cluster.file(1, "racks.fail"));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var command = threads.submit(() -> rename(cluster, 1, "n2 x"));
            Await.match("com.example.racks: the rack database is down", () -> cluster.log(1));
            Files.delete(cluster.file(1, "racks.fail"));
            assertThat(command.get().output())
                    .contains("Node n2 is now x.", "still mention n2; check them: notes.txt\n");
        }
    }

    /** The watchdog and the disk are regular files. */
    @Test
    void aNodeKeepsItsSbdSlotEvenIfItFailsBeforeItLearnsItsName() throws Exception {
        try (var cluster = TestCluster.start(directory.resolve("cluster"))) {
            var disk = Files.write(directory.resolve("sbd"), new byte[4 << 20]);
            cluster.shell(1, "sbd:create --watchdog 3 " + disk);
            for (var setting : List.of(
                    "sysrq " + Files.createFile(directory.resolve("sysrq")),
                    "watchdog " + Files.createFile(directory.resolve("watchdog")),
                    "watchdog.seconds 3",
                    "device " + disk)) {
                cluster.shell(3, "settings:set org.quorate.sbd " + setting);
            }
            Await.match("n3 .*\\barmed", () -> cluster.shell(3, "sbd:list").output());
            Files.writeString(
                    Files.createDirectories(cluster.file(1, "ha")).resolve("fence.cfg"),
                    "device disk fence_sbd_native device=%s\nconnect disk node=n3 plug=n3\nconnect disk node=old plug=old\n"
                            .formatted(disk));
            assertRefused(cluster, "n3 old", "ha/fence.cfg refers to an earlier node old");
            Files.writeString(
                    cluster.file(1, "ha/fence.cfg"),
                    "device disk fence_sbd_native device=%s\nconnect disk node=n3 plug=n3\n".formatted(disk));

            assertThat(rename(cluster, 1, "n3 x").output()).contains("Node n3 is now x.");
            Await.match("\\bx .*\\barmed", () -> cluster.shell(3, "sbd:list").output());
            assertThat(cluster.shell(3, "sbd:list").output()).doesNotContain("n3");
            cluster.kill(3);
            cluster.awaitMembers(1, 2);
            assertThat(rename(cluster, 1, "x y").output()).contains("Node x is now y.");
            assertThat(cluster.shell(1, "fence:off y").output()).containsPattern("y +off +power +disk");
        }
    }

    /** Both nodes lose quorum during the restart, and HA must still recognize its files afterwards. */
    @Test
    void bothNodesOfAPairKeepTheirServiceAndTheirMaintenance() throws Exception {
        try (var machines = new BareMachines(directory, NETWORK)) {
            var services = startWithService(machines, 2);
            order(machines, "ha:maintenance enable n1");
            awaitStatus(machines, "ocf:a +started +n2 ");
            var service = Files.writeString(services.machine(2).resolve("a"), "never restarted");
            assertThat(machines.shell(1, "cluster:rename n2 y")).contains("Node n2 is now y.");
            assertThat(machines.shell(2, "cluster:rename n1 x")).contains("Node n1 is now x.");
            awaitStatus(machines, "x maintenance.*ocf:a +started +y ");
            assertThat(service).hasContent("never restarted");
            order(machines, "ha:maintenance disable x");
            awaitStatus(machines, "ocf:a +started +x ");
        }
    }

    /** The node restarts with an HA owner that names no node of its cluster, and no other node can continue the rename. */
    @Test
    void theOnlyNodeKeepsItsServiceAndTheOperatorsDisarm() throws Exception {
        try (var machines = new BareMachines(directory, NETWORK)) {
            var service = startWithService(machines, 1).machine(1).resolve("a");
            Files.writeString(service, "never restarted");
            renameOnlyNode(machines, "n1", "w");
            awaitStatus(machines, "ocf:a +started +w ");
            order(machines, "ha:disarm freeze");
            renameOnlyNode(machines, "w", "x");
            awaitStatus(machines, "HA is disarmed.*ocf:a +freeze +x ");
            order(machines, "ha:arm");
            awaitStatus(machines, "ocf:a +started +x ");
            assertThat(service).hasContent("never restarted");
        }
    }

    private static void renameOnlyNode(BareMachines machines, String oldName, String newName) throws Exception {
        var home = machines.home(1).toString();
        assertThat(Program.ofDistribution()
                        .run("cluster", "rename", oldName, newName, "--home", home)
                        .output())
                .contains("this node restarts", "is now " + newName);
    }

    /** Starts the nodes, and the service {@code ocf:a} on n1. */
    private FileServices startWithService(BareMachines machines, int count) throws Exception {
        var services = new FileServices(directory);
        var nodes = new StringBuilder();
        for (int node = 1; node <= count; node++) {
            nodes.append("node {\nname: n%1$d\nnodeid: %1$d\nring0_addr: %2$s\n}\n"
                    .formatted(node, machines.address(0, node)));
        }
        for (int node = 1; node <= count; node++) {
            services.install(node, machines.home(node), "\"monitor.seconds\": 1");
            Files.writeString(machines.home(node).resolve("etc/corosync.conf"), """
                    totem {
                      version: 2
                      cluster_name: small
                      config_version: 1
                      transport: udpu
                    }
                    nodelist {
                    %s}
                    quorum {
                      provider: corosync_votequorum
                    }
                    """.formatted(nodes));
            machines.start(node);
        }
        machines.awaitVotes(1, count);
        order(machines, "ha:add ocf:a agent=test:File");
        awaitStatus(machines, "ocf:a +started ");
        machines.shell(1, "ha:relocate ocf:a n1");
        awaitStatus(machines, "ocf:a +started +n1 ");
        return services;
    }

    private static void awaitStatus(BareMachines machines, String pattern) {
        Await.match(pattern, () -> machines.shell(1, "ha:status"));
    }

    /** Repeats a command that prints nothing until the node accepts it. */
    private static void order(BareMachines machines, String command) {
        Await.match("\\A\\s*\\z", () -> machines.shell(1, command));
    }

    private static void assertRefused(TestCluster cluster, String arguments, String reason) throws Exception {
        var result = rename(cluster, 1, arguments);
        assertThat(result.exitCode()).as(result.output()).isNotZero();
        assertThat(result.output()).contains(reason);
    }

    private static Program.Result rename(TestCluster cluster, int node, String arguments) throws Exception {
        return cluster.shell(node, "cluster:rename " + arguments);
    }
}
