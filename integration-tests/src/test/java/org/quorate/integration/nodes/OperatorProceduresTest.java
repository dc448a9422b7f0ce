package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The chapters of Proxmox VE's manual about the cluster, typed as they are there, in the mounts of three machines.
 * {@code ProceduresTest} is the short case.
 */
@Tag("system")
class OperatorProceduresTest {
    private static final int NETWORK = 95;

    /** Four nodes are added, as in the manual. */
    private static final int MACHINES = 5;

    @TempDir
    Path folder;

    private BareMachines machines;

    @BeforeEach
    void build() throws Exception {
        machines = new BareMachines(folder, NETWORK);
        Requires.mount();
    }

    @AfterEach
    void end() {
        machines.close();
    }

    private void start(int node) throws IOException {
        machines.start(node, "--mount", machines.mount(node).toString());
    }

    private void sh(int node, String script) {
        var answer = machines.sh(node, script);
        assertThat(answer.exitCode())
                .as("%s on n%d: %s", script, node, answer.output())
                .isZero();
    }

    private void awaitWritable(int node) {
        Await.until(
                "the tree of n" + node + " takes changes",
                () -> machines.sh(node, "test -L local && touch probe && rm probe")
                                .exitCode()
                        == 0);
    }

    /** Chapters: separate on cluster creation; adding nodes; removing them. All run, and go on as members. */
    private void createWithTheOptionsOfOldManuals() throws Exception {
        var rest = machines.address(0, 1) + ":0";
        machines.start(1, "--mount", machines.mount(1).toString(), "--rest", rest);
        awaitWritable(1);
        sh(1, "echo 'keyboard: en-us' > datacenter.cfg");
        machines.done(
                1, "create", "test", "-ring0_addr", machines.address(0, 1), "-bindnet0_addr", machines.address(0, 0));
        Await.until("n1 invites", () -> machines.pvecm(1, "token").exitCode() == 0);
        for (int node = 2; node <= MACHINES; node++) {
            start(node);
            awaitWritable(node);
            machines.add(node);
        }
        machines.awaitVotes(1, MACHINES);
        sh(MACHINES, "grep -q en-us datacenter.cfg");
        for (int node = MACHINES; node > 3; node--) {
            machines.done(1, "delnode", "n" + node);
            machines.awaitEnd(node);
        }
        machines.awaitVotes(3, 3);
        awaitWritable(1);
    }

    /** Chapter: edit corosync.conf; here as for the redundant ring protocol on a created cluster. */
    private void editTheConfigurationInACopy() {
        sh(1, "cp corosync.conf corosync.conf.new");
        sh(1, """
                sed -i -E -e 's/( *)ring0_addr: 127\\.%d(.*)/&\\n\\1ring1_addr: 127.%d\\2/' \
                    -e 's/config_version: .*/config_version: 99/' corosync.conf.new""".formatted(NETWORK, NETWORK + 1));
        sh(1, "cp corosync.conf corosync.conf.bak");
        sh(1, "mv corosync.conf.new corosync.conf");
        for (int node = 1; node <= 3; node++) {
            int asked = node;
            Await.until(
                    "n" + node + " has a second link to the others",
                    () -> machines.shell(asked, "ring:links")
                                    .lines()
                                    .filter(line -> line.matches("1 .*") && !line.contains("disconnected"))
                                    .count()
                            >= 2);
        }
    }

    /** Chapters: recovery of guests; write configuration when not quorate. */
    private void loseNodesAndWriteNevertheless() throws Exception {
        sh(2, "echo 'name: web' > qemu-server/100.conf");
        machines.kill(2);
        machines.awaitVotes(1, 3, 2);
        sh(1, "mv nodes/n2/qemu-server/100.conf nodes/n1/qemu-server/");

        machines.kill(3);
        Await.until(
                "one of three is not quorate", () -> machines.pvecm(1, "status").exitCode() == 2);
        assertThat(machines.sh(1, "echo 'keyboard: de' > datacenter.cfg").output())
                .contains("Permission denied");
        machines.done(1, "expected", "1");
        awaitWritable(1);
        sh(1, "echo 'keyboard: de' > datacenter.cfg");
        start(2);
        start(3);
        machines.awaitVotes(1, 3);
        machines.awaitVotes(3, 3);
        sh(3, "grep -q de datacenter.cfg && test -e nodes/n1/qemu-server/100.conf");
    }

    /** Chapter: separate a node without reinstalling. */
    private void separateANode() throws Exception {
        machines.stop(3);
        machines.start(3, "--local", "--mount", machines.mount(3).toString());
        awaitWritable(3);
        sh(3, "rm corosync.conf");
        machines.stop(3);
        try (var files = Files.newDirectoryStream(machines.home(3).resolve("etc"))) {
            for (var file : files) {
                Files.delete(file);
            }
        }
        machines.done(1, "delnode", "n3");
        machines.awaitVotes(1, 2);
        sh(1, "test -d nodes/n2/lxc && test ! -e nodes/n3");

        machines.done(3, "create", "own", "--name", "n3", "--link0", machines.address(0, 3));
        start(3);
        machines.awaitVotes(3, 1);
        awaitWritable(3);
        sh(3, "rm -r nodes/n1 nodes/n2");
        Await.until(
                "its configuration is in the tree",
                () -> machines.sh(3, "grep 'cluster_name: own' corosync.conf").exitCode() == 0);
        machines.awaitVotes(1, 2);
    }

    /** Chapter: cluster cold start. */
    private void startAfterAPowerFailure() throws Exception {
        machines.kill(1);
        machines.kill(2);
        start(1);
        Await.until("n1 runs", () -> machines.sh(1, "ls .members").exitCode() == 0);
        Await.until("alone it waits", () -> machines.pvecm(1, "status").exitCode() == 2);
        assertThat(machines.sh(1, "touch guests").output()).contains("Permission denied");
        start(2);
        machines.awaitVotes(1, 2);
        awaitWritable(1);
    }

    @Test
    void whatTheManualSaysWorks() throws Exception {
        createWithTheOptionsOfOldManuals();
        editTheConfigurationInACopy();
        loseNodesAndWriteNevertheless();
        separateANode();
        startAfterAPowerFailure();
    }
}
