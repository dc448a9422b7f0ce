package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.service.TestNode.ROOT;
import static org.quorate.guest.service.TestNode.parameters;
import static org.quorate.guest.service.TestNode.user;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;

/** Import, resize, templates and clones. */
class CopyTest {
    private static final String DISK = "local:100/vm-100-disk-0.raw";
    private static final String UUID = "11111111-1111-4111-8111-111111111111";

    private final TestNode node;

    CopyTest(@TempDir Path directory) throws IOException {
        node = new TestNode(directory);
        node.vm(
                100,
                "#notes",
                "ide0: local:iso/a.iso,media=cdrom",
                "ide2: local:100/vm-100-cloudinit.raw,media=cdrom",
                "name: web",
                "net0: virtio=BC:24:11:00:00:01,bridge=vmbr0",
                "scsi0: " + DISK + ",iothread=1,size=1G",
                "smbios1: uuid=" + UUID + ",serial=x",
                "unused0: local:100/vm-100-disk-1.raw",
                "vmgenid: " + UUID,
                "[PENDING]",
                "memory: 99");
    }

    private String copy(Caller caller, long id, String... pairs) throws Exception {
        return node.await(node.manager.copy(caller, "qemu", 100, id, parameters(pairs)));
    }

    private String resize(String disk, String size) throws Exception {
        return node.await(node.manager.resize(ROOT, "qemu", 100, Map.of("disk", disk, "size", size)));
    }

    @Test
    void aCloneHasItsOwnDisksAndIdentityAndKeepsFirewallAndLayout() throws Exception {
        node.tree.texts().put("firewall/100.fw", "[RULES]\nIN DROP\n");
        node.runtime.layouts.put(100L, "0.2");
        var original = node.config(100);
        assertThat(copy(ROOT, 101)).isEqualTo("OK");
        assertThat(node.config(101))
                .contains(
                        "#notes",
                        "local:iso/a.iso",
                        "local:101/vm-101-cloudinit.raw,media=cdrom",
                        "name: Copy-of-VM-web",
                        ",serial=x",
                        "vmgenid: ")
                .contains("scsi0: local:101/vm-101-disk-0.raw,iothread=1,size=1G")
                .containsPattern("virtio=BC:24:11(:..){3},bridge=vmbr0")
                .doesNotContain("vm-100", UUID, "00:00:01", "unused", "PENDING", "lock");
        assertThat(node.volumes.copies).containsExactly(DISK + " local:101/vm-101-disk-0.raw");
        assertThat(node.read("firewall/101.fw")).contains("IN DROP");
        assertThat(node.runtime.layouts).containsEntry(101L, "0.2");
        assertThat(node.taskLog).anyMatch(line -> line.startsWith("unused0: omitting"));
        assertThat(node.config(100)).isEqualTo(original);
    }

    @Test
    void anInterruptedConversionIsRepeatedAndItsTemplateIsClonedManyTimesAtOnce() throws Exception {
        node.volumes.makeTemplate(DISK);
        assertThat(node.await(node.manager.convertToTemplate(ROOT, "qemu", 100)))
                .isEqualTo("OK");
        assertThat(node.config(100))
                .contains("template: 1", "scsi0: local:100/base-100-disk-0.raw,", "vm-100-cloudinit", "memory: 99")
                .doesNotContain("PENDING");
        var tasks = new ArrayList<String>();
        try (var _ = node.host.reserve(GuestId.of("qemu", 100), "clone", Duration.ZERO)) {
            for (int id = 101; id <= 104; id++) {
                tasks.add(node.manager.copy(ROOT, "qemu", 100, id, Map.of()));
            }
        }
        assertThat(tasks).map(node::await).containsOnly("OK");
        assertThat(node.config(104)).contains("vm-104-disk-0").doesNotContain("template");
        assertThatThrownBy(() -> resize("scsi0", "+1G")).hasMessageContaining("use a clone");
    }

    @Test
    void aCloneIsDiscardedIfItsSourceIsRecoveredElsewhereDuringTheCopy() throws Exception {
        var before = Set.copyOf(node.volumes.existing);
        var texts = node.tree.texts();
        var claims = new ArrayList<String>();
        node.volumes.onCopy = () -> {
            claims.add(node.config(101));
            var config = node.config(100);
            texts.remove("nodes/n1/qemu-server/100.conf");
            texts.put("nodes/n2/qemu-server/100.conf", config);
        };
        assertThat(copy(ROOT, 101)).contains("node n2");
        assertThat(claims)
                .as("what a crash leaves for destroy")
                .singleElement()
                .asString()
                .contains("lock: clone", "unused1: local:101/vm-101-disk-0.raw");
        assertThat(node.config(101)).isEmpty();
        assertThat(node.volumes.existing).isEqualTo(before);
    }

    @Test
    void unsafeClonesAreRefused() throws Exception {
        node.tree.texts().put("nodes/n2/config", "");
        assertThatThrownBy(() -> copy(ROOT, 101, "target=n2")).hasMessageContaining("does not share the storage");
        assertThatThrownBy(() -> copy(ROOT, 101, "target=n9")).hasMessageContaining("not a node");
        assertThatThrownBy(() -> copy(ROOT, 100)).hasMessageContaining("already exists");
        node.vm(100, "scsi0: /dev/sdb");
        assertThatThrownBy(() -> copy(ROOT, 101)).hasMessageContaining("must not share");
        node.power(100, "start");
        assertThatThrownBy(() -> copy(ROOT, 101)).hasMessageContaining("qm shutdown 100");
    }

    @Test
    void aCloneNeedsEachOfItsPrivileges() throws Exception {
        var needed = List.of(
                "VM.Clone /vms/100",
                "VM.Allocate /vms/101",
                "Datastore.AllocateSpace /storage/local",
                "SDN.Use /sdn/zones/localnetwork/vmbr0");
        for (var missing : needed) {
            var caller =
                    user(needed.stream().filter(grant -> !grant.equals(missing)).toArray(String[]::new));
            assertThatThrownBy(() -> copy(caller, 101)).hasMessageContainingAll(missing.split(" ", -1));
        }
        assertThat(copy(user(needed.toArray(String[]::new)), 101)).isEqualTo("OK");
    }

    @Test
    void anImportReadsOnlyWhatTheCallerMayReadAndNoDiskInUse() throws Exception {
        node.vm(101, "name: other");
        var tenant = user("VM.Config.Disk /vms/101", "Datastore.AllocateSpace /storage/local");
        for (var source : List.of(
                DISK, "/etc/shadow", "local:backup/vzdump-qemu-100-x.qva", "local:snippets/a", "isos:iso/a.img")) {
            assertThatThrownBy(() -> node.set(tenant, 101, "scsi0=local:0,import-from=" + source))
                    .hasFieldOrPropertyWithValue("kind", GuestException.Kind.DENIED);
        }
        node.set(tenant, 101, "scsi0=local:0,import-from=local:iso/a.iso,discard=on");
        node.set(ROOT, 101, "unused0=local:0,import-from=" + DISK);
        assertThat(node.config(101))
                .endsWith(
                        "scsi0: local:101/vm-101-disk-0.raw,discard=on,size=1G\nunused0: local:101/vm-101-disk-1.raw\n");
        assertThatThrownBy(() -> node.set(ROOT, 101, "scsi1=local:8,import-from=" + DISK))
                .hasMessageContaining("STORAGE:0");
        node.power(100, "start");
        assertThatThrownBy(() -> node.set(ROOT, 101, "scsi1=local:0,import-from=" + DISK))
                .hasMessageContaining("VM 100 is running");
    }

    @Test
    void aDiskGrowsAndNeverShrinks() throws Exception {
        assertThat(resize("scsi0", "+0.5G")).isEqualTo("OK");
        assertThat(node.config(100)).contains("iothread=1,size=1536M", "[PENDING]");
        assertThat(resize("scsi0", "2147483647")).isEqualTo("OK");
        assertThat(node.runtime.calls).endsWith("resize scsi0 2147483648");
        assertThatThrownBy(() -> resize("scsi0", "40")).hasMessageContaining("cannot shrink");
        assertThatThrownBy(() -> resize("scsi0", "+9999999999999999T")).hasMessageContaining("at most");
        assertThatThrownBy(() -> resize("ide2", "2G")).hasMessageContaining("[scsi0]");
    }

    @Test
    void aMovedDiskKeepsItsOldVolumeUnlessThatIsToBeDeleted() throws Exception {
        node.tree.texts().put("storage.cfg", node.read("storage.cfg") + "\ndir: other\n\tpath /d\n");
        var before = node.config(100);
        assertThatThrownBy(() -> move("local", "1")).hasMessageContaining("already on this storage");
        assertThat(move("full", "1")).contains("no space");
        assertThat(node.config(100)).isEqualTo(before);
        assertThat(move("other", "0")).isEqualTo("OK");
        assertThat(node.config(100)).contains("scsi0: other:100/vm-100-disk-0.raw,iothread=1", "unused1: " + DISK);
        assertThat(move("local", "1")).isEqualTo("OK");
        assertThat(node.config(100) + node.volumes.existing).doesNotContain("other:");
        assertThat(node.volumes.copies).endsWith("other:100/vm-100-disk-0.raw local:100/vm-100-disk-2.raw");
    }

    private String move(String storage, String delete) throws Exception {
        return node.await(node.manager.moveDisk(
                ROOT, "qemu", 100, Map.of("disk", "scsi0", "storage", storage, "delete", delete)));
    }
}
