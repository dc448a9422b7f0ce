package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.packages.Debian;

/** Shows what the real-kernel VM adds to the containers. */
@Tag("system")
@Tag("extended")
class KernelVmTest {
    @Test
    void runsANodeLosesUnsyncedWritesAndIsResetByItsWatchdog(@TempDir Path directory) throws IOException {
        try (var vm = new KernelVm(directory)) {
            vm.boot();
            assertThat(vm.run("cat /proc/version /etc/os-release"))
                    .contains(
                            "debian-kernel@",
                            "VERSION_CODENAME=" + Debian.selected().suite());
            assertThat(vm.run("""
                    systemctl start quorate
                    echo stored >/etc/pve/probe
                    findmnt -no FSTYPE /etc/pve
                    cat /etc/pve/probe
                    """)).matches("fuse.*\nstored\n");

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
                    echo unsynced >unsynced
                    """);
            long acknowledged = vm.writerStatus().writes();
            vm.cutPower();

            vm.boot(KernelVm.WITHOUT_NODE);
            assertThat(vm.run("cat synced unsynced")).isEqualTo("synced\n");
            vm.run("udevadm settle; vgchange --activate y pve");
            var status = vm.startWriter("/dev/pve/disk");
            assertThat(status.found()).isGreaterThanOrEqualTo(acknowledged);
            assertThat(status.messages()).isEmpty();

            assertThat(vm.run("wdctl --settimeout 5")).contains("i6300ESB");
            // Closing the device without the magic character leaves the timer running.
            vm.attempt("echo >/dev/watchdog");
            assertThat(vm.awaitOff()).containsSubsequence("WATCHDOG", "SHUTDOWN guest-reset");
        }
    }
}
