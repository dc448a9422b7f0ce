package org.quorate.storage.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.storage.drbd.core.Recorded;

class DeviceUsersTest {
    @TempDir
    Path root;

    @BeforeEach
    void createDevice() throws IOException {
        write("sys/class/block/drbd0/dev", "147:0\n");
    }

    @Test
    void otherDevicesAreIgnored() throws IOException {
        process(7, "dd", "dd\0", "/dev/drbd01");
        write("proc/7/mountinfo", "30 1 147:1 / /srv rw - ext4 /dev/drbd1 rw\n");

        assertThat(scan().users()).isEmpty();
    }

    @Test
    void findsAProcess() throws IOException {
        process(7, "dd", "dd\0-pidfile\0/run/100.pid\0", "/dev/drbd0");

        assertThat(scan().users()).containsExactly("process 7 (dd) has /dev/drbd0 open");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-mon\0chardev=qmp\0-pidfile\0/var/run/qemu-server/100.pid",
                "-qmp\0none\0-pidfile\0/var/lib/quorate/run/qemu/100/pid"
            })
    void findsAVmOfProxmoxOrQuorateOnALogicalVolume(String arguments) throws IOException {
        mapped(3, "drbd0", "drbd--vg-vm--100--disk--0", "LVM-abc");
        process(7, "kvm", "kvm\0" + arguments + "\0", "/dev/dm-3");

        assertThat(scan().users())
                .containsExactly("VM 100, process 7 (kvm), has logical volume drbd-vg/vm-100-disk-0 of guest 100 open");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/lxc/101/ns/init.scope", "/lxc.payload.101", "/quorate-5f3a0c12-ct101/ns"})
    void findsAContainerByTheMountInItsNamespace(String cgroup) throws IOException {
        mapped(3, "drbd0", "vg-root", "LVM-abc");
        write("proc/8/cgroup", "0::" + cgroup + "\n");
        write("proc/8/mountinfo", "412 300 253:3 / / rw,relatime - ext4 /dev/mapper/vg-root rw\n");

        assertThat(scan().users()).containsExactly("logical volume vg/root is mounted at / in container 101");
    }

    @Test
    void listsAMountOnceForAllProcesses() throws IOException {
        for (int process = 1; process <= 2; process++) {
            write("proc/" + process + "/mountinfo", "30 1 147:0 / /srv rw shared:1 - ext4 /dev/drbd0 rw\n");
        }

        assertThat(scan().users()).containsExactly("/dev/drbd0 is mounted at /srv");
    }

    @Test
    void idleLogicalVolumesAreNoUsers() throws IOException {
        mapped(3, "drbd0", "drbd--vg-vm--100--disk--0", "LVM-abc");
        mapped(4, "drbd0", "drbd--vg-data", "LVM-abd");

        assertThat(scan().users()).isEmpty();
        assertThat(scan().logicalVolumes()).containsExactly("drbd-vg/data", "drbd-vg/vm-100-disk-0");
    }

    @Test
    void anotherStackedDeviceIsAUser() throws IOException {
        mapped(3, "drbd0", "vg-data", "LVM-abc");
        mapped(4, "dm-3", "secret-data", "CRYPT-LUKS2-abc");

        assertThat(scan().users()).containsExactly("the device /dev/mapper/secret-data is stacked on it");
        assertThat(scan().logicalVolumes()).isEmpty();
    }

    private DeviceUsers scan() throws IOException {
        return new DeviceUsers(root, Recorded.of("split-brain-dual-primary.b").copy());
    }

    private void mapped(int minor, String below, String name, String uuid) throws IOException {
        var device = "sys/class/block/dm-" + minor;
        write(device + "/dev", "253:" + minor + "\n");
        write(device + "/dm/name", name + "\n");
        write(device + "/dm/uuid", uuid + "\n");
        write("sys/class/block/" + below + "/holders/dm-" + minor, "");
    }

    private void process(int id, String name, String arguments, String device) throws IOException {
        write("proc/" + id + "/comm", name + "\n");
        write("proc/" + id + "/cmdline", arguments);
        var descriptors = Files.createDirectory(root.resolve("proc/" + id + "/fd"));
        Files.createSymbolicLink(descriptors.resolve("3"), Path.of(device));
    }

    private void write(String name, String text) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
