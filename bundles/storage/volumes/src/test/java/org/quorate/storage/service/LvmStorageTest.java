package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.storage.service.Site.allocate;
import static org.quorate.storage.service.Site.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Volume;

class LvmStorageTest {
    private static final String CONFIG = "lvm: san\n\tvgname quoratetest\n\tshared 1\n";
    private static final String DISK = "quoratetest/vm-100-disk-0";

    /** Keeps the rows of lvs in a file, and refuses a change of metadata without the cluster lock. */
    private static final String LVM = """
            touch rows
            case "$*" in lvcreate*|lvremove*|*tag=*) test -e storage-san.lock || exit 9;; esac
            case "$*" in
            lvs*) cat rows;;
            lvcreate*) echo "  ${7#--name=};4194304;-wi-------;pve-vm-100,quorate-zeroing-on-n1;5" >> rows;;
            *--deltag*) sed -i 's/,quorate-zeroing-on-n1//' rows;;
            lvremove*) sed -i "/ ${3#*/};/d" rows;;
            esac""";

    private final Site site;
    private final NodeStorage node;

    LvmStorageTest(@TempDir Path directory) throws IOException {
        site = new Site(directory, CONFIG);
        site.program("lvm", LVM);
        site.program("blkdiscard", "test ! -e storage-san.lock");
        node = site.node("n1");
    }

    private List<String> changes() throws IOException {
        return site.calls().stream().filter(call -> !call.startsWith("lvm lvs")).toList();
    }

    @Test
    void aNewVolumeIsZeroedAndLeftInactive() throws Exception {
        var disk = allocate(node, "san", "", "");
        assertThat(disk)
                .isEqualTo(new Volume(
                        "san:vm-100-disk-0",
                        Path.of("/dev", DISK),
                        "raw",
                        "images",
                        4 << 20,
                        OptionalLong.of(100),
                        true));
        assertThat(changes().getFirst()).contains("lvcreate --activate=n --setautoactivation=n", "--size=2048s");
        assertThat(changes().stream().skip(1))
                .containsExactly(
                        "lvm lvchange --activate=y " + DISK,
                        "lvm lvchange --refresh " + DISK,
                        "blkdiscard --zeroout --force /dev/" + DISK,
                        "lvm lvchange --activate=n " + DISK,
                        "lvm lvchange --deltag=quorate-zeroing-on-n1 " + DISK);
        node.activate(disk.id());
        site.configure(CONFIG + "\tdisable\n");
        node.deactivate(disk.id());
        assertThat(changes())
                .endsWith(
                        "lvm lvchange --activate=y " + DISK,
                        "lvm lvchange --refresh " + DISK,
                        "lvm lvchange --activate=n " + DISK);
    }

    @Test
    void aVolumeThatCannotBeZeroedIsRemoved() throws Exception {
        site.program("blkdiscard", "echo I/O error >&2; exit 1");
        assertThatThrownBy(() -> allocate(node, "san", "", "")).hasMessageEndingWith("I/O error");
        assertThat(node.list("san")).isEmpty();
    }

    @Test
    void foreignOpenAndIncompleteVolumesAreProtected() throws Exception {
        Files.writeString(site.directory.resolve("rows"), """
                  root;512;-wi-ao----;;1
                  vm-100-disk-0;512;-wi-------;quorate-zeroing-on-n1;1
                  vm-100-disk-1;512;-wi-ao----;;1
                  vm-100-disk-2;512;Vwi-------;;1
                """);
        assertThat(node.list("san")).extracting(Volume::id).containsExactly("san:vm-100-disk-0", "san:vm-100-disk-1");
        assertThatThrownBy(() -> node.free("san:root")).hasMessageContaining("is not a volume name");
        assertThatThrownBy(() -> node.activate("san:vm-100-disk-0")).hasMessageContaining("has not finished");
        assertThatThrownBy(() -> node.free("san:vm-100-disk-1")).hasMessageContaining("is open on this node");
        assertThatThrownBy(() -> allocate(node, "san", "--force", "")).hasMessageContaining("is not a name for a disk");
        assertThatThrownBy(() -> allocate(node, "san", "", "qcow2")).hasMessageContaining("use raw");
        assertThatThrownBy(() -> site.node("n2").free("san:vm-100-disk-0"))
                .hasMessageContaining("n1 may still be zeroing");
        assertThat(changes()).isEmpty();

        site.configure(CONFIG + "\tsaferemove 1\n");
        node.free("san:vm-100-disk-0");
        assertThat(changes())
                .containsSubsequence("blkdiscard --zeroout --force /dev/" + DISK, "lvm lvremove --yes " + DISK);
    }

    /** Activation is switched off, so this checks the metadata commands and their output, without device-mapper. */
    @Test
    @Tag("system")
    void lvm2AcceptsTheCommands() throws Exception {
        assumeTrue(
                Files.isExecutable(Path.of("/sbin/lvm")) && Files.isWritable(Path.of("/dev/loop-control")),
                "root, lvm2 and loop devices");
        var device = run(
                "/sbin/losetup",
                "--find",
                "--show",
                site.write("pv", new byte[17 << 20]).toString());
        try {
            assertThat(node.activate(device).bytes()).isEqualTo(17 << 20);
            site.write("etc/lvm.conf", """
                    devices { global_filter = ["a|^%s$|", "r|.*|"] use_devicesfile = 0 obtain_device_list_from_udev = 0 hints = "none" }
                    global { activation = 0 event_activation = 0 locking_dir = "%s/locks" }
                    backup { backup = 0 archive = 0 }
                    """.formatted(device, site.directory).getBytes(UTF_8));
            site.program("lvm", "LVM_SYSTEM_DIR=$PWD/etc exec /sbin/lvm \"$@\"");
            assertThat(status(node, "san").problem()).isPresent();
            run(site.directory + "/bin/lvm", "vgcreate", "quoratetest", device);

            var disk = allocate(node, "san", "", "");
            assertThat(site.node("n2").activate(disk.id()).bytes()).isEqualTo(4 << 20);
            assertThat(node.content("san").getFirst().time()).isAfter(Instant.EPOCH);
            assertThat(node.status("san"::equals, true).getFirst().usage())
                    .contains(new StorageUsage(16 << 20, 4 << 20, 12 << 20));
            assertThatThrownBy(() -> node.allocate("san", 100, Optional.empty(), Optional.empty(), 1 << 30))
                    .hasMessageContaining("insufficient free space");
            node.free(disk.id());
            assertThat(node.list("san")).isEmpty();
        } finally {
            run("/sbin/losetup", "--detach", device);
        }
    }

    private static String run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
