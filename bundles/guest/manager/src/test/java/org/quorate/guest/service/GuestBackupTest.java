package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.service.TestNode.ROOT;
import static org.quorate.guest.service.TestNode.parameters;
import static org.quorate.guest.service.TestNode.user;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.guest.GuestException;

class GuestBackupTest {
    private static final String DISK = "local:100/vm-100-disk-0.raw";
    private static final String RESTORED = "local:101/vm-101-disk-0.raw";

    private final TestNode node;

    GuestBackupTest(@TempDir Path directory) throws IOException {
        node = new TestNode(directory);
        node.volumes.createsFiles = true;
    }

    private String backUp(byte[] data, String... lines) throws Exception {
        node.vm(
                100,
                Stream.concat(Stream.of("scsi0: " + DISK), Stream.of(lines)).toArray(String[]::new));
        node.volumes.write(DISK, data);
        assertThat(node.await(node.manager.backUp(ROOT, parameters("vmid=100", "compress=zstd"))))
                .isEqualTo("OK");
        var archive = node.taskLog.get(node.taskLog.size() - 2).replace("VM 100: created ", "");
        node.volumes.existing.add(archive);
        return archive;
    }

    @Test
    void aRestoredGuestHasTheDataAndNoDiskOfTheOriginal() throws Exception {
        var data = new byte[(9 << 20) + 4096];
        IntStream.of(0, 200_000, (4 << 20) - 1, 4 << 20, data.length - 1).forEach(position -> data[position] = 7);
        node.tree.texts().put("firewall/100.fw", "[RULES]\nIN DROP\n");
        node.runtime.layouts.put(100L, "0.2");
        var archive = backUp(
                data,
                "boot: order=scsi1;scsi0",
                "scsi1: local:100/vm-100-disk-1.raw,backup=0",
                "scsi2: /dev/sdb",
                "ide0: gone:iso/a.iso,media=cdrom",
                "ide2: local:100/vm-100-cloudinit.raw,media=cdrom",
                "net0: e1000=BC:24:11:00:00:01");
        assertThat(node.create(ROOT, "qemu", 101, "archive=" + archive, "name=again"))
                .isEqualTo("OK");
        assertThat(node.volumes.path(RESTORED)).hasBinaryContent(data);
        assertThat(node.config(101).lines())
                .containsExactlyInAnyOrder(
                        "boot: order=scsi0",
                        "scsi0: " + RESTORED + ",size=9220K",
                        "ide0: none,media=cdrom",
                        "ide2: local:101/vm-101-cloudinit.raw,media=cdrom",
                        "name: again",
                        "net0: e1000=BC:24:11:00:00:01");
        assertThat(node.read("firewall/101.fw")).contains("IN DROP");
        assertThat(node.runtime.layouts).containsEntry(101L, "0.2");
        assertThat(node.create(ROOT, "qemu", 102, "archive=" + archive, "unique=1"))
                .isEqualTo("OK");
        assertThat(node.config(102)).contains("e1000=").doesNotContain("00:00:01");
        assertThatThrownBy(() -> node.create(ROOT, "qemu", 100, "archive=" + archive))
                .hasMessageContainingAll("already exists", "--force 1");
        assertThatThrownBy(() -> node.create(ROOT, "lxc", 103, "ostemplate=" + archive, "restore=1"))
                .hasMessageContaining("use 'qmrestore'");
    }

    @Test
    void aDamagedArchiveRestoresExactlyOrLeavesNothing() throws Exception {
        var data = Arrays.copyOf("the data of the disk".getBytes(UTF_8), 4096);
        var archive = backUp(data, "name: web");
        var intact = Files.readAllBytes(node.volumes.path(archive));
        var before = Set.copyOf(node.volumes.existing);
        int refused = 0;
        for (int position = 0; position < intact.length; position += 7) {
            var damaged = position % 50 == 0 ? Arrays.copyOf(intact, position + 1) : intact.clone();
            damaged[position] ^= (byte) (1 << (position % 8));
            node.volumes.write(archive, damaged);
            var verified = node.await(node.manager.verifyBackup(ROOT, parameters("archive=" + archive)));
            var marker = Path.of(node.volumes.path(archive) + ".damaged");
            assertThat(Files.exists(marker)).as(verified).isEqualTo(!verified.equals("OK"));
            String result;
            try {
                result = node.create(ROOT, "qemu", 101, "archive=" + archive);
            } catch (GuestException e) {
                result = String.valueOf(e.getMessage());
            }
            assertThat(result.equals("OK")).as(result).isEqualTo(verified.equals("OK"));
            if (result.equals("OK")) {
                assertThat(node.volumes.path(RESTORED)).hasBinaryContent(data);
                assertThat(node.config(101)).contains("name: web", RESTORED);
                node.destroy(101);
            } else {
                assertThat(result).contains("cannot restore", archive);
                assertThat(verified).contains(Files.readString(marker).strip());
                refused++;
            }
            assertThat(node.config(101)).isEmpty();
            assertThat(node.volumes.existing).isEqualTo(before);
        }
        assertThat(refused).isGreaterThan(intact.length / 7 / 3);
    }

    @Test
    void aTenantGainsNeitherAnotherGuestsDataNorRootsKeys() throws Exception {
        var archive = "archive=" + backUp(new byte[4096], "args: -no-reboot");
        var tenant = user("VM.Allocate /vms/101", "VM.Backup /vms/101", "Datastore.AllocateSpace /storage/local");
        assertThatThrownBy(() -> node.manager.backUp(tenant, parameters("vmid=100")))
                .hasMessageContaining("/vms/100, VM.Backup");
        assertThatThrownBy(() -> node.manager.verifyBackup(tenant, parameters(archive)))
                .hasMessageContaining("/vms/100, VM.Backup");
        assertThatThrownBy(() -> node.create(tenant, "qemu", 100, archive, "force=1"))
                .hasMessageContaining("/vms/100, VM.Allocate|VM.Backup");
        assertThatThrownBy(() -> node.create(tenant, "qemu", 101, archive)).hasMessageContaining("/vms/100, VM.Backup");
        assertThatThrownBy(() -> node.create(user("*"), "qemu", 101, archive))
                .hasMessageContaining("only root@pam may change args");
        assertThatThrownBy(() -> node.create(user("*"), "qemu", 101, "archive=/a.qva"))
                .hasMessageContaining("only root@pam");
        assertThatThrownBy(() -> node.manager.backUp(user("*"), parameters("vmid=100", "dumpdir=/")))
                .hasMessageContaining("only root@pam");
    }

    @Test
    void aFailedBackupLeavesNoFileAndDoesNotPreventTheOthers() throws Exception {
        node.vm(100, "scsi0: gone:100/vm-100-disk-0.raw");
        node.vm(101, "name: b");
        assertThat(node.await(node.manager.backUp(ROOT, parameters("all=1"))))
                .contains("VM 100: scsi0", "does not exist");
        assertThat(node.volumes.directory("local", "backup").toFile().list())
                .singleElement()
                .asString()
                .matches("vzdump-qemu-101-.*\\.qva");
    }

    @Test
    void aGuestThatFailsItsCheckDoesNotPreventTheOthers() throws Exception {
        node.vm(100, "lock: rollback");
        node.vm(101, "name: b");
        node.vm(102, "memory: plenty");
        assertThat(node.await(node.manager.backUp(ROOT, parameters("all=1")))).contains("VM 100 is locked", "VM 102: ");
        assertThat(node.volumes.directory("local", "backup").toFile().list())
                .singleElement()
                .asString()
                .startsWith("vzdump-qemu-101-");
        assertThatThrownBy(() -> node.manager.backUp(ROOT, parameters("vmid=100")))
                .hasMessageContaining("is locked");
    }

    @Test
    void theHolesOfADiskAreNotRead() throws Exception {
        node.vm(100, "scsi0: " + DISK);
        long size = 4L << 40;
        try (var file =
                new RandomAccessFile(node.volumes.write(DISK, new byte[0]).toFile(), "rw")) {
            file.setLength(size);
            file.seek(size / 2 + 70_000);
            file.write(7);
        }
        node.volumes.resize(DISK, size, false);
        assertThat(node.await(node.manager.backUp(ROOT, parameters("vmid=100"))))
                .isEqualTo("OK");
        try (var zip = new ZipFile(
                        node.volumes.directory("local", "backup").toFile().listFiles()[0]);
                var extents = new DataInputStream(zip.getInputStream(zip.getEntry("scsi0.extents")))) {
            assertThat(extents.readLong()).isEqualTo(size / 2 + 65_536);
            assertThat(extents.readNBytes(extents.readInt())[70_000 - 65_536]).isEqualTo((byte) 7);
            assertThat(extents.readLong()).isEqualTo(size);
        }
    }

    @Test
    void aMigratingGuestIsNotToBeUnlocked() {
        node.vm(100, "lock: migrate");
        assertThatThrownBy(() -> node.manager.backUp(ROOT, parameters("vmid=100")))
                .hasMessageContaining("VM 100 is migrating")
                .hasMessageNotContaining("unlock");
    }

    @Test
    void aFailedVerificationIsReported() throws Exception {
        var archive = backUp(new byte[4096], "name: web");
        node.volumes.write(archive, new byte[10]);
        assertThat(node.await(node.manager.verifyBackup(ROOT, parameters("archive=" + archive))))
                .isNotEqualTo("OK");
        assertThat(node.events).contains("backup.damaged 100 root@pam");
        var damaged = new DamagedArchives(node.host);
        assertThat(damaged.survey())
                .singleElement()
                .satisfies(finding -> assertThat(finding.message()).contains("newest archive of guest 100 is damaged"));
        node.volumes.write("local:backup/vzdump-qemu-101-2999_01_01-00_00_00.qva", new byte[1]);
        assertThat(damaged.survey()).hasSize(1);
        var newer = node.volumes.write("local:backup/vzdump-qemu-100-2999_01_01-00_00_00.qva", new byte[1]);
        assertThat(damaged.survey()).isEmpty();
        Files.delete(newer);
        assertThat(damaged.survey()).hasSize(1);
        Files.delete(node.volumes.path(archive));
        assertThat(damaged.survey()).isEmpty();
    }
}
