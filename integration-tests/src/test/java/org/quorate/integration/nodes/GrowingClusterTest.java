package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;

/** A cluster grows from one node, with an encrypted network, and shrinks again; it is quorate all the time. */
@Tag("system")
class GrowingClusterTest {
    private static final int NETWORK = 92;
    private static final Pattern PORT = Pattern.compile("port: '([0-9]+)'\n");

    @TempDir
    Path folder;

    /** Else it is five minutes. */
    private static void waitForJoiners(BareMachines machines, int seconds) throws IOException {
        Files.writeString(machines.home(1).resolve("etc/quorate.json"), """
                {":configurator:resource-version": 1,
                 ":configurator:symbolic-name": "quorate",
                 ":configurator:version": "1",
                 "org.quorate.config.replicated": {"join.patience.seconds": %d}}
                """.formatted(seconds));
    }

    /** The file that was copied to the node is two versions behind. */
    private static void joinWithAnOutdatedFile(BareMachines machines, int node)
            throws IOException, InterruptedException {
        machines.copyFiles(1, node);
        machines.done(1, "addnode", "n9", "--link0", machines.address(0, 9));
        machines.done(1, "delnode", "n9");
        machines.start(node);
        machines.awaitVotes(node, node);
        machines.awaitVotes(1, node);
        assertThat(machines.output(node)).contains("was outdated; fetched version");
    }

    /** It was asked for over the API, and nobody came. */
    private static void loseAJoiner(BareMachines machines) throws IOException, InterruptedException {
        var token = machines.done(1, "token").lines().toList().getLast().split(" ");
        var asked = Command.of(
                        "curl",
                        "-sk",
                        "-H",
                        "Authorization: QuorateJoinToken " + token[token.length - 1],
                        "-d",
                        "link0=" + machines.address(0, 8),
                        "https://" + token[4] + "/api2/json/cluster/config/nodes/n8")
                .run();
        assertThat(asked.output()).contains("corosync_conf", "come_by");
        assertThat(machines.pvecm(1, "status").exitCode()).isZero();
        var file = machines.home(1).resolve("etc/corosync.conf");
        assertThat(file).content().contains("name: n8");
        Await.until("it is taken back", () -> !Files.readString(file).contains("n8"));
    }

    @Test
    void aClusterGrowsFromOneNodeAndLetsGoOfARunningOne() throws Exception {
        Requires.programs("curl");
        try (var machines = new BareMachines(folder, NETWORK)) {
            machines.done(1, "create", "grow", "--name", "n1", "--link0", machines.address(0, 1));
            assertThat(machines.pvecm(1, "create", "grow", "--link0", machines.address(0, 1))
                            .output())
                    .contains("already exists");
            waitForJoiners(machines, 3);
            machines.start(1, "--rest", machines.address(0, 1) + ":0");
            machines.awaitVotes(1, 1);
            machines.done(1, "addnode", "n2", "--link0", machines.address(0, 2));
            joinWithAnOutdatedFile(machines, 2);
            machines.join(3);

            assertThat(machines.pvecm(2, "addnode", "n4", "--link0", machines.address(0, 3))
                            .output())
                    .contains("is an address of the node in line", "too");
            assertThat(machines.pvecm(2, "delnode", "n2").output()).contains("which is this node");
            assertThat(machines.pvecm(2, "delnode", "n9").output()).contains("its nodes are n1, n2, n3");

            receiveAGuest(machines);
            loseAJoiner(machines);
            machines.done(2, "delnode", "n3");
            machines.awaitVotes(1, 2);
            machines.awaitVotes(2, 2);
            machines.awaitEnd(3);
            assertThat(machines.output(3)).contains("n3 was removed from the cluster");
            machines.start(3);
            machines.awaitEnd(3);
            assertThat(machines.output(3)).contains("n3 was removed", "run 'pvecm add HOST --force'");

            leaveAndCreateAnotherCluster(machines);
        }
    }

    /** Runs the commands that the source node of a migration sends over SSH. */
    private void receiveAGuest(BareMachines machines) throws Exception {
        assertThat(machines.done(1, "mtunnel")).isEqualTo("tunnel online\n");
        assertThat(machines.done(1, "mtunnel", "--get_migration_ip"))
                .isEqualTo("ip: '" + machines.address(0, 1) + "'\n");
        assertThat(machines.done(1, "mtunnel", "--get_migration_ip", "--migration_network", "127.0.0.0/8"))
                .isEqualTo("ip: '127.0.0.1'\n");

        var output = folder.resolve("received");
        var home = machines.home(1).toString();
        var receiver =
                Program.ofDistribution().start(output, "pvecm", "--home", home, "mtunnel", "--run-command", "cat");
        Await.until("it listens", () -> PORT.matcher(Files.readString(output)).find());
        var port = PORT.matcher(Files.readString(output)).results().findFirst().orElseThrow();
        try (var sender = new Socket(machines.address(0, 1), Integer.parseInt(port.group(1)))) {
            sender.getOutputStream().write("memory of a guest\n".getBytes(UTF_8));
        }
        assertThat(receiver.onExit().join().exitValue()).isZero();
        assertThat(output).content().endsWith("memory of a guest\n");
    }

    /** The second of two nodes leaves; the first must keep its quorum. */
    private static void leaveAndCreateAnotherCluster(BareMachines machines) throws IOException, InterruptedException {
        machines.shell(2, "echo guest | tree:put nodes/n2/qemu-server/100.conf");
        machines.shell(2, "echo own | tree:put nodes/n2/ssh_known_hosts");
        var refused = machines.pvecm(2, "leave");
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.output()).contains("owns guests (100)", "nothing was changed");
        assertThat(machines.home(2).resolve("backup")).doesNotExist();

        assertThat(machines.done(2, "leave", "--keep-guests")).contains("n2 is now a standalone node");
        machines.awaitVotes(1, 1);
        assertThat(machines.home(1).resolve("etc/corosync.conf")).content().doesNotContain("name: n2");
        assertThat(machines.shell(1, "tree:ls nodes/n2")).doesNotContain("ssh_known_hosts");
        assertThat(machines.shell(2, "tree:ls nodes")).contains("n2").doesNotContain("n1");
        assertThat(machines.shell(2, "tree:ls nodes/n2")).contains("ssh_known_hosts", "qemu-server");

        machines.done(2, "create", "other", "--link0", machines.address(0, 2));
        machines.awaitVotes(2, 1);
    }

    /** Its files are those of a member, and nobody who is one takes its packets. {@code RemovedNodesTest} is the short case. */
    @Test
    void aNodeThatWasRemovedWhileItWasOffIsToldSoWhenItStarts() throws Exception {
        try (var machines = new BareMachines(folder, NETWORK)) {
            machines.done(1, "create", "shrink", "--name", "n1", "--link0", machines.address(0, 1));
            machines.start(1);
            machines.awaitVotes(1, 1);
            machines.join(2);
            machines.join(3);
            machines.stop(3);
            machines.awaitVotes(1, 3, 2);
            machines.done(1, "delnode", "n3");
            machines.awaitVotes(2, 2);
            machines.start(3);
            machines.awaitEnd(3);
            assertThat(machines.output(3))
                    .contains("n3 was removed from the cluster: corosync.conf of node", "run 'pvecm add HOST --force'");
            assertThat(machines.output(1) + machines.output(2))
                    .contains("sends as node 3, which is not a member in configuration version");
            machines.awaitVotes(1, 2);
        }
    }

    /** The cluster answers, and then its only node hangs, so that nobody is there to admit the new one. */
    @Test
    void aJoinThatReachesNobodyLeavesBothSidesAsTheyWere() throws Exception {
        try (var machines = new BareMachines(folder, NETWORK)) {
            machines.done(1, "create", "deaf", "--name", "n1", "--link0", machines.address(0, 1));
            waitForJoiners(machines, 10);
            machines.start(1, "--rest", machines.address(0, 1) + ":0");
            machines.awaitVotes(1, 1);
            machines.start(2);
            machines.awaitAlone(2);
            machines.shell(2, "tree:mkdir former");
            Await.until("machines can join", () -> machines.pvecm(1, "token").exitCode() == 0);
            var joining = CompletableFuture.supplyAsync(() -> machines.tryToAdd(2));
            Await.until("n1 has answered", () -> Files.exists(machines.home(2).resolve("etc/corosync.conf")));
            machines.signal(1, "STOP");
            try {
                Await.until(
                        "n2 has given up", () -> !Files.exists(machines.home(2).resolve("etc/corosync.conf")));
                machines.awaitAlone(2);
            } finally {
                machines.signal(1, "CONT");
            }
            var joined = joining.join();
            assertThat(joined.exitCode()).as(joined.toString()).isOne();
            assertThat(joined.output()).contains("is standalone again");
            assertThat(machines.output(2)).contains("n2 was to join the cluster deaf", "has not reached any member");
            assertThat(machines.shell(2, "tree:ls")).contains("former");
            Await.until(
                    "n1 expects nobody",
                    () -> !Files.readString(machines.home(1).resolve("etc/corosync.conf"))
                            .contains("n2"));
            machines.awaitVotes(1, 1);
        }
    }
}
