package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.service.TestNode.ROOT;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CreationTest {
    private final TestNode node;

    CreationTest(@TempDir Path root) throws IOException {
        node = new TestNode(root);
    }

    @Test
    void allocatesGeneratesAndStarts() throws Exception {
        node.tree.texts().put("user.cfg", "pool:web:::\n");
        node.tree.texts().put("datacenter.cfg", "mac_prefix: 02:AA\n");
        assertThat(node.create(
                        ROOT,
                        "qemu",
                        100,
                        "scsi0=local:1,ssd=1",
                        "cdrom=none",
                        "net0=virtio,bridge=br",
                        "pool=web",
                        "start=1"))
                .isEqualTo("OK");
        assertThat(node.config(100))
                .contains(
                        "boot: order=scsi0;ide2;net0\n",
                        "ide2: none,media=cdrom\n",
                        "scsi0: local:100/vm-100-disk-0.raw,size=1G,ssd=1\n",
                        "smbios1: uuid=",
                        "vmgenid: ")
                .containsPattern("net0: virtio=02:AA(:[0-9A-F]{2}){4},bridge=br\n")
                .doesNotContain("lock");
        assertThat(node.read("user.cfg")).contains("pool:web::100:");
        assertThat(node.events).containsExactly("guest.created 100 root@pam", "guest.started 100 root@pam");
    }

    @Test
    void locksTheIdWhileItWorksAndLeavesNothingAfterAFailure() throws Exception {
        var seen = new ArrayList<String>();
        node.volumes.onActivate = () -> seen.add(node.config(100));
        assertThat(node.create(ROOT, "qemu", 100, "scsi0=local:1", "scsi1=full:1"))
                .contains("scsi1", "no space");
        assertThat(seen).containsExactly("lock: create\nunused0: local:100/vm-100-disk-0.raw\n");
        assertThat(node.tree.texts()).containsOnlyKeys("storage.cfg");
        assertThat(node.volumes.existing).isEmpty();
    }

    @Test
    void refusesBadRequestsBeforeAnyChange() {
        Map.of(
                        "ide0=local:100/vm-100-disk-0.raw",
                                "does not exist; to allocate a new volume of 8 GiB, use --ide0 local:8",
                        "ide0=isos:1", "content type images",
                        "ide0=local:1G", "in GiB and without a unit",
                        "memroy=1", "did you mean memory?",
                        "name=a\nargs: b", "one line",
                        "hostpci0=1", "hostpci0: not supported",
                        "startup=first", "order=N",
                        "pool=none", "pool 'none' does not exist")
                .forEach((setting, message) -> assertThatThrownBy(() -> node.create(ROOT, "qemu", 100, setting))
                        .hasMessageContaining(message));
        assertThat(node.tree.texts()).containsOnlyKeys("storage.cfg");
        node.tree.texts().put("nodes/n2/lxc/100.conf", "");
        assertThatThrownBy(() -> node.create(ROOT, "qemu", 100))
                .hasMessageContaining("CT 100 already exists on node n2");
    }

    @Test
    void unpacksATemplateOnlyIntoNewVolumes() throws Exception {
        node.volumes.existing.addAll(List.of("local:vztmpl/a.tar", "/srv"));
        assertThatThrownBy(() -> node.create(ROOT, "lxc", 200, "ostemplate=local:vztmpl/a.tar", "rootfs=/srv"))
                .hasMessageContaining("would overwrite /srv");
        assertThatThrownBy(() -> node.create(ROOT, "lxc", 200)).hasMessageContaining("ostemplate is required");
        assertThat(node.create(ROOT, "lxc", 200, "ostemplate=local:vztmpl/a.tar", "mp0=/srv,mp=/srv", "net0=name=eth0"))
                .isEqualTo("OK");
        assertThat(node.runtime.calls).containsExactly("install [rootfs] false");
        assertThat(node.config(200)).contains("unprivileged: 1", "hwaddr=BC:24:11:", "mp0: /srv,");
    }

    @Test
    void destroysOnlyWhatTheGuestOwns() throws Exception {
        node.vm(
                100,
                "ide0: local:100/a.raw",
                "ide1: local:101/b.raw",
                "ide2: local:iso/c.iso,media=cdrom",
                "ide3: /dev/d",
                "unused0: local:100/e.raw",
                "[old]",
                "ide0: local:100/f.raw");
        node.volumes.existing.add("local:100/unreferenced.raw");
        node.tree.texts().put("firewall/100.fw", "");
        node.tree.texts().put("user.cfg", "pool:web::100,101::\nacl:1:/vms/100:a@pve:R:\nacl:1:/vms/1000:a@pve:R:\n");
        assertThat(node.destroy(100)).isEqualTo("OK");
        assertThat(node.volumes.existing)
                .containsOnly("local:101/b.raw", "local:iso/c.iso", "/dev/d", "local:100/unreferenced.raw");
        assertThat(node.tree.texts()).containsOnlyKeys("storage.cfg", "user.cfg");
        assertThat(node.read("user.cfg")).isEqualTo("pool:web::101::\nacl:1:/vms/1000:a@pve:R:\n");
    }

    @Test
    void aFailedDestroyCanBeRepeated() throws Exception {
        node.vm(100, "ide0: local:100/a.raw", "ide1: local:100/b.raw");
        node.volumes.undeletable.add("local:100/b.raw");
        assertThat(node.destroy(100)).contains("is busy");
        assertThat(node.power(100, "start")).contains("locked (destroyed)");
        node.volumes.undeletable.clear();
        node.volumes.existing.add("local:100/unreferenced.raw");
        assertThat(node.destroy(100, "destroy-unreferenced-disks=1")).isEqualTo("OK");
        assertThat(node.volumes.existing).isEmpty();
    }

    @Test
    void refusesToDestroyAGuestThatIsNeeded() throws Exception {
        node.vm(100, "protection: 1");
        node.vm(101, "cores: 1");
        node.vm(102, "cores: 1");
        node.vm(103, "cores: 1");
        node.vm(104, "ide0: local:104/base-104-disk-0.raw");
        node.tree.texts().put("nodes/n2/qemu-server/105.conf", "ide0: local:104/base-104-disk-0.raw/105/a.qcow2\n");
        node.tree.texts().put("ha/resources.cfg", "vm: 101\n");
        node.tree.texts().put("replication.cfg", "local: 102-0\n\ttarget n2\n");
        node.power(103, "start");
        assertThatThrownBy(() -> node.destroy(100, "purge=1")).hasMessageContaining("protection");
        assertThatThrownBy(() -> node.destroy(101)).hasMessageContaining("HA resource");
        assertThatThrownBy(() -> node.destroy(102)).hasMessageContaining("replication job 102-0");
        assertThatThrownBy(() -> node.destroy(103)).hasMessageContaining("is running");
        assertThat(node.destroy(104)).contains("guest 105 uses its volume");
        assertThat(node.destroy(102, "purge=1")).isEqualTo("OK");
        assertThat(node.read("replication.cfg")).isEmpty();
    }

    @Test
    void credentialsReachOnlyTheRuntimeAndOnlyAtTheCreation() throws Exception {
        node.volumes.existing.add("local:vztmpl/a.tar");
        assertThat(node.create(ROOT, "lxc", 200, "ostemplate=local:vztmpl/a.tar", "password=secret"))
                .isEqualTo("OK");
        assertThat(node.runtime.credentials).isEqualTo(Map.of("password", "secret"));
        assertThat(node.config(200) + node.taskLog).doesNotContain("secret");
        for (var option : List.of("password=secret", "ssh-public-keys=ssh-ed25519 AAAA")) {
            assertThatThrownBy(() -> node.set(ROOT, 200, option))
                    .hasMessageContaining("'pct enter 200'")
                    .hasMessageNotContaining("secret");
        }
    }

    @Test
    void aStorageThatCannotBeSearchedDoesNotPreventADestruction() throws Exception {
        node.vm(100, "scsi0: local:100/a.raw");
        node.volumes.unmounted.add("full");
        assertThat(node.destroy(100, "destroy-unreferenced-disks=1")).isEqualTo("OK");
        assertThat(node.volumes.existing).isEmpty();
        assertThat(node.taskLog).contains("unreferenced disks may remain: cannot read full");
    }
}
