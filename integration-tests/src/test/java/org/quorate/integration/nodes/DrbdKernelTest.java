package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * DRBD, LVM and softdog of Debian's kernel, in two virtual machines. The nodes run on the host, because they are too slow under emulation.
 * They call the machines' programs through wrappers, and read a copy of the machines' {@code /proc} and {@code /sys}.
 */
@Tag("system")
@Tag("safety")
@Tag("soak")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DrbdKernelTest {
    private static final DrbdMachines DRBD = new DrbdMachines();

    @BeforeAll
    static void boot() throws IOException {
        DRBD.start();
    }

    @AfterAll
    static void stop() {
        DRBD.close();
    }

    @Test
    @Order(1)
    void drbdBehavesLikeTheStandIn() throws Exception {
        new DrbdBehavior(DRBD).verify();
    }

    @Test
    @Order(2)
    void aSplitBrainIsShownAndResolved(@TempDir Path directory) throws Exception {
        try (var cluster = TestCluster.startTwo(directory)) {
            for (int node = 1; node <= 2; node++) {
                succeed(cluster, node, "settings:set org.quorate.storage.drbd root " + DRBD.root(node));
            }
            awaitState(cluster, "connected");
            resolveARawDevice(cluster);
            resolveAVolumeGroup(cluster);
        }
    }

    /** The command runs on the node whose data is kept. */
    private static void resolveARawDevice(TestCluster cluster) throws Exception {
        splitBrain(cluster, "/dev/drbd0");
        DRBD.startGuest(2, 100);
        assertThat(refusal(cluster, 1, "n1")).containsPattern("VM 100, process \\d+ \\(sh\\), has /dev/drbd0 open");

        // The kernel refuses if the node's scan misses the process.
        DRBD.shell(2, "snapshot");
        assertThat(cluster.shell(1, "drbd:resolve r0 --keep n1 --yes").toString())
                .contains("a step failed on n2", "Device is held open by someone", "No data was discarded.");
        assertThat(read(2, "/dev/drbd0")).isEqualTo("written on n2");

        DRBD.stopGuest(2);
        assertThat(succeed(cluster, 1, "drbd:resolve r0 --keep n1 --yes"))
                .containsSubsequence(
                        "Step 1 on n2: drbdadm secondary r0",
                        "on n2: drbdadm -- --discard-my-data connect r0",
                        "on n1: drbdadm connect r0",
                        "on n2: drbdadm primary r0",
                        "The split brain is resolved");
        awaitState(cluster, "connected");
        assertThat(read(1, "/dev/drbd0")).isEqualTo(read(2, "/dev/drbd0")).isEqualTo("written on n1");
    }

    /** The command runs on the node whose data is discarded. */
    private static void resolveAVolumeGroup(TestCluster cluster) throws Exception {
        var disk = "/dev/drbd-vg/vm-101-disk-0";
        var volume = "/dev/drbd-vg/data";
        DRBD.shell(1, """
                set -e
                lvm vgcreate --physicalextentsize 1m drbd-vg /dev/drbd0
                lvm lvcreate --size 2m --name vm-101-disk-0 drbd-vg
                lvm lvcreate --size 4m --name data drbd-vg
                mke2fs /dev/drbd-vg/data
                """);
        DRBD.shell(2, "lvm vgchange --activate=y drbd-vg");
        splitBrain(cluster, disk);
        DRBD.shell(1, "mount -t ext4 " + volume + " /mnt");
        DRBD.startGuest(1, 101, disk);
        assertThat(refusal(cluster, 1, "n2"))
                .contains("has logical volume drbd-vg/vm-101-disk-0 of guest 101 open")
                .contains("logical volume drbd-vg/data is mounted at /mnt");

        DRBD.shell(1, "umount /mnt");
        DRBD.stopGuest(1);
        assertThat(succeed(cluster, 1, "drbd:resolve r0 --keep n2 --yes"))
                .containsSubsequence(
                        "Step 1 on n1: lvm lvchange --activate=n drbd-vg/data",
                        "Step 2 on n1: lvm lvchange --activate=n drbd-vg/vm-101-disk-0",
                        "Step 3 on n1: drbdadm secondary r0",
                        "The split brain is resolved");
        awaitState(cluster, "connected");
        DRBD.shell(1, "lvm vgchange --activate=y drbd-vg");
        assertThat(read(1, disk)).isEqualTo(read(2, disk)).isEqualTo("written on n2");
    }

    /** Writes on both primaries while the link is down, and waits until DRBD has refused to connect them. */
    private static void splitBrain(TestCluster cluster, String device) throws Exception {
        DRBD.link(false);
        for (int node = 1; node <= 2; node++) {
            int machine = node;
            Await.match("WFConnection", () -> DRBD.shell(machine, "drbdadm cstate r0"));
            DRBD.shell(node, "dmesg -c; echo written on n" + node + " | dd conv=fsync of=" + device);
        }
        awaitState(cluster, "split-brain");
        DRBD.link(true);
        Await.match("Split-Brain detected but unresolved", () -> DRBD.shell(1, "dmesg") + DRBD.shell(2, "dmesg"));
        for (int node = 1; node <= 2; node++) {
            int machine = node;
            Await.match("StandAlone|WFConnection", () -> DRBD.shell(machine, "drbdadm cstate r0"));
        }
        Await.match("split-brain[^\n]*StandAlone", () -> succeed(cluster, 2, "drbd:status"));
    }

    private static String read(int node, String device) {
        return DRBD.shell(node, "blockdev --flushbufs " + device + " && head -n 1 " + device)
                .strip();
    }

    private static void awaitState(TestCluster cluster, String state) {
        Await.match(
                "r0 +" + state + " +n1 +Primary .*r0 +" + state + " +n2 +Primary ",
                () -> succeed(cluster, 1, "drbd:status"));
    }

    private static String refusal(TestCluster cluster, int node, String keep) throws Exception {
        var result = cluster.shell(node, "drbd:resolve r0 --keep " + keep + " --yes");
        assertThat(result.exitCode()).as(result.toString()).isNotZero();
        assertThat(result.toString()).contains("is in use", "Nothing was changed.");
        for (int machine = 1; machine <= 2; machine++) {
            assertThat(DRBD.shell(machine, "drbdadm role r0")).isEqualTo("Primary/Unknown\n");
        }
        return result.toString();
    }

    private static String succeed(TestCluster cluster, int node, String command) throws Exception {
        var result = cluster.shell(node, command);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.output();
    }

    /** The machine loads softdog with {@code soft_margin=15}. */
    @Test
    @Order(3)
    void softdogReportsItsTimeoutAndResetsTheMachine() throws IOException {
        var root = DRBD.root(1);
        var bundles = Program.ofDistribution().path().resolveSibling("../system");
        for (var name : new String[] {"org.quorate.spi", "org.quorate.ha"}) {
            try (var jars = Files.newDirectoryStream(bundles, name + "-*.jar")) {
                Files.copy(jars.iterator().next(), root.resolve(name + ".jar"));
            }
        }
        var classPath = "%1$s:%1$s/org.quorate.spi.jar:%1$s/org.quorate.ha.jar";
        var javac = ToolProvider.findFirst("javac").orElseThrow();
        String[] arguments = {
            "-cp", classPath.formatted(root), "-d", root.toString(), "src/test/drbd/WatchdogProbe.java"
        };
        assertThat(javac.run(System.out, System.err, arguments)).isZero();

        var output = DRBD.shell(
                1,
                "/jdk/bin/java -Xint -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED -cp "
                        + classPath.formatted("/host") + " org.quorate.ha.service.WatchdogProbe");

        assertThat(output).isEqualTo("""
                ioctl on /dev/null: OptionalInt.empty
                ioctl on /dev/watchdog: OptionalInt[15]
                inactive
                timeout PT15S
                active
                inactive
                """);
        assertThat(DRBD.awaitReset(1)).contains("softdog: Initiating system reboot");
    }
}
