package org.quorate.storage.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.storage.Volume;

/** The storages {@code one} and {@code again} have one path, and {@code linked} leads there through a symbolic link. */
class VolumeGuardTest {
    private static final String OWNER = "nodes/n1/qemu-server/100.conf";
    private static final String OTHER = "nodes/n1/qemu-server/101.conf";

    private final Site site;
    private final NodeStorage node;
    private final Volume disk;

    VolumeGuardTest(@TempDir Path directory) throws Exception {
        site = new Site(
                directory,
                "dir: one\n\tpath /a\n\ndir: again\n\tpath /a\n\ndir: linked\n\tpath /b\n\n"
                        + "dir: disabled\n\tpath /a\n\tdisable\n\ndir: apart\n\tpath /c\n\ndir: shared\n\tpath @/n1/a\n\tshared 1\n");
        node = site.node("n1");
        disk = Site.allocate(node, "one", "", "");
        Files.createSymbolicLink(directory.resolve("n1/b"), directory.resolve("n1/a"));
        Files.createSymbolicLink(
                Files.createDirectories(directory.resolve("n1/a/images/101")).resolve("link.raw"), disk.path());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "again:100/vm-100-disk-0.raw",
                "linked:100/vm-100-disk-0.raw",
                "disabled:100/vm-100-disk-0.raw",
                "one:101/link.raw",
                "one:90/base-90-disk-0.raw/100/vm-100-disk-0.raw",
                "@/n1/b/images//100/./vm-100-disk-0.raw"
            })
    void anotherNameOfTheFileProtectsIt(String text) throws Exception {
        var alias = text.replace("@", site.directory.toString());
        site.files.put(OWNER, "scsi0: " + alias + ",size=1M\nunused0: " + disk.id());
        assertThat(node.findUser(disk.id(), 100, List.of(alias)).orElseThrow()).contains("another setting", alias);
        assertThat(node.findUser(disk.id(), 100, List.of())).isEmpty();
        assertThatThrownBy(() -> node.free(disk.id())).hasMessageContaining("used by guest 100 (scsi0)");
        site.files.remove(OWNER);
        site.files.put(OTHER, "[snapshot]\r\nide1:\tfile=" + alias + "\r\n");
        assertThat(node.findUser(disk.id(), 100, List.of())).contains("guest 101 (ide1)");
        assertThatThrownBy(() -> node.free(disk.id())).hasMessageContaining("used by guest 101");
        assertThatThrownBy(() -> node.freeUnused(disk.id())).hasMessageContaining("used by guest 101");
        assertThat(disk.path()).exists();
    }

    @Test
    void aGuestOfAnotherNodeCountsOnlyThroughSharedStorage() throws Exception {
        site.files.put("nodes/n2/qemu-server/101.conf", "ide0: shared:100/vm-100-disk-0.raw");
        assertThatThrownBy(() -> node.free(disk.id())).hasMessageContaining("used by guest 101");
        site.files.put("nodes/n2/qemu-server/101.conf", "ide0: again:100/vm-100-disk-0.raw");
        site.files.put(OWNER, "ide0: " + Site.allocate(node, "apart", "", "").id() + "\nunused0: " + disk.id());
        node.free(disk.id());
        assertThat(disk.path()).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"scsi0", "unused0", "lock: destroyed\nscsi0"})
    void onlyTheNodeOfAGuestCanGiveUpItsSharedDisks(String key) throws Exception {
        var id = "shared:100/vm-100-disk-0.raw";
        site.files.put("nodes/n2/qemu-server/100.conf", key + ": " + id);
        assertThatThrownBy(() -> node.free(id)).hasMessageContaining("used by guest 100");
        assertThat(disk.path()).exists();
    }

    @Test
    void aGuestThatIsBeingDestroyedGivesUpAllItsNames() throws Exception {
        site.files.put(OWNER, "lock: destroyed\nide0: again:100/vm-100-disk-0.raw\nunused0: " + disk.id());
        node.free(disk.id());
        assertThat(disk.path()).doesNotExist();
    }

    @Test
    void aProcessProtectsAFileThatNoConfigurationNames() throws IOException, InterruptedException {
        var program = Files.createSymbolicLink(site.directory.resolve("qemu-system-x86"), Path.of("/bin/sh"));
        var process = new ProcessBuilder(
                        program.toString(),
                        "-c",
                        "exec 3<\"$0\"; echo; read line",
                        disk.path().toString())
                .start();
        try {
            assertThat(process.getInputStream().read()).isEqualTo('\n');
            var user = "in use by process " + process.pid();
            assertThatThrownBy(() -> node.free("linked:100/vm-100-disk-0.raw")).hasMessageContaining(user);
            assertThatThrownBy(() -> node.freeUnused(disk.id())).hasMessageContaining(user);
            assertThatThrownBy(() -> node.requireDisposable(disk.id())).hasMessageContaining(user);
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(disk.path()).exists();
    }

    @Test
    void aStorageOfUnknownTypeCountsOnlyIfItHasTheSamePath() throws Exception {
        site.configure("dir: one\n\tpath /a\n\nvendor: same\n\tpath /a\n\nvendor: far\n\tpool a\n");
        site.files.put(OWNER, "ide0: same:100/vm-100-disk-0.raw");
        assertThatThrownBy(() -> node.free(disk.id())).hasMessageContaining("used by guest 100");
        site.files.put(OWNER, "ide0: far:100/vm-100-disk-0.raw");
        node.free(disk.id());
        assertThat(disk.path()).doesNotExist();
    }

    private static long startedThreads() {
        return ManagementFactory.getThreadMXBean().getTotalStartedThreadCount();
    }

    @Test
    void theDisksOfOtherGuestsTakeNoThreadEach() throws Exception {
        for (int id = 1000; id < 1500; id++) {
            site.write("n1/a/images/" + id + "/vm-" + id + "-disk-0.raw", new byte[1]);
            site.files.put(
                    "nodes/n1/qemu-server/" + id + ".conf",
                    "scsi0: one:" + id + "/vm-" + id + "-disk-0.raw\nscsi1: " + site.write("host/" + id, new byte[1]));
        }
        long before = startedThreads();
        assertThat(node.findUser(disk.id(), 100, List.of())).isEmpty();
        assertThat(startedThreads() - before).isLessThan(50);

        for (var path : List.of("host/1499", "n1/a/images/1498/vm-1498-disk-0.raw")) {
            var link = site.directory.resolve(path);
            Files.delete(link);
            Files.createLink(link, disk.path());
            assertThat(node.findUser(disk.id(), 100, List.of()))
                    .contains(path.startsWith("host") ? "guest 1499 (scsi1)" : "guest 1498 (scsi0)");
        }
    }
}
