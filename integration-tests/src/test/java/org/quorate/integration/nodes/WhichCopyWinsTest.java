package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes meet with different copies: after a stalled store, after fencing, after a rescue, and as a newcomer. */
@Tag("system")
@Tag("safety")
class WhichCopyWinsTest {
    private static final int NETWORK = 142;

    /** Holds the write lock of a database until standard input is closed. */
    private static final String LOCK = """
            import sqlite3, sys
            database = sqlite3.connect(sys.argv[1], timeout=60, isolation_level=None)
            database.execute("BEGIN IMMEDIATE")
            print("locked", flush=True)
            sys.stdin.read()
            """;

    @TempDir
    Path directory;

    private BareMachines machines;

    @BeforeEach
    void create() {
        machines = new BareMachines(directory, NETWORK);
    }

    @AfterEach
    void stop() {
        machines.close();
    }

    private void configureAndStart(int node, int nodes, String quorumOptions, String... options) throws IOException {
        var nodelist = IntStream.rangeClosed(1, nodes)
                .mapToObj(id -> "node {\nname: n%1$d\nnodeid: %1$d\nring0_addr: %2$s\n}\n"
                        .formatted(id, machines.address(0, id)))
                .collect(Collectors.joining());
        Files.writeString(
                Files.createDirectories(machines.home(node).resolve("etc")).resolve("corosync.conf"),
                "totem {\nversion: 2\ncluster_name: copies\nconfig_version: 1\ntransport: udpu\n}\nnodelist {\n"
                        + nodelist + "}\nquorum {\nprovider: corosync_votequorum\n" + quorumOptions + "}\n");
        machines.start(node, options);
    }

    /** Waits until the node is writable with these members, and runs commands that print nothing. */
    private void write(int node, String members, String... commands) throws Exception {
        awaitStatus(node, "Phase: +synced\\n.*Writable: +yes\\nMembers: +" + members + "\\n");
        assertThat(machines.shell(node, String.join("; ", commands))).isBlank();
    }

    private void awaitStatus(int node, String pattern) {
        Await.match(pattern, () -> machines.shell(node, "tree:status"));
    }

    private static String manyFiles(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "tree:put " + prefix + i + " x")
                .collect(Collectors.joining("; "));
    }

    @Test
    void neitherANewcomerNorAStalledStoreLosesAcknowledgedFiles() throws Exception {
        aStandaloneNodeTakesTheCopyOfTheCluster();
        aWriteWaitsForTheStalledStoreOfAMajority();
    }

    private void aStandaloneNodeTakesTheCopyOfTheCluster() throws Exception {
        configureAndStart(1, 3, "");
        configureAndStart(2, 3, "");
        machines.start(3);
        write(1, "1 2", "tree:put ca.pem cluster");
        machines.awaitAlone(3);
        assertThat(machines.shell(3, "tree:put ca.pem newcomer; " + manyFiles("stray", 200)))
                .isBlank();
        machines.stop(3);

        configureAndStart(3, 3, "");

        Await.match("not from this cluster", () -> machines.shell(1, "tree:conflicts"));
        for (int node : new int[] {1, 3}) {
            assertThat(machines.shell(node, "tree:cat ca.pem; tree:ls"))
                    .startsWith("cluster")
                    .doesNotContain("stray");
        }
        Await.match("lost1", () -> machines.shell(3, "tree:snapshots"));
    }

    private void aWriteWaitsForTheStalledStoreOfAMajority() throws Exception {
        Requires.programs("python3");
        machines.stop(2);
        write(1, "1 3", "tree:put acknowledged yes");
        awaitStatus(1, "Acknowledged: +when stored by a majority");
        var lock = new ProcessBuilder(
                        "python3",
                        "-c",
                        LOCK,
                        machines.home(3).resolve("db/config.db").toString())
                .start();
        try {
            assertThat(lock.inputReader().readLine()).isEqualTo("locked");
            var write = new FutureTask<>(() -> machines.shell(1, "tree:put waiting applied; echo acknowledged"));
            Thread.ofVirtual().start(write);
            Await.match("^applied", () -> machines.shell(3, "tree:cat waiting"));
            awaitStatus(1, "Writable: +no.*Problem: +n3: ");
            machines.kill(1);
            machines.kill(3);
            assertThat(write.get().lines()).doesNotContain("acknowledged");
        } finally {
            lock.destroy();
            lock.waitFor();
        }

        machines.start(2);
        machines.start(3);
        write(2, "2 3", "tree:put later yes");
        machines.start(1);

        Await.match("had stored changes that the cluster does not have", () -> machines.shell(2, "tree:conflicts"));
        assertThat(machines.shell(1, "tree:cat acknowledged")).startsWith("yes");
        Await.match("applied", () -> machines.shell(1, "tree:diff waiting now lost1"));
    }

    @Test
    void aRescuedCopyLosesToTheLaterWorkOfTheNodesThatItHadFenced() throws Exception {
        for (int node = 1; node <= 3; node++) {
            configureAndStart(node, 3, "");
        }
        write(1, "1 2 3", "tree:put state first");
        machines.kill(2);
        machines.kill(3);
        Await.match("Nodes: +1\n", () -> machines.pvecm(1, "status").output());
        machines.done(1, "expected", "1");
        write(1, "1", "tree:put state rescued", "tree:put of-n1 kept");
        Await.match("n2.*n3", () -> machines.shell(1, "fence:ack n2; fence:ack n3; tree:ls ha/fenced"));
        machines.kill(1);

        machines.start(2);
        machines.start(3);
        write(2, "2 3", "tree:put state later");
        Await.match("n1", () -> machines.shell(2, "fence:ack n1; tree:ls ha/fenced"));
        machines.kill(2);
        machines.kill(3);

        machines.start(1);
        machines.start(2);
        Await.match("/state: ", () -> machines.shell(1, "tree:conflicts"));
        assertThat(machines.shell(1, "tree:cat state")).startsWith("later");
        assertThat(machines.shell(2, "tree:cat of-n1")).startsWith("kept");
    }

    /** The commands are the changes that Proxmox VE's HA daemons make. */
    @Test
    void theHostThatRescuedTheGuestsKeepsItsHaState() throws Exception {
        var lock1 = "priv/lock/ha_agent_n1_lock";
        var lock2 = "priv/lock/ha_agent_n2_lock";
        var guest = "/qemu-server/100.conf";
        for (int node = 1; node <= 3; node++) {
            configureAndStart(node, 3, "", "--passive");
        }
        write(1, "1 2 3", "tree:put ready yes");
        for (var path :
                "priv priv/lock ha nodes nodes/n1 nodes/n2 nodes/n1/qemu-server nodes/n2/qemu-server".split(" ", -1)) {
            machines.shell(1, "tree:mkdir " + path);
        }
        write(2, "1 2 3", "tree:put ha/resources.cfg 'vm: 100'", "tree:put nodes/n2" + guest + " 'memory: 64'");
        write(2, "1 2 3", "tree:mkdir " + lock2, "tree:put ha/manager_status on-n2");
        machines.kill(2);
        machines.kill(3);
        Await.match("Nodes: +1\n", () -> machines.pvecm(1, "status").output());
        machines.done(1, "expected", "1");
        write(1, "1", "tree:rm " + lock2, "tree:mkdir " + lock2, "tree:mv nodes/n2" + guest + " nodes/n1" + guest);
        write(1, "1", "tree:put ha/manager_status on-n1", "tree:mkdir " + lock1);

        machines.signal(1, "STOP");
        try {
            machines.start(2, "--passive");
            machines.start(3, "--passive");
            write(2, "2 3", "tree:rm " + lock2, "tree:mkdir " + lock2);
            write(2, "2 3", "tree:put ha/manager_status again-on-n2", "tree:put of-n2 kept");
        } finally {
            machines.signal(1, "CONT");
        }

        Await.match("^kept", () -> machines.shell(1, "tree:cat of-n2"));
        write(1, "1 2 3", "tree:touch " + lock1 + " " + Instant.now().getEpochSecond());
        assertThat(machines.shell(1, "tree:cat ha/manager_status")).startsWith("on-n1");
        assertThat(machines.shell(1, "tree:cat nodes/n1" + guest)).startsWith("memory: 64");
    }

    @Test
    void aFencedNodeLosesAlthoughItWroteMore() throws Exception {
        var ann = "user:ann@pve:1:0::::::\n";
        var bob = "user:bob@pve:1:0::::::\n";
        var eve = "user:eve@pve:1:0::::::\n";
        var twoNode = "two_node: 1\nwait_for_all: 0\n";
        configureAndStart(1, 2, twoNode);
        configureAndStart(2, 2, twoNode);
        write(1, "1 2", "tree:put user.cfg '" + ann + eve + "'");
        for (var path :
                new String[] {"nodes", "nodes/n1", "nodes/n2", "nodes/n1/qemu-server", "nodes/n2/qemu-server"}) {
            machines.shell(1, "tree:mkdir " + path);
        }
        write(1, "1 2", "tree:put nodes/n2/qemu-server/100.conf 'memory: 64'");

        machines.kill(1);
        write(2, "2", manyFiles("of-n2-", 50), "tree:put nodes/n2/qemu-server/100.conf 'memory: 128'");
        write(2, "2", "tree:put user.cfg '" + ann + eve + bob + "'");
        machines.kill(2);
        machines.start(1);
        write(1, "1", "tree:put user.cfg '" + ann + "'");
        Await.match("n2", () -> machines.shell(1, "fence:ack n2; tree:ls ha/fenced"));
        write(1, "1", "tree:mv nodes/n2/qemu-server/100.conf nodes/n1/qemu-server/100.conf");
        machines.start(2);

        Await.match("/nodes/n2/qemu-server/100.conf: ", () -> machines.shell(1, "tree:conflicts"));
        assertThat(machines.shell(1, "tree:cat nodes/n1/qemu-server/100.conf")).startsWith("memory: 64");
        assertThat(machines.shell(1, "tree:cat of-n2-49")).startsWith("x");
        assertThat(machines.shell(1, "tree:cat user.cfg")).contains(ann, bob).doesNotContain("eve");
        assertThat(Program.ofDistribution()
                        .run("qm", "--home", machines.home(1).toString(), "start", "100")
                        .output())
                .contains("merge conflict", "quorate file acknowledge");
    }
}
