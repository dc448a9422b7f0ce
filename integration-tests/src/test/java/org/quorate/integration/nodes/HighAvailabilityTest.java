package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodelistEdit;
import org.quorate.integration.corosync.Command;

@TestMethodOrder(OrderAnnotation.class)
@Tag("system")
@Tag("safety")
class HighAvailabilityTest {
    private static final String RESOURCES = "ha/resources.cfg";

    @TempDir
    static Path folder;

    private static FileServices services;
    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        boolean installed = Files.exists(Path.of("/usr/sbin/fence_dummy"));
        if (!installed) {
            System.err.println("SKIPPED: high availability needs fencing, and its test the package fence-agents");
        }
        assumeTrue(installed, "the package fence-agents is not installed");
        services = new FileServices(folder);
        for (int node = 1; node <= 3; node++) {
            services.install(node, folder.resolve("cluster/n" + node), "\"fence.delay.seconds\": 0");
        }
        cluster = TestCluster.start(folder.resolve("cluster"));
        Files.createDirectories(cluster.file(1, "ha"));
        var devices = new StringBuilder("device pdu fence_dummy\n");
        for (int node = 1; node <= 3; node++) {
            Files.writeString(folder.resolve("power" + node), "on");
            devices.append("connect pdu node=n%d status_file=%s/power%d\n".formatted(node, folder, node));
        }
        Files.writeString(cluster.file(1, "ha/fence.cfg"), devices);
    }

    @AfterAll
    static void stop() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static Path machine(int node) {
        return services.machine(node);
    }

    private static List<Integer> runsOn(String service) {
        return services.runsOn(service);
    }

    private static void configure(String text) throws IOException {
        Files.writeString(cluster.file(1, RESOURCES), text);
    }

    private static String status() throws Exception {
        return cluster.shell(1, "ha:status").output();
    }

    private static void awaitStatus(String pattern) {
        Await.match(pattern, HighAvailabilityTest::status);
    }

    @Test
    @Order(1)
    void eachServiceIsStartedOnce() throws Exception {
        configure("""
                ocf: a
                	agent test:File
                	text one
                ocf: b
                	agent test:File
                ocf: c
                	agent test:File
                """);
        FileServices.spread(cluster);
        assertThat(runsOn("a")).containsExactly(1);
        assertThat(runsOn("b")).containsExactly(2);
        assertThat(runsOn("c")).containsExactly(3);
        assertThat(machine(1).resolve("a")).hasContent("one");
        assertThat(cluster.shell(2, "ha:add ocf:a agent=test:File").output()).contains("ocf:a already exists");
        cluster.shell(2, "ha:add ocf:d agent=test:File");
        awaitStatus("ocf:d +started ");
        cluster.shell(3, "ha:set ocf:d state=stopped");
        awaitStatus("ocf:d +stopped ");
        Files.createFile(machine(3).resolve("d")); // somebody starts it by hand
        cluster.shell(3, "ha:set ocf:d state=started");
        awaitStatus("ocf:d +started +n3 ");
        assertThat(runsOn("d")).containsExactly(3);
        cluster.shell(1, "ha:remove ocf:d");
        Await.until("it is gone", () -> !status().contains("ocf:d"));
    }

    @Test
    @Order(2)
    void aMistakeInTheNameOfAnAgentCanBeMended() throws Exception {
        cluster.shell(1, "ha:add ocf:e agent=test:Fiel");
        awaitStatus("ocf:e +error +- .* is missing or not executable");
        cluster.shell(1, "ha:set ocf:e agent=test:File state=disabled");
        awaitStatus("ocf:e +stopped ");
        cluster.shell(1, "ha:set ocf:e state=started");
        awaitStatus("ocf:e +started ");
        cluster.shell(1, "ha:remove ocf:e");
        Await.until("it is gone", () -> !status().contains("ocf:e"));
    }

    @Test
    @Order(3)
    void aFileWithAnErrorChangesNothing() throws Exception {
        var odd = Files.createDirectories(cluster.file(1, "ha/claims/odd"));
        Files.writeString(odd.resolve("n1.00000000-0000-0000-0000-000000000000"), "{}");
        var before = Files.readString(cluster.file(1, RESOURCES));
        configure("ocf: a\n\tagent test:File\n\ttext two\nocf b\n");
        awaitStatus("ha/resources.cfg: line 4: expected 'TYPE: NAME'");
        assertThat(machine(1).resolve("a")).hasContent("one");
        assertThat(runsOn("b")).containsExactly(2);
        configure(before.replace("one", "two"));
        Await.until(
                "it has its new text",
                () -> Files.exists(machine(1).resolve("a"))
                        && Files.readString(machine(1).resolve("a")).equals("two\n"));
    }

    @Test
    @Order(4)
    void whatRanOnADeadNodeRunsElsewhereAfterThatWasFenced() throws Exception {
        assertThat(cluster.shell(1, "fence:history").output()).doesNotContain("n3");
        cluster.kill(3);
        awaitStatus("ocf:c +started +n[12] ");
        assertThat(cluster.shell(1, "fence:history").output()).containsPattern("n3 +reboot +power");
        Await.match(
                "member.lost on n1: n3[^\\n]*\\n[^\\n]*-> fence.started on n1"
                        + "[^\\n]*\\n[^\\n]*-> fence.confirmed on n1[^\\n]*\\n[^\\n]*-> ha.recovered on n1: ocf:c is recovered from n3"
                        + "[^\\n]*\\n[^\\n]*-> service.started on n[12]: ocf:c.*No events from n3: it is offline",
                () -> cluster.shell(2, "events:timeline --type service").output());
    }

    /** It was not really switched off here. */
    @Test
    @Order(5)
    void whoIsBackWithAServiceThatRunsElsewhereStopsIt() throws Exception {
        assertThat(runsOn("c")).hasSize(2).contains(3);
        cluster.restart(3);
        Await.until("one is left", () -> runsOn("c").size() == 1);
        assertThat(runsOn("c")).doesNotContain(3);
        assertThat(cluster.shell(1, "events:timeline --node n3 --type node").output())
                .containsPattern("n3 +error +node.crashed .*\\n.* n3 +info +node.started");
    }

    @Test
    @Order(6)
    void aProcessThatIsRestartedLeavesItsServicesAlone() throws Exception {
        var file = machine(2).resolve("b");
        var began = Files.getLastModifiedTime(file);
        cluster.end(2);
        awaitStatus("ocf:b +freeze +n2 ");
        cluster.restart(2);
        awaitStatus("ocf:b +started +n2 ");
        assertThat(Files.getLastModifiedTime(file)).isEqualTo(began);
        assertThat(cluster.shell(1, "events:timeline --type member,node --limit 1000")
                        .output())
                .containsPattern("n1 +info +member.left +n2 ")
                .containsPattern("n2 +info +node.stopped")
                .doesNotContainPattern("n2 +error +node.crashed");
        assertThat(cluster.shell(1, "fence:history").output()).doesNotContain("n2");
    }

    @Test
    @Order(7)
    void aNodeInMaintenanceHasNoServicesAndGetsThemBack() throws Exception {
        assertThat(cluster.shell(1, "ha:maintenance enable n7").output())
                .contains("there is no node n7; the nodes are n1, n2, n3");
        cluster.shell(3, "ha:maintenance enable n2");
        awaitStatus("n2 maintenance.*ocf:b +started +n[13] ");
        assertThat(runsOn("b")).hasSize(1).doesNotContain(2);
        assertThat(cluster.shell(1, "ha:relocate ocf:b n2").output()).contains("ocf:b cannot go to n2");
        cluster.shell(3, "ha:maintenance disable n2");
        awaitStatus("n2 online.*ocf:b +started +n2 ");
        cluster.shell(2, "ha:relocate ocf:b n3");
        awaitStatus("ocf:b +started +n3 ");
        assertThat(runsOn("b")).containsExactly(3);
    }

    @Test
    @Order(8)
    void neitherRemovalNorRollbackSeparatesAServiceFromItsNode() throws Exception {
        assertThat(cluster.shell(1, "pvecm:delnode -y n3").toString())
                .contains(
                        "cannot remove n3, which may be running HA services",
                        "ocf:b",
                        "quorate ha maintenance enable n3");
        var version = cluster.shell(1, "tree:history -n 1").output().replaceFirst("(?sm).*?^(\\d+) .*", "$1");
        cluster.shell(1, "ha:relocate ocf:b n2");
        awaitStatus("ocf:b +started +n2 ");
        var rollback = cluster.shell(1, "tree:rollback " + version);
        assertThat(rollback.exitCode()).as(rollback.toString()).isZero();
        assertThat(cluster.shell(1, "tree:ls ha/claims/ocf:b").output())
                .contains("n2.")
                .doesNotContain("n3.");
        assertThat(status()).containsPattern("ocf:b +started +n2 ");
    }

    @Test
    @Order(9)
    void aMasterWithAFrozenDiskLosesTheRole() throws Exception {
        Requires.programs("gcc");
        var library = folder.resolve("slow-fsync.so");
        Command.of(
                        "gcc",
                        "-shared",
                        "-fPIC",
                        "-DCONTROL_FILE=\"" + fsyncControl() + "\"",
                        "-o",
                        library.toString(),
                        "src/test/c/slow_fsync.c")
                .output();
        cluster.end(1);
        cluster.restartWith(1, "LD_PRELOAD=" + library);
        awaitStatus("Master: +n1.*ocf:a +started +n1 ");
        try {
            freezeMaster("ocf:b n3");
            assertThat(runsOn("b")).containsExactly(3);
            awaitStatus("HA on this node is stalled.*ocf:a +stale ");
        } finally {
            Files.delete(fsyncControl());
        }
        awaitStatus("Master: +n1.*ocf:a +started +n1 ");
        Await.until("n1 has restarted the service that died", () -> runsOn("a").equals(List.of(1)));
    }

    @Test
    @Order(10)
    void aNodeWhoseDiskStaysFrozenIsFenced() throws Exception {
        long pid = cluster.pid(1);
        try {
            freezeMaster("ocf:b n2");
            Await.within(
                    Duration.ofMinutes(4),
                    "the service is recovered",
                    () -> cluster.shell(2, "ha:status").output().matches("(?s).*ocf:a +started +n[23] .*"));
            assertThat(cluster.shell(2, "fence:history").output()).containsPattern("n1 +reboot +power");
        } finally {
            Files.delete(fsyncControl());
        }
        Await.until(
                "n1 has exited",
                () -> ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty());
        Files.deleteIfExists(machine(1).resolve("a"));
        cluster.restart(1);
        awaitStatus("n1 online");
    }

    private static Path fsyncControl() {
        return folder.resolve("fsync");
    }

    /** The service of n1 dies, which n1 cannot report. Another master carries out a relocation. */
    private static void freezeMaster(String relocation) throws Exception {
        Files.writeString(fsyncControl(), "frozen");
        Files.delete(machine(1).resolve("a"));
        cluster.shell(2, "ha:relocate " + relocation);
        Await.match(
                "Master: +n2.*ocf:a +fence +n1 .*HA on n1 is stalled.*" + relocation.replace(" ", " +started +"),
                () -> cluster.shell(2, "ha:status").output());
    }

    @Test
    @Order(11)
    void rulesAreFollowedAtOnce() throws Exception {
        Files.writeString(cluster.file(1, "ha/rules.cfg"), """
                node-affinity: a-on-2
                	resources ocf:a
                	nodes n2
                resource-affinity: with-a
                	resources ocf:a,ocf:b
                	affinity positive
                """);
        awaitStatus("ocf:a +started +n2 .*ocf:b +started +n2 ");
        assertThat(runsOn("b")).containsExactly(2);
    }

    /** The machine is not switched off, but systemd says that it will be. */
    @Test
    @Order(12)
    void theServicesOfAMachineThatIsSwitchedOffGoToOthersAtOnce() throws Exception {
        var programs = Files.createDirectories(folder.resolve("bin"));
        var systemctl = programs.resolve("systemctl");
        Files.writeString(systemctl, "#!/bin/sh\necho 102 poweroff.target start waiting\n");
        Files.setPosixFilePermissions(systemctl, PosixFilePermissions.fromString("rwx------"));
        cluster.end(2);
        awaitStatus("ocf:a +freeze +n2 ");
        cluster.restart(2, programs);
        awaitStatus("ocf:a +started +n2 .*ocf:b +started +n2 ");
        cluster.end(2);
        assertThat(runsOn("a")).doesNotContain(2);
        assertThat(runsOn("b")).doesNotContain(2);
        awaitStatus("ocf:a +started +n[13] .*ocf:b +started +n[13] ");
        assertThat(cluster.shell(1, "fence:history").output()).doesNotContain("\nn2");
        cluster.restart(2);
        awaitStatus("ocf:a +started +n2 .*ocf:b +started +n2 ");
    }

    @Test
    @Order(13)
    void theServicesOfANodeThatDoesNotReturnFromARebootAreRecoveredWithoutADevice() throws Exception {
        var devices = Files.readString(cluster.file(1, "ha/fence.cfg"));
        Files.delete(cluster.file(1, "ha/fence.cfg"));
        cluster.shell(1, "settings:set org.quorate.ha restart.delay.seconds 10");
        var programs = folder.resolve("bin");
        Files.writeString(programs.resolve("systemctl"), "#!/bin/sh\necho 102 reboot.target start waiting\n");
        cluster.end(2);
        cluster.restart(2, programs);
        awaitStatus("ocf:a +started +n2 .*ocf:b +started +n2 ");
        cluster.end(2);
        assertThat(runsOn("a")).isEmpty();
        awaitStatus("ocf:a +started +n[13] .*ocf:b +started +n[13] ");
        assertThat(cluster.shell(1, "fence:history").output()).containsPattern("n2 +off +watchdog");
        Files.writeString(cluster.file(1, "ha/fence.cfg"), devices);
        cluster.restart(2);
        awaitStatus("ocf:a +started +n2 .*ocf:b +started +n2 ");
    }

    @Test
    @Order(14)
    void aNodeThatIsEditedOutOfTheNodeListStopsItsServices() throws Exception {
        var file = cluster.file(1, "corosync.conf");
        var text = Files.readString(cluster.configuration(1));
        Files.writeString(
                file,
                NodelistEdit.without(ClusterConfig.parse(text, "corosync.conf").document(), "n2")
                        .text());
        Await.until(
                "n2 runs nothing",
                () -> !runsOn("a").contains(2) && !runsOn("b").contains(2));
    }

    @Test
    @Order(15)
    void whatIsNotConfiguredAnyMoreIsStopped() throws Exception {
        configure("");
        Await.until(
                "nothing runs",
                () -> runsOn("a").isEmpty()
                        && runsOn("b").isEmpty()
                        && runsOn("c").isEmpty());
        awaitStatus("No services");
    }
}
