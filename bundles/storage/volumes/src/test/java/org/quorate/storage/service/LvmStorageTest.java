package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.storage.service.Site.allocate;
import static org.quorate.storage.service.Site.run;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Volume;

class LvmStorageTest {
    private static final String CONFIG = "lvm: san\n\tvgname quoratetest\n\tshared 1\n";
    private static final String THIN = "\nlvmthin: thin\n\tvgname quoratetest\n\tthinpool data\n";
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
            var neighbor = allocate(node, "san", "vm-100-cloudinit", "");
            assertThat(node.resize(disk.id(), 5 << 20, true).bytes()).isEqualTo(8 << 20);
            assertThat(String.join("\n", changes()))
                    .containsSubsequence(
                            "blkdiscard --zeroout --force /dev/quoratetest/vm-100-resize-",
                            "lvextend",
                            device + ":2-2");
            assertThatThrownBy(() -> node.resize(disk.id(), 1 << 30, false))
                    .hasMessageContaining("insufficient free space");
            assertThat(node.makeTemplate(disk.id()).id()).isEqualTo("san:base-100-disk-0");
            node.free("san:base-100-disk-0");
            node.free(neighbor.id());
            assertThat(node.list("san")).isEmpty();
        } finally {
            run("/sbin/losetup", "--detach", device);
        }
    }

    /** LVM cannot create a thin pool without the kernel's driver, so {@code ThinPoolTest} runs the real commands. */
    @Test
    void aThinVolumeIsNotZeroedAndItsPoolIsActivatedOnFirstUse() throws Exception {
        site.configure(THIN);
        site.program("lvm", """
                touch rows percent
                case "$*" in
                *data_percent*) echo "4096;twi-a-tz--;$(cat percent)";;
                lvchange*/data) echo 25.00 >percent;;
                lvs*) cat rows;;
                lvcreate*) echo "${5#--name=};4194304;Vwi---tz--;;5" >rows;;
                lvremove*) rm rows;;
                esac""");
        assertThat(status(node, "thin").usage()).isEmpty();
        var disk = node.activate(allocate(node, "thin", "", "").id());
        assertThat(status(node, "thin").usage()).contains(new StorageUsage(4096, 1024, 3072));
        node.free(disk.id());
        assertThat(changes())
                .hasSize(6)
                .endsWith(
                        "lvm lvchange --setautoactivation=n " + DISK,
                        "lvm lvchange --activate=y --ignoreactivationskip " + DISK,
                        "lvm lvchange --activate=n " + DISK,
                        "lvm lvremove --yes " + DISK);
    }

    @ParameterizedTest
    @CsvSource({"twi-aotzD-;100.00, is full", "twi-aotzM-;5.00, metadata", "twi-aot---;5.00, lvchange --zero y"})
    void anUnsafeThinPoolTakesNoVolumes(String state, String message) throws Exception {
        site.configure(THIN);
        site.program("lvm", "echo '4194304;" + state + "'");
        assertThatThrownBy(() -> allocate(node, "thin", "", "")).hasMessageContaining(message);
        site.configure(THIN + "\tshared 1\n");
        assertThatThrownBy(() -> node.list("thin")).hasMessageContaining("cannot share a thin pool");
        assertThat(changes()).isEmpty();
    }

    @Test
    void aFailedCephStorageDoesNotProtectADiskOfTheSameName() throws Exception {
        site.configure(CONFIG + "\nrbd: ceph\n\tmonhost !\n");
        site.files.put("nodes/n1/qemu-server/100.conf", "scsi0: ceph:vm-100-disk-0");
        node.free(allocate(node, "san", "", "").id());
        assertThat(node.list("san")).isEmpty();
    }

    @Test
    void theVolumesOfOtherGuestsTakeNoProcessEach() throws Exception {
        var disk = allocate(node, "san", "", "");
        for (int id = 101; id < 200; id++) {
            site.files.put("nodes/n1/qemu-server/" + id + ".conf", "scsi0: san:vm-" + id + "-disk-0\n");
        }
        int before = site.calls().size();
        assertThat(node.findUser(disk.id(), 100, List.of())).isEmpty();
        assertThat(site.calls().size() - before).isEqualTo(1);
    }
}
