package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.service.TestNode.ROOT;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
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
    void aBaseImageInItsNameDoesNotHideTheUsersOfAVolume() throws Exception {
        var alias = "local:900/base-900-disk-0.raw/100/a.raw";
        node.vm(100, "ide0: local:100/a.raw", "unused0: " + alias);
        assertThatThrownBy(() -> node.set(ROOT, 100, "delete=unused0")).hasMessageContaining("another setting");
        node.vm(100, "unused0: " + alias);
        node.vm(101, "ide0: local:100/a.raw");
        assertThatThrownBy(() -> node.set(ROOT, 100, "delete=unused0")).hasMessageContaining("VM 101 uses it");
        node.vm(100, "unused0: local:100/a.raw");
        node.vm(101, "ide0: " + alias);
        assertThat(node.destroy(100)).contains("VM 101 uses its volume");
        assertThat(node.volumes.existing).contains("local:100/a.raw", alias);
    }

    @Test
    void keepsAVolumeThatIsUsedByItsPath() throws Exception {
        node.vm(100, "ide0: /volumes/local:100/a.raw", "unused0: local:100/a.raw");
        assertThatThrownBy(() -> node.set(ROOT, 100, "delete=unused0")).hasMessageContaining("another setting");
        node.vm(100, "unused0: local:100/a.raw");
        node.tree.files.put("nodes/n1/lxc/200.conf", "mp0: /volumes//local:100/a.raw/data,mp=/data\n");
        assertThat(node.destroy(100)).contains("CT 200 uses its volume");
        assertThat(node.volumes.existing).contains("local:100/a.raw");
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
}
