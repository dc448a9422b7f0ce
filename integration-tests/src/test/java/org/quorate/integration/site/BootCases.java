package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The order of guests and storage at boot and shutdown, storage that is missing or hangs, and the priorities of workloads. */
interface BootCases {
    Site site();

    @Test
    default void guestsStartAfterTheirStorageAndStopBeforeIt() {
        try (var host = new StorageHost(site())) {
            var node = host.node();
            host.createVm(150, "local-dir", "--onboot 1 --startup order=2");
            host.createVm(151, "shared", "");
            host.createVm(152, "late", "--onboot 1 --startup order=1");
            node.run("qm start 150; ha-manager add vm:151 --max_restart 0 --max_relocate 0");
            node.await("ha-manager status", "vm:151 \\(n3, started");

            host.rebootWithStorageHeld();
            assertThat(host.guestsAtStorageStop()).isEqualTo("drbd.service 0\ndrbd@r0.service 0\n");
            node.await("ha-manager status", "quorate-guests.service has not started");
            assertThat(host.runningVms()).isEmpty();

            host.releaseStorage();
            node.await("ha-manager status", "vm:151 \\(n3, started");
            node.await("quorate doctor", "guest 152 waits for its storage: storage 'late' is not available");
            host.awaitRunningVms(150, 151);
            node.run("mount --bind /srv/late.disk /srv/late");
            host.awaitRunningVms(150, 151, 152);
            for (int id : List.of(150, 151, 152)) {
                assertThat(host.priorities("/var/lib/quorate/run/qemu/" + id + "/pid"))
                        .startsWith("0 0 none")
                        .contains("/machine.slice/quorate-vm-" + id + "-");
            }
            assertThat(node.run("journalctl -b")).doesNotContainIgnoringCase("ordering cycle");
        }
    }

    @Test
    default void guestsShutDownBeforeTheirStorageEvenIfTheNodeWasStopped() {
        try (var host = new StorageHost(site())) {
            var node = host.node();
            host.createVm(151, "shared", "");
            site().guest(150).withOneDisk().startOn(node).awaitProgress();
            node.run("qm start 151; systemctl stop pve-cluster");

            host.rebootWithStorageHeld();
            assertThat(host.guestsAtStorageStop()).isEqualTo("drbd.service 0\ndrbd@r0.service 0\n");
            assertThat(node.run("journalctl -t stop-guests"))
                    .contains("VM 150 has shut down", "VM 151 is paused; stopping it");
        }
    }

    @Test
    default void workloadsOutliveARestartAndAnUpgradeAndHaveOrdinaryPriorities() {
        try (var host = new StorageHost(site())) {
            var node = host.node();
            node.run("""
                    printf '[Service]\\nNice=-3\\nIOSchedulingClass=best-effort\\nIOSchedulingPriority=0\\n' >/run/protection.conf
                    install -D /run/protection.conf /run/systemd/system/quorate.service.d/protection.conf
                    systemctl daemon-reload
                    systemctl restart quorate""");
            site().awaitHealthy();
            host.createVm(150, "local-dir", "");
            host.createVm(151, "shared", "");
            host.addDaemon();
            node.run("qm start 150; ha-manager add vm:151");
            node.await("ha-manager status", "ocf:daemon \\(n3, started.*vm:151 \\(n3, started");
            assertThat(host.priorities("/run/daemon.pid"))
                    .startsWith("0 0 none")
                    .contains("/system.slice/quorate-ocf-daemon-");
            assertThat(host.priorities("/var/lib/quorate/run/qemu/150/pid")).startsWith("0 0 none");

            var processes = "pgrep qemu-system; pgrep -F /run/daemon.pid";
            var before = node.run(processes);
            node.run("systemctl restart quorate drbd; dpkg --install /share/first/quorate_*.deb");
            site().awaitHealthy();
            assertThat(node.run(processes)).isEqualTo(before);
            node.run("systemctl restart quorate-guests");
            host.awaitRunningVms(151);
            node.run("qm start 150; ha-manager set vm:151 --state stopped");
            host.awaitRunningVms(150);
        }
    }

    @Test
    default void anEvacuatedGuestReturnsAfterTheStorageServicesAndOneStartedByHandIsShutDown() {
        try (var host = new StorageHost(site())) {
            var node = host.node();
            host.createVm(150, "local-dir", "");
            host.createVm(151, "shared", "--freeze 0");
            node.run("echo 'ha: shutdown_policy=migrate' >/etc/pve/datacenter.cfg; ha-manager add vm:151");
            node.await("ha-manager status", "vm:151 \\(n3, started");

            host.rebootWithStorageHeld();
            assertThat(host.guestsAtStorageStop()).isEqualTo("drbd.service 0\ndrbd@r0.service 0\n");
            node.await("journalctl -b -u quorate", "vm:151 cannot start here yet");
            node.await("ha-manager status", "vm:151 \\(n[12], started");
            node.run("qm start 150");
            host.rebootWithStorageHeld();
            node.await("quorate timeline --type guest.stopped", "VM 150 was stopped");

            host.releaseStorage();
            node.await("ha-manager status", "vm:151 \\(n3, started");
        }
    }

    @Test
    default void anHaGuestMovesToANodeThatHasItsStorage() {
        try (var host = new StorageHost(site())) {
            var node = host.node();
            host.createVm(151, "late", "");
            node.run("""
                    cp -a /srv/late.disk /share/late
                    umount /srv/late
                    pvesh set /storage/late --shared 1
                    ha-manager add vm:151 --max_restart 0 --max_relocate 0""");
            site().node(2).run("mkdir -p /srv/late; mount --bind /share/late /srv/late");
            node.await("ha-manager status", "storage 'late' is not available on n3");
            node.await("ha-manager status", "vm:151 \\(n2, started");
        }
    }

    @Test
    default void aFileSystemThatHangsBlocksOnlyItsOwnGuests() {
        try (var host = new StorageHost(site())) {
            var node = host.node();
            host.createVm(150, "local-dir", "");
            host.createVm(152, "late", "");
            host.serveOverFuse(152);
            host.hangLateStorage();

            var blocked = node.start("qm start 152");
            node.run("qm start 150");
            assertThat(blocked.finish().output()).contains("does not respond");
            node.run("qm stop 150; qm start 150");
            assertThat(host.runningVms()).isEqualTo("150");

            host.resumeLateStorage();
            node.await("qm start 152; echo running", "running\n$");
            host.awaitRunningVms(150, 152);
        }
    }

    @Test
    default void haAndTheNodesRestartContinueWhileAFileSystemHangs() {
        try (var host = new StorageHost(site())) {
            var node = host.node();
            host.createVm(150, "local-dir", "--onboot 1");
            host.createVm(151, "shared", "");
            for (int id = 152; id <= 155; id++) {
                host.createVm(id, "late", "");
            }
            host.serveOverFuse(155);
            node.run("qm start 150; qm start 155");
            host.hangLateStorage();

            var blocked =
                    List.of(node.start("qm start 152"), node.start("qm destroy 153"), node.start("pvesm list late"));
            node.run("ha-manager add vm:154; ha-manager add vm:151");
            node.await(
                    "ha-manager status",
                    "vm:151 \\(n3, started.*storage 'late' is not available on n3: it does not respond");
            blocked.forEach(job -> assertThat(job.finish().output()).contains("does not respond"));
            assertThat(node.run("qm stop 150; qm start 150; qm list; pvesh get /nodes/n3/qemu --output-format json"))
                    .contains("155");
            assertThat(node.run("pvesm status"))
                    .containsPattern("late +dir +inactive")
                    .containsPattern("shared +dir +active");
            node.await("quorate doctor", "storage 'late' is inactive: it does not respond");
            node.run("systemctl restart quorate");
            assertThat(node.run("journalctl -b -u quorate")).doesNotContain("did not finish within", "timed out");
            site().awaitHealthy();

            var stopAll = node.start("pvenode stopall");
            stopAll.await("continuing without waiting for VM 155");
            node.await("qm status 150", "stopped");
            host.resumeLateStorage();
            stopAll.output();
            node.await("ha-manager status", "vm:154 \\(n3, started");
        }
    }
}
