package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.service.TestNode.ROOT;
import static org.quorate.guest.service.TestNode.user;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;

class PrivilegesTest {
    private static final Caller ADMINISTRATOR = user("*");

    private final TestNode node;

    PrivilegesTest(@TempDir Path root) throws IOException {
        node = new TestNode(root);
        node.vm(100, "memory: 32");
        node.vm(101, "ide0: local:101/a.raw", "ide2: local:iso/a.iso,media=cdrom");
    }

    private void assertDenied(Caller caller, long id, String... pairs) {
        var before = node.config(id);
        assertThatThrownBy(() -> node.set(caller, id, pairs))
                .as(String.join(" ", pairs))
                .isInstanceOfSatisfying(
                        GuestException.class,
                        e -> assertThat(e.kind()).as(e.getMessage()).isEqualTo(Kind.DENIED));
        assertThat(node.config(id)).isEqualTo(before);
    }

    /** Checks that a change needs each of the grants, and no other. */
    private void assertNeeds(String setting, String... grants) throws Exception {
        for (var missing : grants) {
            var others = Stream.concat(
                    Stream.of(grants).filter(grant -> !grant.equals(missing)),
                    Stream.of("VM.Config.Cloudinit /vms/100"));
            assertDenied(user(others.toArray(String[]::new)), 100, setting);
        }
        node.set(user(grants), 100, setting);
    }

    @Test
    void aTerminalNeedsItsPrivilegeAndEnteringNeedsRoot() {
        var viewer = user("VM.Console /vms/100");
        assertThatThrownBy(() -> node.manager.console(viewer, "qemu", 100, "terminal", List.of()))
                .hasMessageContaining("is not running");
        assertThatThrownBy(() -> node.manager.console(viewer, "qemu", 101, "terminal", List.of()))
                .hasMessageContaining("VM.Console");
        assertThatThrownBy(() -> node.manager.console(ADMINISTRATOR, "qemu", 100, "enter", List.of()))
                .hasMessageContaining("only root@pam");
    }

    @Test
    void eachKeyNeedsItsPrivileges() throws Exception {
        assertNeeds("cores=2", "VM.Config.CPU /vms/100");
        assertNeeds("memory=64", "VM.Config.Memory /vms/100");
        assertNeeds("serial0=socket", "VM.Config.HWType /vms/100");
        assertNeeds("startup=1", "VM.Config.Options /vms/100", "Sys.Modify /");
        assertNeeds("ide2=local:iso/a.iso,media=cdrom", "VM.Config.CDROM /vms/100", "Datastore.Audit /storage/local");
        assertNeeds("ide0=local:1", "VM.Config.Disk /vms/100", "Datastore.AllocateSpace /storage/local");
        assertNeeds("ide0=none,media=cdrom", "VM.Config.Disk /vms/100", "VM.Config.CDROM /vms/100");
        assertNeeds("delete=unused0", "VM.Config.Disk /vms/100", "Datastore.AllocateSpace /storage/local");
        assertNeeds(
                "ide1=local:101/a.raw",
                "VM.Config.Disk /vms/100",
                "VM.Config.Disk /vms/101",
                "Datastore.Audit /storage/local");
        assertNeeds(
                "net0=virtio,bridge=br,tag=5", "VM.Config.Network /vms/100", "SDN.Use /sdn/zones/localnetwork/br/5");
        node.tree.texts().put("sdn/vnets.cfg", "vnet: blue\n\tzone lab\n");
        assertNeeds(
                "net1=virtio,bridge=blue,trunks=7",
                "VM.Config.Network /vms/100",
                "SDN.Use /sdn/zones/lab/blue",
                "SDN.Use /sdn/zones/lab/blue/7");
        assertNeeds("tags=free", "VM.Config.Options /vms/100");
        node.tree.texts().put("datacenter.cfg", "registered-tags: backup\n");
        assertNeeds("tags=free;backup", "VM.Config.Options /vms/100", "Sys.Modify /");
    }

    @Test
    void theHostIsOnlyForRoot() {
        for (var setting : List.of(
                "ide0=/dev/sda",
                "ide0=file=/dev/sda",
                "cdrom=cdrom",
                "unused0=/etc/shadow",
                "args=-S",
                "hookscript=local:snippets/a",
                "serial0=/dev/ttyS0",
                "usb0=host=1-1",
                "lock=backup",
                "vmstate=local:101/a.raw",
                "numa0=cpus=0")) {
            assertDenied(ADMINISTRATOR, 100, setting);
        }
        assertDenied(ADMINISTRATOR, 100, "cores=1", "skiplock=1");
        assertThatThrownBy(() -> node.manager.unlock(ADMINISTRATOR, "qemu", 100))
                .hasMessageContaining("only root@pam");
    }

    @Test
    void whatRootHasSetCannotBeReplacedDeletedOrReverted() {
        node.vm(
                100,
                "ide0: /dev/a",
                "ide1: /dev/b",
                "unused0: /dev/c",
                "[PENDING]",
                "args: -S",
                "delete: ide1",
                "ide3: /dev/d");
        for (var setting : List.of(
                "ide0=local:1",
                "delete=ide0",
                "revert=ide1",
                "delete=unused0",
                "revert=args",
                "ide3=none",
                "ide2=/dev/c")) {
            assertDenied(ADMINISTRATOR, 100, setting);
        }
    }

    @Test
    void restrictsContainers() throws Exception {
        node.tree.texts().put("nodes/n1/lxc/200.conf", "features: fuse=1\nunprivileged: 1\n");
        node.tree.texts().put("nodes/n1/lxc/201.conf", "cores: 1\n");
        for (var setting : List.of(
                "mp0=/etc,mp=/a", "dev0=/dev/sda", "lxc.cap.drop=x", "features=fuse=1,mknod=1", "delete=features")) {
            assertDenied(ADMINISTRATOR, 200, setting);
        }
        assertDenied(ADMINISTRATOR, 201, "features=nesting=1");
        node.set(ADMINISTRATOR, 200, "features=fuse=1,nesting=1");
        assertThatThrownBy(() -> node.set(ROOT, 200, "unprivileged=0")).hasMessageContaining("fixed at creation");
        assertThatThrownBy(() -> node.set(ROOT, 200, "delete=unprivileged")).hasMessageContaining("fixed at creation");
    }

    @Test
    void aPoolGrantsTheCreationOfUnprivilegedContainers() throws Exception {
        node.tree.texts().put("user.cfg", "pool:web:::\n");
        node.volumes.existing.add("local:vztmpl/a.tar");
        var member =
                user("VM.Allocate /pool/web", "VM.Config.Disk /pool/web", "Datastore.AllocateSpace /storage/local");
        var template = "ostemplate=local:vztmpl/a.tar";
        assertThatThrownBy(() -> node.create(member, "lxc", 200, template)).hasMessageContaining("VM.Allocate");
        assertThatThrownBy(() -> node.create(member, "lxc", 200, template, "pool=web", "unprivileged=no"))
                .hasMessageContaining("Sys.Modify");
        assertThatThrownBy(() -> node.create(member, "lxc", 200, "ostemplate=/a.tar", "pool=web"))
                .hasMessageContaining("only root@pam");
        assertThat(node.create(member, "lxc", 200, template, "pool=web")).isEqualTo("OK");
    }

    @Test
    void otherOperationsNeedTheirPrivileges() {
        var other = user("VM.PowerMgmt /vms/101", "VM.Allocate /vms/101");
        assertThatThrownBy(() -> node.manager.power(other, "qemu", 100, "stop", Map.of()))
                .hasMessageContaining("(/vms/100, VM.PowerMgmt)");
        assertThatThrownBy(() -> node.manager.destroy(other, "qemu", 100, Map.of()))
                .hasMessageContaining("(/vms/100, VM.Allocate)");
        assertThatThrownBy(() -> node.manager.stopAll(other, Map.of())).hasMessageContaining("(/, VM.PowerMgmt)");
        assertThatThrownBy(() -> node.manager.startAll(other, Map.of("vms", "101,100")))
                .hasMessageContaining("/vms/100");
    }
}
