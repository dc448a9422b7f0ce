package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.service.TestNode.ROOT;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReconfigurationTest {
    private final TestNode node;

    ReconfigurationTest(@TempDir Path root) throws IOException {
        node = new TestNode(root);
        node.vm(100, "boot: order=ide0;net0", "ide0: local:100/a.raw", "memory: 32");
    }

    @Test
    void aRunningGuestTakesOnlyMetadataUntilItsNextStart() throws Exception {
        node.power(100, "start");
        node.set(ROOT, 100, "memory=64", "name=web", "delete=ide0");
        assertThat(node.config(100))
                .isEqualTo(
                        "boot: order=ide0;net0\nide0: local:100/a.raw\nmemory: 32\nname: web\n\n[PENDING]\nboot: order=net0\ndelete: ide0\nmemory: 64\n");
        assertThat(node.power(100, "reboot")).isEqualTo("OK");
        assertThat(node.config(100)).isEqualTo("boot: order=net0\nmemory: 64\nname: web\nunused0: local:100/a.raw\n");
        assertThat(node.runtime.guests)
                .hasEntrySatisfying(100L, spec -> assertThat(spec.settings()).containsEntry("memory", "64"));
    }

    @Test
    void aMediumChangesAtOnceButItsDriveDoesNot() throws Exception {
        node.vm(101, "ide0: local:101/a.raw", "ide2: local:iso/a.iso,media=cdrom,size=1M");
        node.power(101, "start");
        node.set(ROOT, 101, "delete=ide2");
        node.set(ROOT, 101, "cdrom=none");
        assertThat(node.config(101)).isEqualTo("ide0: local:101/a.raw\nide2: none,media=cdrom\n");

        node.set(
                ROOT,
                101,
                "ide0=none,media=cdrom",
                "ide1=none,media=cdrom",
                "ide2=local:iso/a.iso,media=cdrom,serial=x");
        node.set(ROOT, 101, "ide1=local:iso/a.iso,media=cdrom");
        assertThat(node.config(101).split("PENDING", 2))
                .satisfiesExactly(
                        current -> assertThat(current)
                                .contains("ide0: local:101/a.raw", "ide2: local:iso/a.iso")
                                .doesNotContain("ide1", "serial"),
                        pending -> assertThat(pending).contains("ide0: none", "ide1: local:iso/a.iso", "serial=x"));
        assertThat(node.runtime.calls).containsExactly("start 101", "medium ide2 none", "medium ide2 local:iso/a.iso");
    }

    @Test
    void aRefusedWritePutsTheMediumBack() throws Exception {
        node.vm(101, "ide2: local:iso/a.iso,media=cdrom");
        node.power(101, "start");
        node.tree.onSync = () -> node.tree.setQuorate(false);
        assertThatThrownBy(() -> node.set(ROOT, 101, "cdrom=none")).hasMessageContaining("quorum");
        assertThat(node.runtime.calls).endsWith("medium ide2 none", "medium ide2 local:iso/a.iso");
    }

    @Test
    void aNewEfiDiskHasTheTypeThatEveryNodeSupports() throws Exception {
        node.set(ROOT, 100, "efidisk0=local:1");
        assertThat(node.config(100)).contains("efitype=4m");
        node.set(ROOT, 100, "efidisk0=local:1,efitype=2m");
        assertThat(node.config(100)).contains("efitype=2m");
    }

    @Test
    void aHugeRequestIsRefusedWithoutTheReservation() throws Exception {
        var keys = IntStream.range(0, 9000).mapToObj(number -> "key" + number).toList();
        try (var _ = node.host.reserve(GuestId.of("qemu", 100), "test", Duration.ZERO)) {
            for (var name : List.of("delete", "revert")) {
                assertThatThrownBy(() -> node.set(ROOT, 100, name + "=" + String.join(",", keys)))
                        .hasMessageContaining(name + " must have at most");
            }
        }
    }

    @Test
    void aRevertedNewDiskBecomesUnusedAndCanBeAttachedAgain() throws Exception {
        node.power(100, "start");
        node.set(ROOT, 100, "ide1=local:1");
        node.set(ROOT, 100, "revert=ide1");
        assertThat(node.config(100)).endsWith("memory: 32\nunused0: local:100/vm-100-disk-0.raw\n");
        node.set(ROOT, 100, "ide1=local:100/vm-100-disk-0.raw");
        assertThatThrownBy(() -> node.set(ROOT, 100, "delete=unused0")).hasMessageContaining("another setting");
        node.power(100, "reboot");
        assertThat(node.config(100)).contains("ide1: ").doesNotContain("unused", "PENDING");
    }

    @Test
    void onlyDeletingAnUnusedDiskOrForceDeletesData() throws Exception {
        node.set(ROOT, 100, "ide0=local:1");
        assertThat(node.config(100)).contains("unused0: local:100/a.raw");
        node.set(ROOT, 100, "delete=unused0");
        assertThat(node.volumes.existing).containsOnly("local:100/vm-100-disk-0.raw");
        node.volumes.undeletable.addAll(node.volumes.existing);
        assertThatThrownBy(() -> node.set(ROOT, 100, "delete=ide0", "force=1"))
                .hasMessageContaining("is kept as unused0");
        node.volumes.undeletable.clear();
        node.set(ROOT, 100, "delete=unused0");
        assertThat(node.volumes.existing).isEmpty();
        assertThat(node.config(100)).isEqualTo("boot: order=net0\nmemory: 32\n");
    }

    @Test
    void keepsVolumesOfSnapshotsAndOfOtherGuests() throws Exception {
        node.vm(101, "unused0: local:100/a.raw", "unused1: local:101/b.raw", "[old]", "ide0: local:101/b.raw");
        node.set(ROOT, 101, "delete=unused0");
        assertThatThrownBy(() -> node.set(ROOT, 101, "delete=unused1")).hasMessageContaining("snapshot");
        assertThat(node.volumes.existing).containsOnly("local:100/a.raw", "local:101/b.raw");
    }

    @Test
    void aRefusedRequestChangesNothing() throws Exception {
        node.set(ROOT, 100, "protection=1");
        var before = node.config(100);
        Map.of(
                        "digest=0", "digest mismatch",
                        "ide2=full:1", "no space",
                        "delete=ide0", "protection forbids",
                        "delete=cores", "only one of these",
                        "delete=memroy", "did you mean memory?",
                        "ide2=local:100/a.raw,format=qcow2", "has the format raw")
                .forEach((setting, message) -> assertThatThrownBy(
                                () -> node.set(ROOT, 100, "cores=2", "ide1=local:1", setting))
                        .hasMessageContaining(message));
        assertThat(node.config(100)).isEqualTo(before);
        assertThat(node.volumes.existing).containsOnly("local:100/a.raw");
    }

    @Test
    void doesNotOverwriteAConcurrentEdit() {
        node.volumes.onActivate = () -> node.vm(100, "cores: 8");
        assertThatThrownBy(() -> node.set(ROOT, 100, "ide1=local:1"))
                .hasMessageContaining("changed by another program");
        assertThat(node.config(100)).isEqualTo("cores: 8\n");
        assertThat(node.volumes.existing).containsOnly("local:100/a.raw");
    }

    @Test
    void keepsAVolumeThatHasAnotherUser() throws Exception {
        node.vm(100, "ide0: local:100/a.raw", "unused0: local:100/a.raw");
        assertThatThrownBy(() -> node.set(ROOT, 100, "delete=unused0")).hasMessageContaining("another setting");
        node.vm(101, "ide0: local:100/a.raw");
        assertThat(node.destroy(100)).contains("guest 101 uses its volume");
        assertThat(node.volumes.existing).contains("local:100/a.raw");
    }

    @Test
    void aPendingDiskThatIsOnAnotherNodeStaysPending() throws Exception {
        node.vm(100, "ide0: local:100/a.raw", "[PENDING]", "cores: 2", "ide1: local:100/vm-100-disk-0.raw");
        node.volumes.existing.remove("local:100/vm-100-disk-0.raw");
        assertThat(node.power(100, "start")).isEqualTo("OK");
        assertThat(node.config(100)).containsSubsequence("cores: 2", "[PENDING]", "ide1: local:100/vm-100-disk-0.raw");
        node.set(ROOT, 100, "ide3=local:1");
        assertThat(node.config(100)).contains("ide3: local:100/vm-100-disk-1.raw");
        assertThat(node.volumes.existing).doesNotContain("local:100/vm-100-disk-0.raw");
    }

    @Test
    void refusesAPendingDeletionThatWouldBlockTheNextStart() throws Exception {
        node.vm(100, "ide0: local:100/a.raw", "[old]", "ide0: local:100/a.raw");
        node.power(100, "start");
        assertThatThrownBy(() -> node.set(ROOT, 100, "delete=ide0", "force=1")).hasMessageContaining("snapshot");
        assertThat(node.power(100, "reboot")).isEqualTo("OK");
    }

    @Test
    void aPendingDeletionKeepsAVolumeThatHasGainedAUser() throws Exception {
        node.power(100, "start");
        node.set(ROOT, 100, "delete=ide0", "force=1");
        node.vm(101, "ide0: local:100/a.raw");
        assertThat(node.power(100, "reboot")).isEqualTo("OK");
        assertThat(node.config(100)).contains("unused0: local:100/a.raw");
        assertThat(node.volumes.existing).contains("local:100/a.raw");
    }

    @Test
    void settingProtectionDoesNotPerformAPendingDeletion() throws Exception {
        node.vm(100, "ide0: local:100/a.raw", "[PENDING]", "delete: !ide0");
        node.set(ROOT, 100, "protection=1");
        assertThat(node.config(100)).contains("unused0: local:100/a.raw");
        assertThat(node.volumes.existing).contains("local:100/a.raw");
    }

    @Test
    void cdromAlsoNamesIde2InADeletion() throws Exception {
        node.set(ROOT, 100, "cdrom=none");
        node.set(ROOT, 100, "delete=cdrom");
        assertThat(node.config(100)).doesNotContain("ide2");
    }

    @Test
    void theTaskLogOmitsSecretValues() throws Exception {
        var log = new ArrayList<String>();
        var values = Map.of("args", "-object secret,id=s0,data=hunter2", "cipassword", "hunter2", "name", "web");
        node.manager.configure(ROOT, "qemu", 100, values, log::add);
        assertThat(log).contains("set args", "set cipassword", "set name: web");
        assertThat(log).noneMatch(line -> line.contains("hunter2"));
    }
}
