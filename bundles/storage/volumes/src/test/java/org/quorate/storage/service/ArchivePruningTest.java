package org.quorate.storage.service;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.node.demand.Demands;
import org.quorate.operations.DirectCalls;
import org.quorate.pve.formats.Retention;
import org.quorate.spi.command.ProgramResult;
import org.quorate.storage.backup.NodeArchives;
import org.quorate.storage.operations.ArchiveOperations;
import org.quorate.tasks.Tasks;

/** Prunes real files on a storage that two nodes share. */
class ArchivePruningTest {
    private static final String STORAGE = "dir: nas\n\tpath @/nas\n\tshared 1\n\tcontent backup,iso\n";
    private static final NodeArchives.Selection ALL = new NodeArchives.Selection(Optional.empty(), Optional.empty());
    private static final String SPACE = "Datastore.AllocateSpace /storage/nas";

    private final Site site;
    private final Path dump;
    private final NodeStorage storage;
    private final NodeArchives archives;
    private final DirectCalls calls;

    ArchivePruningTest(@TempDir Path directory) throws IOException {
        site = new Site(directory, STORAGE + "\tprune-backups keep-last=2\n");
        dump = Files.createDirectories(directory.resolve("nas/dump"));
        storage = site.node("n1");
        archives = archives(storage);
        var tasks = Site.fake(Tasks.class, (_, arguments) -> {
            ((Tasks.Work) arguments[3]).run(_ -> {});
            return "UPID";
        });
        calls = new DirectCalls(new ArchiveOperations(
                archives, storage, Site.fake(Demands.class, (_, _) -> Optional.of(tasks)), site.tree));
    }

    private NodeArchives archives(NodeStorage node) {
        return new NodeArchives(node, node, site.tree, "n", InstantSource.fixed(Instant.parse("2027-01-20T00:00:00Z")));
    }

    private static String name(int guest, int day) {
        return "vzdump-qemu-%d-2027_01_%02d-02_00_00.qva".formatted(guest, day);
    }

    private static String volume(int day) {
        return "nas:backup/" + name(100, day);
    }

    private void write(int guest, int... days) throws IOException {
        for (int day : days) {
            try (var zip = new ZipOutputStream(Files.newOutputStream(dump.resolve(name(guest, day))))) {
                zip.putNextEntry(new ZipEntry("SHA256SUMS"));
            }
        }
    }

    private List<String> files() {
        return List.of(dump.toFile().list());
    }

    private void prune(String retention) throws Exception {
        archives.prune("nas", Optional.of(Retention.parse(retention)), ALL, _ -> {});
    }

    private static Caller user(String... grants) {
        return Site.fake(Caller.class, (method, arguments) -> switch (method) {
            case "may" -> List.of(grants).contains(arguments[0] + " " + arguments[1]);
            case "isRoot" -> false;
            default -> "ann@pve";
        });
    }

    @Test
    void theCommandRemovesWhatItsDryRunMarks() throws Exception {
        write(100, 1, 2, 3, 4);
        write(1000, 1);
        var foreign = "vzdump-qemu-100-2026_01_01-02_00_00.vma.zst";
        Files.createFile(dump.resolve(foreign));
        Files.createFile(dump.resolve("golden.qva"));
        calls.command("volume", "set", volume(1), "--protected", "1");
        calls.command("volume", "set", volume(2), "--notes", "before the upgrade");

        var table = (ProgramResult) requireNonNull(calls.command("pvesm", "prune-backups", "nas", "--dry-run"));
        assertThat(table.output().lines().skip(1).map(line -> line.replaceAll(".* ", "")))
                .containsExactly("renamed", "keep", "protected", "remove", "keep", "keep", "keep");
        assertThat(files()).contains(name(100, 2), name(100, 2) + ".notes");

        assertThat(((ProgramResult) requireNonNull(calls.command("pvesm", "prune-backups", "nas"))).output())
                .isEqualTo("removed " + volume(2) + "\n");
        calls.command("pvesm", "prune-backups", "nas", "--keep-last", "1", "--vmid", "100");
        assertThat(files())
                .containsExactlyInAnyOrder(
                        "golden.qva", foreign, name(100, 1), name(100, 1) + ".protected", name(100, 4), name(1000, 1));
        assertThatThrownBy(() -> storage.freeUnused(volume(1))).hasMessageContaining("protected");
        assertThatThrownBy(() -> calls.command("pvesm", "prune-backups", "nas", "--keep-lats", "1"))
                .hasMessageContaining("keep-last");
    }

    @Test
    void damagedAndIncompleteArchivesDoNotDisplaceTheLastGoodOne() throws Exception {
        write(100, 1, 2, 3, 4, 5);
        Files.createFile(dump.resolve(name(100, 1) + ".damaged"));
        Files.createFile(dump.resolve(name(100, 3) + ".damaged"));
        var whole = Files.readAllBytes(dump.resolve(name(100, 4)));
        Files.write(dump.resolve(name(100, 4)), Arrays.copyOf(whole, whole.length - 1));
        Files.write(dump.resolve(name(100, 5)), new byte[0]);
        Files.createSymbolicLink(dump.resolve(name(100, 6)), dump.resolve(name(100, 2)));

        prune("keep-last=1");
        assertThat(files()).noneMatch(file -> file.startsWith(name(100, 1))).contains(name(100, 2), name(100, 3));

        write(100, 7);
        prune("keep-last=1");
        assertThat(files()).containsExactlyInAnyOrder(name(100, 6), name(100, 7));
    }

    @Test
    void pruningEndsWhenTheNewestArchiveIsLostMeanwhile() throws Exception {
        write(100, 1, 2, 3);
        archives.prune(
                "nas",
                Optional.of(Retention.parse("keep-last=1")),
                ALL,
                _ -> assertThat(dump.resolve(name(100, 3)).toFile().delete()).isTrue());
        assertThat(files()).containsExactly(name(100, 2));
    }

    @Test
    void anArchiveThatIsProtectedMeanwhileStays() throws Exception {
        write(100, 1, 2, 3);
        var marker = dump.resolve(name(100, 2) + ".protected").toFile();
        archives.prune("nas", Optional.of(Retention.parse("keep-last=1")), ALL, _ -> marker.mkdir());
        assertThat(files()).contains(name(100, 2), name(100, 3));
    }

    @Test
    void twoNodesPruneAtOnce() throws Exception {
        write(100, 1, 2, 3, 4, 5, 6, 7, 8);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var runs = Stream.of(archives, archives(site.node("n2")))
                    .<Callable<Boolean>>map(node -> () -> {
                        node.prune("nas", Optional.empty(), ALL, _ -> {});
                        return true;
                    })
                    .toList();
            for (var run : threads.invokeAll(runs)) {
                assertThat(run.get()).isTrue();
            }
        }
        assertThat(files()).containsExactlyInAnyOrder(name(100, 7), name(100, 8));
    }

    @Test
    void theNewArchiveStaysEvenIfItsNameIsOlder() throws Exception {
        write(100, 1, 2, 3);
        write(101, 1, 2);
        archives.pruneAfter(volume(1), Optional.of("keep-last=1"), _ -> {});
        assertThat(files()).containsExactlyInAnyOrder(name(100, 1), name(100, 3), name(101, 1), name(101, 2));

        var path = dump.resolve(name(101, 2)).toString();
        archives.pruneAfter(path, Optional.empty(), _ -> {});
        assertThat(files()).contains(name(101, 1));
        archives.pruneAfter(path, Optional.of("keep-last=1"), _ -> {});
        assertThat(files()).containsExactlyInAnyOrder(name(100, 1), name(100, 3), name(101, 2));
    }

    @Test
    void nothingIsRemovedWithoutQuorumOrWithAnInvalidRetention() throws Exception {
        write(100, 1, 2, 3);
        site.tree.setQuorate(false);
        assertThatThrownBy(() -> prune("keep-last=1")).hasMessageContaining("cannot remove " + volume(1));
        site.tree.setQuorate(true);
        site.configure(STORAGE + "\tprune-backups keep-last=1,keep-dayly=7\n");
        assertThatThrownBy(() -> archives.pruneAfter(volume(3), Optional.empty(), _ -> {}))
                .hasMessageContainingAll("storage 'nas'", "keep-dayly");
        assertThat(files()).hasSize(3);
    }

    @Test
    void aTenantPrunesAndProtectsOnlyTheBackupsOfItsGuest() throws Exception {
        write(100, 1, 2, 3, 4, 5, 6, 7, 8);
        write(101, 1, 2, 3);
        var tenant = user(SPACE, "VM.Backup /vms/100");
        var prune = " /nodes/n1/storage/nas/prunebackups";
        var content = " /nodes/n1/storage/nas/content/backup/";
        assertThat((List<?>) calls.request(tenant, "GET" + prune)).hasSize(8);
        assertThatThrownBy(() -> calls.request(tenant, "DELETE" + prune)).hasMessageContaining("Datastore.Allocate");
        assertThatThrownBy(() -> calls.request(tenant, "DELETE" + prune, "vmid=101"))
                .hasMessageContaining("Datastore.Allocate");
        assertThatThrownBy(() -> calls.request(tenant, "PUT" + content + name(101, 1), "protected=0"))
                .hasMessageContaining("Datastore.Allocate");
        assertThatThrownBy(() -> calls.request(tenant, "GET" + content + name(101, 1)))
                .hasMessageContaining("does not exist");

        for (int day = 1; day <= 5; day++) {
            calls.request(tenant, "PUT" + content + name(100, day), "protected=1", "notes=a\nb");
        }
        assertThatThrownBy(() -> calls.request(tenant, "PUT" + content + name(100, 6), "protected=1"))
                .hasMessageContaining("limit of 5");
        assertThat(String.valueOf(calls.request(tenant, "GET" + content + name(100, 1))))
                .contains("notes=a\nb", "protected=");
        calls.request(tenant, "DELETE" + prune, "vmid=100");
        assertThat(files()).doesNotContain(name(100, 6)).contains(name(100, 5), name(100, 7), name(101, 1));
        archives.protect(new RootCaller(), volume(7), true);
    }
}
