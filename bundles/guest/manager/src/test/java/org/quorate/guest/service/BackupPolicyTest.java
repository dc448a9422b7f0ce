package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.service.TestNode.ROOT;
import static org.quorate.guest.service.TestNode.parameters;
import static org.quorate.guest.service.TestNode.user;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.guest.jobs.ProgressStore;
import org.quorate.storage.BackupArchives;
import org.quorate.storage.StorageException;

class BackupPolicyTest {
    private final TestNode node;
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private volatile String failing = "";

    BackupPolicyTest(@TempDir Path directory) throws IOException {
        node = new TestNode(directory);
        node.vm(100, "name: web");
        var archives = TestNode.fake(BackupArchives.class, (method, arguments) -> {
            if (method.equals(failing)) {
                throw new StorageException("refused");
            }
            calls.add(method + (method.equals("protect") ? "" : " " + arguments[1]));
            return true;
        });
        node.manager.archives = () -> Optional.of(archives);
    }

    private String backUp(String... pairs) throws Exception {
        calls.clear();
        return node.await(node.manager.backUp(ROOT, parameters(pairs)));
    }

    @Test
    void theArchiveIsProtectedBeforePruning() throws Exception {
        backUp("vmid=100", "protected=1", "maxfiles=2", "notes-template={{guestname}}\\n{{vmid}} $1 \\\\n {{node}}");
        assertThat(calls).containsExactly("protect", "setNotes web\n100 $1 \\n n1", "pruneAfter Optional[keep-last=2]");
        backUp("vmid=100");
        assertThat(calls).containsExactly("pruneAfter Optional.empty");
        backUp("vmid=100", "remove=0", "prune-backups=keep-last=1");
        assertThat(calls).isEmpty();
    }

    @Test
    void aFailedBackupPrunesNothingAndRecordsAnEvent() throws Exception {
        node.vm(101, "scsi0: gone:101/vm-101-disk-0.raw");
        assertThat(backUp("vmid=101", "prune-backups=keep-last=1")).contains("does not exist");
        assertThat(calls).isEmpty();
        failing = "protect";
        assertThat(backUp("vmid=100", "protected=1")).contains("not protected");
        assertThat(calls).isEmpty();
        failing = "pruneAfter";
        assertThat(backUp("vmid=100")).isEqualTo("OK");
        assertThat(node.events)
                .filteredOn(event -> event.startsWith("backup."))
                .containsExactly("backup.failed 101 root@pam", "backup.failed 100 root@pam", "backup.unpruned 100 ");
    }

    @Test
    void aRequestOnTheWrongNodeDoesNotFailTheJobsOfAGuest() throws Exception {
        node.tree.texts().put("nodes/n2/qemu-server/101.conf", "name: b\n");
        assertThat(backUp("vmid=100,101")).contains("n2");
        assertThat(node.events).noneMatch(event -> event.startsWith("backup.failed"));
    }

    @Test
    void aTenantCannotChooseTheRetention() throws Exception {
        var tenant = user("VM.Backup /vms/100", "Datastore.AllocateSpace /storage/local");
        assertThatThrownBy(() -> node.manager.backUp(tenant, parameters("vmid=100", "prune-backups=keep-last=1")))
                .hasMessageContaining("Datastore.Allocate)");
        assertThatThrownBy(() -> node.manager.backUp(tenant, parameters("vmid=100", "job-id=nightly")))
                .hasMessageContaining("only root@pam");
        assertThatThrownBy(() -> backUp("vmid=100", "notes-template={{name}}")).hasMessageContaining("guestname");
        assertThat(node.await(node.manager.backUp(tenant, parameters("vmid=100", "prune-backups=keep-all=1", "pool="))))
                .isEqualTo("OK");
    }

    @Test
    void excludeAndPoolSelectGuests() throws Exception {
        node.vm(101, "name: b");
        node.tree.texts().put("user.cfg", "pool:web::100,900::\n");
        backUp("exclude=100", "notes-template={{vmid}}", "remove=0");
        assertThat(calls).containsExactly("setNotes 101");
        backUp("pool=web", "notes-template={{vmid}}", "remove=0");
        assertThat(calls).containsExactly("setNotes 100");
        assertThatThrownBy(() -> backUp("pool=db")).hasMessageContaining("pool 'db' does not exist");
        assertThatThrownBy(() -> backUp("pool=web", "vmid=101")).hasMessageContaining("give either");
    }

    @Test
    void aLaterGuestInheritsNeitherTheJobsNorTheResultsOfAPurgedOne() throws Exception {
        var files = node.tree.texts();
        files.put("jobs.cfg", "vzdump: a\n\tvmid 100\n\nvzdump: b\n\tvmid 1000,100\n\nvzdump: c\n\texclude 100\n");
        files.put(ProgressStore.path(100), "job: a\n\tlast-success 1\n");
        assertThat(node.destroy(100, "purge=1")).isEqualTo("OK");
        assertThat(node.read("jobs.cfg")).isEqualTo("vzdump: b\n\tvmid 1000\n\nvzdump: c\n\tall 1\n");
        node.create(ROOT, "qemu", 100, "name=new");
        assertThat(node.read(ProgressStore.path(100))).isEmpty();
    }

    @Test
    void theSchedulerOfProxmoxIsDetected() throws IOException {
        assertThat(node.host.proxmox().runsJobs()).isFalse();
        var units = Files.createDirectories(node.root.resolve("run/systemd/units"));
        Files.createSymbolicLink(units.resolve("invocation:pvescheduler.service"), Path.of("0123"));
        assertThat(node.host.proxmox().runsJobs()).isTrue();
    }
}
