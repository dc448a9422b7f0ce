package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses thin and thick logical volumes with a real device-mapper. One test, because a node's start takes minutes. */
@Tag("system")
@Tag("safety")
@Tag("soak")
class ThinPoolTest {
    /** Fills all extents with the data of "deleted volumes", and creates a pool with one disk. */
    private static final String CREATE_POOL = """
            yes | dd of=/dev/vdb bs=1M count=160 iflag=fullblock conv=fsync status=none
            pvcreate --yes --setphysicalvolumesize 160M /dev/vdb
            vgcreate pve /dev/vdb
            lvcreate --thinpool data --size 32M --errorwhenfull y pve
            lvcreate --thin --virtualsize 4M --name vm-100-disk-0 pve/data
            seq 200000 >/root/image.raw
            truncate -s 4M /root/image.raw
            dd if=/root/image.raw of=/dev/pve/vm-100-disk-0 bs=1M conv=fsync
            lvchange --setautoactivation n pve/data pve/vm-100-disk-0
            sync
            """;

    private static final String ACTIVE = "lvs --noheadings -o lv_name -S lv_active=active pve";

    @Test
    void disksWorkAfterARebootAndSurviveAFullPool(@TempDir Path directory) throws IOException {
        try (var vm = new KernelVm(directory)) {
            vm.boot(KernelVm.WITHOUT_NODE);
            vm.run(CREATE_POOL);
            vm.cutPower();
            vm.boot();
            vm.run("systemctl start quorate");
            vm.await("sleep 5; mountpoint -q /etc/pve && touch /etc/pve/storage.cfg && echo writable", "^writable");
            assertThat(vm.run(ACTIVE)).doesNotContain("data", "disk");
            vm.run("""
                    printf 'lvmthin: thin\n\tvgname pve\n\tthinpool data\n\nlvm: thick\n\tvgname pve\n' >/etc/pve/storage.cfg
                    qm create 100 --memory 32 --kvm 0 --virtio0 thin:vm-100-disk-0 --virtio1 thick:0,import-from=/root/image.raw
                    """);
            vm.run("qm template 100; qm clone 100 101 --full 1");
            // The node deactivates the volumes after the task has ended.
            vm.await(ACTIVE, "\\A\\s*data\\s*\\z");
            assertThat(vm.run("vgchange --activate ay pve; " + ACTIVE)).doesNotContain("disk");
            vm.run("qm start 101; qm resize 101 virtio0 12M; qm resize 101 virtio1 12M");
            assertCloneIsIntact(vm);
            aFullPoolFailsCleanly(vm);
            assertCloneIsIntact(vm);
        }
    }

    private static void assertCloneIsIntact(KernelVm vm) {
        assertThat(vm.run("""
                truncate -s 12M /root/image.raw
                for disk in /dev/pve/vm-101-*; do blockdev --flushbufs $disk; cmp $disk /root/image.raw; echo same; done
                """)).isEqualTo("same\nsame\n");
    }

    private static void aFullPoolFailsCleanly(KernelVm vm) {
        vm.run("yes | dd of=/root/large.raw bs=1M count=40 iflag=fullblock status=none");
        var failed = vm.attempt("qm importdisk 101 /root/large.raw thin");
        assertThat(failed.exitCode()).isNotZero();
        assertThat(failed.output()).contains("No space left on device");
        assertThat(vm.run("lvs pve")).doesNotContain("vm-101-disk-2");

        vm.run("""
                lvcreate --thin --virtualsize 40M --name vm-102-disk-0 pve/data
                dd if=/root/large.raw of=/dev/pve/vm-102-disk-0 bs=1M oflag=direct || true
                """);
        assertThat(vm.run("pvesm status --storage thin")).contains("100.00%");
        assertThat(vm.attempt("pvesm alloc thin 102 vm-102-disk-1 4M").output()).contains("pve/data is full");
        vm.run("pvesm free thin:vm-102-disk-0; pvesm alloc thin 102 vm-102-disk-1 4M");
    }
}
