package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.service.TestNode.ROOT;
import static org.quorate.guest.service.TestNode.parameters;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.guest.GuestException;
import org.quorate.pve.formats.GuestType;

/** Restores an archive over an existing guest. */
@Timeout(60)
class RestoreInPlaceTest {
    private static final String FIRST = "local:100/vm-100-disk-0.raw";
    private static final String SECOND = "local:100/vm-100-disk-1.raw";
    private static final String OMITTED = "local:100/vm-100-disk-2.raw";

    private final Path directory;
    private final TestNode node;
    private final String archive;
    private final String before;
    private final Set<String> volumesBefore;

    RestoreInPlaceTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        node = new TestNode(Files.createDirectory(directory.resolve("node")));
        node.volumes.createsFiles = true;
        var disks = "scsi0: %s\nscsi1: %s\nscsi2: %s,backup=0".formatted(FIRST, SECOND, OMITTED);
        node.vm(100, "name: saved", disks);
        node.volumes.write(FIRST, data(1));
        node.volumes.write(SECOND, data(2));
        node.volumes.write(OMITTED, data(3));
        node.tree.texts().put("firewall/100.fw", "# saved\n");
        node.runtime.layouts.put(100L, "0.2");
        assertThat(node.await(node.manager.backUp(ROOT, parameters("vmid=100"))))
                .isEqualTo("OK");
        archive = "local:backup/"
                + node.volumes.directory("local", "backup").toFile().list()[0];
        node.volumes.existing.add(archive);
        node.vm(100, "name: later", disks);
        node.volumes.write(FIRST, data(4));
        node.volumes.write(SECOND, data(5));
        node.tree.texts().put("firewall/100.fw", "# later\n");
        node.runtime.layouts.put(100L, "proxmox");
        before = node.config(100);
        volumesBefore = Set.copyOf(node.volumes.existing);
    }

    private static byte[] data(int value) {
        var data = new byte[4096];
        Arrays.fill(data, (byte) value);
        return data;
    }

    private String restore() throws GuestException, InterruptedException {
        return node.create(ROOT, "qemu", 100, "archive=" + archive, "force=1");
    }

    private void assertUnchanged(TestNode found) {
        assertThat(found.config(100)).isEqualTo(before);
        assertThat(found.volumes.existing).containsAll(volumesBefore);
        assertThat(found.volumes.path(FIRST)).hasBinaryContent(data(4));
        assertThat(found.volumes.path(SECOND)).hasBinaryContent(data(5));
        assertThat(found.read("firewall/100.fw")).isEqualTo("# later\n");
        assertThat(found.runtime.layouts).containsEntry(100L, "proxmox");
    }

    private void assertRestored(TestNode found) {
        var first = "local:100/vm-100-disk-3.raw";
        var second = "local:100/vm-100-disk-4.raw";
        assertThat(found.config(100).lines())
                .containsExactlyInAnyOrder(
                        "name: saved",
                        "scsi0: " + first + ",size=4K",
                        "scsi1: " + second + ",size=4K",
                        "unused2: " + OMITTED);
        assertThat(found.volumes.existing).containsExactlyInAnyOrder(archive, first, second, OMITTED);
        assertThat(found.volumes.path(first)).hasBinaryContent(data(1));
        assertThat(found.volumes.path(second)).hasBinaryContent(data(2));
        assertThat(found.read("firewall/100.fw")).isEqualTo("# saved\n");
        assertThat(found.runtime.layouts).containsEntry(100L, "0.2");
    }

    @Test
    void afterAKillAtAnyStepTheGuestIsTheOldOneOrTheRestoredOne() throws Exception {
        var crashes = new Crashes(node, directory);
        assertThat(restore()).isEqualTo("OK");
        assertRestored(node);
        var outcomes = new ArrayList<String>();
        for (var crashed : crashes.copies()) {
            var found = crashed.config(100);
            Crashes.recover(crashed);
            if (found.contains("name: later")) {
                assertUnchanged(crashed);
                assertThat(crashed.volumes.existing).isEqualTo(volumesBefore);
                outcomes.add(found.contains("unused") ? "undone" : "untouched");
            } else {
                assertRestored(crashed);
                outcomes.add(found.contains("lock") ? "completed" : "tidied");
            }
        }
        assertThat(outcomes).contains("untouched", "undone", "completed", "tidied");
    }

    @Test
    void damageInTheLastDiskLeavesTheGuestAsItWas() throws Exception {
        var bytes = Files.readAllBytes(node.volumes.path(archive));
        bytes[new String(bytes, java.nio.charset.StandardCharsets.ISO_8859_1).indexOf("\2\2\2\2\2\2\2\2") + 99] = 0;
        node.volumes.write(archive, bytes);
        assertThat(restore()).contains("scsi1.extents does not match its checksum");
        assertUnchanged(node);
        assertThat(node.volumes.existing).isEqualTo(volumesBefore);
    }

    @Test
    void aGuestWithABrokenFileAndALostDiskIsRestored() throws Exception {
        node.tree.texts().put(GuestType.QEMU.path("n1", 100), before + "memory: plenty\n");
        node.volumes.existing.remove(FIRST);
        assertThat(restore()).isEqualTo("OK");
        assertRestored(node);
    }

    @Test
    void anOldDiskThatCannotBeDeletedStaysListed() throws Exception {
        node.volumes.undeletable.add(FIRST);
        assertThat(restore()).isEqualTo("OK");
        assertThat(node.config(100))
                .contains("name: saved", "unused0: " + FIRST)
                .doesNotContain(SECOND, "lock");
        assertThat(node.taskLog).anyMatch(line -> line.contains("is busy"));
    }

    @ParameterizedTest
    @CsvSource({
        "args: -S, only root@pam may change args",
        "startup: order=1, Sys.Modify",
        "memory: 64, VM.Config.Memory",
        "description: only the firewall differs, VM.Config.Network"
    })
    void aRestoreRemovesOnlyWhatTheCallerMayChange(String setting, String refusal) throws Exception {
        var grants = new ArrayList<>(List.of(
                "VM.Backup /vms/100",
                "VM.Config.Disk /vms/100",
                "VM.Config.Options /vms/100",
                "VM.Config.HWType /vms/100",
                "Datastore.AllocateSpace /storage/local"));
        var tenant = TestNode.user(grants.toArray(String[]::new));
        node.vm(100, before.strip(), setting);
        assertThatThrownBy(() -> node.create(tenant, "qemu", 100, "archive=" + archive, "force=1"))
                .hasMessageContaining(refusal);
        assertThat(node.config(100)).contains(setting);

        node.vm(100, before.strip());
        grants.add("VM.Config.Network /vms/100");
        var allowed = TestNode.user(grants.toArray(String[]::new));
        assertThat(node.create(allowed, "qemu", 100, "archive=" + archive, "force=1"))
                .isEqualTo("OK");
    }

    @Test
    void aGuestThatIsProtectedOrCouldRunIsRefused() throws Exception {
        node.set(ROOT, 100, "protection=1");
        assertThatThrownBy(this::restore).hasMessageContaining("protection forbids");
        node.set(ROOT, 100, "delete=protection");
        node.power(100, "start");
        assertThatThrownBy(this::restore).hasMessageContaining("is running");
        node.power(100, "stop");
        node.tree.texts().put("ha/resources.cfg", "vm: 100\n");
        assertThatThrownBy(this::restore).hasMessageContaining("--state stopped");
        assertUnchanged(node);
        node.tree.texts().put("ha/resources.cfg", "vm: 100\n\tstate stopped\n");
        assertThat(restore()).isEqualTo("OK");
    }

    @ParameterizedTest
    @ValueSource(strings = {"untouched", "attached", "recreated"})
    void aKilledRestoreOfAGuestThatHasMovedDeletesNothing(String since) throws Exception {
        var partial = "local:100/vm-100-disk-3.raw";
        var crashes = new Crashes(node, directory);
        node.volumes.onActivate = crashes::copy;
        assertThat(restore()).isEqualTo("OK");
        var crashed = crashes.copies().stream()
                .filter(copy -> copy.config(100).contains("unused0: " + partial)
                        && !copy.volumes.existing.contains("local:100/vm-100-disk-4.raw"))
                .toList()
                .getLast();
        var config = crashed.config(100).replace("unused0", since.equals("attached") ? "scsi5" : "unused0");
        crashed.volumes.write(partial, new byte[since.equals("recreated") ? 8192 : 4096]);
        crashed.tree.texts().remove(GuestType.QEMU.path("n1", 100));
        crashed.tree.texts().put(GuestType.QEMU.path("n2", 100), config);
        Crashes.recover(crashed);
        assertThat(crashed.events).contains("guest.failed 100 ");
        // A repeated restore on the new node gives the same name, size and configuration.
        assertThat(crashed.volumes.existing).contains(partial);
        assertThat(crashed.volumes.existing).containsAll(volumesBefore);
        assertThat(crashed.read(GuestType.QEMU.path("n2", 100))).isEqualTo(config);
    }
}
