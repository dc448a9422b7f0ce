package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.packages.Debian;

/** Runs a node with an HA guest under KVM through a power cut and a watchdog reset. One test, because a node's start takes minutes. */
@Tag("system")
@Tag("safety")
@Tag("soak")
class KernelVmTest {
    private static final int LEASE_SECONDS = 300;
    private static final int STOP_SECONDS = 300;
    private static final int IPMI_SECONDS = 70;

    /** The timeouts allow for emulation. So does the accelerator, because the probe for KVM limits its processor time. */
    private static final Map<String, String> FILES = Map.of(
            "/etc/corosync/corosync.conf",
            """
            totem {
              version: 2
              cluster_name: kernel
              config_version: 1
              transport: udpu
              token: 60000
            }
            nodelist {
              node {
                name: n1
                nodeid: 1
                ring0_addr: 192.168.15.1
              }
            }
            quorum {
              provider: corosync_votequorum
            }
            """,
            "/etc/corosync/quorate.json",
            """
            {
              "org.quorate.ha": { "watchdog": "/dev/watchdog", "lease.seconds": %d, "timeout.seconds": %d },
              "org.quorate.guest.qemu": { "accelerator": "kvm" }
            }
            """.formatted(LEASE_SECONDS, STOP_SECONDS),
            "/etc/modprobe.d/ipmi_watchdog.conf",
            "options ipmi_watchdog action=none timeout=" + IPMI_SECONDS + "\n");

    private static final String WATCHDOG_DRIVERS = "ls /sys/module | grep -xE 'softdog|i6300esb|ipmi_watchdog' || true";
    private static final String GUEST_WRITER = "/opt/site/guest-run 100 '" + WriterStatus.COMMAND + "'";

    /** The numbers of the last acknowledged writes. */
    private record Acknowledged(long files, long volume, long guest) {}

    @Test
    void anHaGuestUnderKvmSurvivesAPowerCutAndAFrozenNodeIsReset(@TempDir Path directory) throws IOException {
        try (var vm = new KernelVm(directory, FILES)) {
            try {
                vm.boot("modprobe.blacklist=i6300esb");
                softdogIsLoadedAtBoot(vm);
                theGuestWaitsForAUsableWatchdog(vm);
                theGuestRunsUnderKvm(vm);
                var acknowledged = saveDisksUnderWrites(vm);
                theBmcResetsAFrozenNode(vm);

                vm.restoreDisks();
                vm.boot(KernelVm.WITHOUT_NODE);
                softdogYieldsToTheHardware(vm);
                nothingAcknowledgedIsLost(vm, acknowledged);
            } catch (AssertionError | RuntimeException e) {
                if (vm.isOn()) {
                    vm.attempt("journalctl --no-pager -n 100 -u quorate");
                }
                throw e;
            }
        }
    }

    private static void softdogIsLoadedAtBoot(KernelVm vm) {
        assertThat(vm.run("cat /proc/version /etc/os-release"))
                .contains(
                        "debian-kernel@",
                        "VERSION_CODENAME=" + Debian.selected().suite());
        vm.run("""
                ip link add bond1 type bond mode 802.3ad
                ip link add link bond1 name bond1.5 master vmbr0 type vlan id 5
                systemctl start quorate
                """);
        vm.await("sleep 5; " + WATCHDOG_DRIVERS, "^softdog\n$");
    }

    private static void theGuestWaitsForAUsableWatchdog(KernelVm vm) {
        vm.await("sleep 5; cp /opt/site/storage.cfg /etc/pve && echo copied", "copied");
        vm.run("""
                echo WATCHDOG_MODULE=ipmi_watchdog >/etc/default/pve-ha-manager
                rmmod softdog
                /opt/site/create-guest --one-disk 100
                ha-manager add vm:100
                """);
        var findings = vm.await("quorate doctor", "vm:100: waiting for the watchdog of n1");
        assertThat(findings)
                .contains(
                        "n1 takes no services",
                        "ipmi_watchdog has action=none",
                        "bond1 is a bond of mode 802.3ad with LACP rate slow");
        assertThat(vm.run("ha-manager status")).contains("watchdog unusable");
        assertThat(vm.run(WATCHDOG_DRIVERS + "; cat /proc/[0-9]*/comm 2>/dev/null | grep qemu || true"))
                .isEqualTo("ipmi_watchdog\n");
        vm.run("echo -n reset >/sys/module/ipmi_watchdog/parameters/action");
    }

    private static void theGuestRunsUnderKvm(KernelVm vm) {
        var status = WriterStatus.parse(vm.await("sleep 10; " + GUEST_WRITER, "^found=0 writes=[1-9]"));
        assertThat(status.messages()).isEmpty();
        assertThat(vm.run("ls -l /proc/[0-9]*/fd 2>/dev/null | grep -o 'kvm-vcpu.*'"))
                .contains("kvm-vcpu:0");
        assertThat(vm.run("""
                cat /proc/$(systemctl show -P MainPID quorate)/oom_score_adj
                cat /proc/$(cat /var/lib/quorate/run/qemu/100/pid)/{oom_score_adj,cgroup}
                """)).startsWith("-900\n0\n0::/machine.slice/quorate-vm-100-");
        assertThat(vm.run("cat /etc/pve/nodes/n1/lrm_status"))
                .contains("\"watchdog\":" + (LEASE_SECONDS + STOP_SECONDS + 2 * IPMI_SECONDS + 5));
    }

    private static Acknowledged saveDisksUnderWrites(KernelVm vm) {
        assertThat(vm.run("""
                vgcreate pve /dev/vdb
                lvcreate --thinpool data --size 256M pve
                lvcreate --thin --virtualsize 64M --name disk pve/data
                dmsetup table pve-disk
                """)).contains(" thin ");
        vm.startWriter("/dev/pve/disk");
        vm.run("""
                sysctl vm.dirty_writeback_centisecs=0
                echo synced >synced
                touch unsynced
                sync
                for ((i = 1; ; i++)); do echo $i >>/etc/pve/writes; echo $i >>/run/acknowledged; done >/dev/null 2>&1 &
                """);
        vm.await("sleep 5; grep -x 30 /run/acknowledged", "^30");
        long guest = WriterStatus.parse(vm.run(GUEST_WRITER)).writes();
        long volume = vm.writerStatus().writes();
        // Appends, because ext4 writes a truncated file back when it is closed.
        var files = vm.run("echo unsynced >>unsynced; tail -n 1 /run/acknowledged");
        vm.saveDisks();
        return new Acknowledged(Long.parseLong(files.strip()), volume, guest);
    }

    private static void theBmcResetsAFrozenNode(KernelVm vm) throws IOException {
        // The machine must first outlive the timeout, which shows that the node feeds the device.
        vm.run("sleep " + IPMI_SECONDS + "; kill -STOP $(systemctl show --property MainPID --value quorate)");
        assertThat(vm.awaitOff()).containsExactly("SHUTDOWN guest-reset");
        assertThat(vm.console()).doesNotContain("reboot:", "Kernel panic");
    }

    private static void softdogYieldsToTheHardware(KernelVm vm) {
        assertThat(vm.run("""
                rm /etc/default/pve-ha-manager
                /usr/lib/quorate/libexec/load-watchdog /dev/watchdog
                """ + WATCHDOG_DRIVERS)).isEqualTo("i6300esb\n");
    }

    private static void nothingAcknowledgedIsLost(KernelVm vm, Acknowledged acknowledged) {
        assertThat(vm.run("cat synced unsynced")).as("unsynced data is lost").isEqualTo("synced\n");
        vm.run("vgchange --activate y pve");
        assertIntact(vm, "/dev/pve/disk", acknowledged.volume());
        assertIntact(
                vm,
                vm.run("losetup --find --show /srv/disks/images/100/vm-100-disk-0.raw")
                        .strip(),
                acknowledged.guest());
        vm.run("quorate export /root/files");
        assertThat(vm.run("cat /root/files/writes").lines().map(Long::valueOf))
                .startsWith(
                        LongStream.rangeClosed(1, acknowledged.files()).boxed().toArray(Long[]::new));
    }

    private static void assertIntact(KernelVm vm, String device, long acknowledged) {
        var status = vm.startWriter(device);
        assertThat(status.found()).isGreaterThanOrEqualTo(acknowledged);
        assertThat(status.messages()).isEmpty();
        vm.stopWriter();
    }
}
