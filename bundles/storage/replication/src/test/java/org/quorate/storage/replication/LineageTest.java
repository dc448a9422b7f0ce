package org.quorate.storage.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.storage.replication.TestCluster.VM;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.spi.guest.DiskImage;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.ReplicaGuard.Replica;
import org.quorate.storage.Volume;

/** Recovers a stopped VM among three nodes, with the real qemu-nbd. The first sector of its disk has one value. */
@Tag("system")
class LineageTest {
    private static final String KEPT = "local:100/vm-100-diverged-1-disk-0.raw";

    private final TestCluster cluster;
    private final TestCluster.Node a;
    private final TestCluster.Node b;
    private final TestCluster.Node c;
    private final String disk;

    LineageTest(@TempDir Path root) throws Exception {
        cluster = new TestCluster(root);
        a = cluster.node("a");
        b = cluster.node("b");
        c = cluster.node("c");
        disk = cluster.addDisk("scsi0", "raw", "");
    }

    @BeforeAll
    static void requireQemu() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/qemu-nbd")), "qemu-nbd is not installed");
    }

    private void copy(int value, TestCluster.Node source, TestCluster.Node target) throws Exception {
        source.fill(disk, value, 0, 512);
        cluster.files.put(
                "replication.cfg", "local: 100-0\n\tsource " + source.name + "\n\ttarget " + target.name + "\n");
        source.replicate();
    }

    private void recoverOn(TestCluster.Node node) throws Exception {
        node.site.store().requireCopies(VM, List.of(disk));
        cluster.owner = node.name;
        node.site.store().beforeStart(VM, cluster.settings);
    }

    private void migrate(TestCluster.Node source, TestCluster.Node target) throws Exception {
        assertThat(target.site.store().setAside(VM, disk)).isTrue();
        Files.copy(source.path(disk), target.path(disk));
        cluster.owner = target.name;
        target.site.store().replaced(VM, disk);
    }

    private List<String> order() throws Exception {
        return a.site.store().replicas(VM).stream()
                .filter(replica -> replica.volumes().contains(disk))
                .map(replica -> replica.node() + (replica.diverged() ? "!" : ""))
                .toList();
    }

    @Test
    void theNewestCopyComesFirstWhateverTheClocksSay() throws Exception {
        copy(1, a, b);
        cluster.now = cluster.now.minus(Duration.ofDays(1));
        copy(5, a, c);
        assertThat(order()).containsExactly("c", "b");
        recoverOn(c);
        copy(6, c, b);
        assertThat(b.fileNames()).hasSize(1);
        assertThat(b.findings()).isEmpty();
    }

    @Test
    void aRecoveryFromMondayKeepsFridayAndTheFailedNodesDisk() throws Exception {
        copy(1, a, b);
        copy(5, a, c);
        a.fill(disk, 6, 0, 512);
        recoverOn(b);
        assertThat(a.findings()).singleElement().asString().contains(disk, "diverged");
        assertThat(c.findings()).singleElement().asString().contains(disk, "diverged");
        assertThat(order()).containsExactly("a!", "c!");
        copy(2, b, c);
        copy(2, b, a);
        assertThat(List.of(a.content(KEPT), c.content(KEPT))).containsExactly("6*512", "5*512");
        assertThat(List.of(a.content(disk), c.content(disk))).containsOnly("2*512");
        assertThat(order()).containsExactly("a", "c");

        cluster.files.merge("replication.cfg", "\tremove_job full\n", String::concat);
        b.tick();
        assertThat(a.path(disk)).doesNotExist();
        assertThat(a.findings()).singleElement().asString().contains(KEPT);
        Files.delete(a.path(KEPT));
        assertThat(a.findings()).isEmpty();
    }

    @Test
    void aKeptDiskIsStillReportedWhileItsGuestMigratesBack() throws Exception {
        copy(1, a, b);
        recoverOn(b);
        copy(2, b, a);
        a.guestLocked = true;
        assertThat(a.site.store().setAside(VM, disk)).isTrue();
        assertThat(a.findings()).singleElement().asString().contains(KEPT);
    }

    @Test
    void theDiskOfAGuestThatIsMigratingAwayIsNotReported() throws Exception {
        copy(1, a, b);
        a.guestLocked = true;
        migrate(a, b);
        assertThat(a.findings()).isEmpty();
    }

    @Test
    void aFailbackKeepsTheWritesThatWereNotCopied() throws Exception {
        copy(1, a, b);
        a.fill(disk, 2, 0, 512);
        recoverOn(b);
        migrate(b, a);
        b.site.store().retained(VM, disk);
        copy(3, a, b);
        assertThat(a.content(KEPT)).isEqualTo("2*512");
        assertThat(a.findings()).singleElement().asString().contains(KEPT);
        assertThat(b.fileNames()).hasSize(1);

        cluster.settings.put("scsi1", KEPT);
        a.replicate();
        assertThat(a.findings()).isEmpty();
        assertThat(b.content(KEPT)).isEqualTo("2*512");
    }

    @Test
    void aSecondRecoveryOnTheFirstNodeKeepsWhatWasWrittenMeanwhile() throws Exception {
        copy(1, a, b);
        recoverOn(b);
        copy(2, b, c);
        b.fill(disk, 3, 0, 512);
        recoverOn(a);
        copy(4, a, b);
        copy(4, a, c);
        assertThat(List.of(b.content(KEPT), c.content(KEPT))).containsExactly("3*512", "2*512");
    }

    @Test
    void theSourceOfAMigrationRanksByTheTimeOfTheMigration() throws Exception {
        copy(1, a, b);
        copy(2, a, c);
        migrate(a, b);
        a.site.store().retained(VM, disk);
        assertThat(order()).containsExactly("a", "c");
        migrate(b, a);
        copy(3, a, c);
        b.site.store().retained(VM, disk); // b was down
        assertThat(order()).containsExactly("c", "b");
        assertThat(List.of(a.findings(), b.findings(), c.findings())).allMatch(List::isEmpty);
    }

    @Test
    void aVolumeWithoutIdentityThatMigratesBackIsNoRecovery() throws Exception {
        copy(1, a, c);
        var record = a.root.resolve("state/replication/guests/100");
        Files.write(
                record,
                Files.readAllLines(record).stream()
                        .filter(line -> !line.startsWith("identity"))
                        .toList());
        Files.createDirectories(b.path(disk).getParent());
        Files.move(a.path(disk), b.path(disk));
        cluster.owner = "b";
        copy(2, b, c);
        assertThat(a.findings()).isEmpty();
        Files.move(b.path(disk), a.path(disk));
        cluster.owner = "a";
        copy(3, a, c);
        assertThat(c.fileNames()).hasSize(1);
    }

    @Test
    void aNewGuestWithTheSameIdNeverGetsTheOldDisk() throws Exception {
        cluster.settings.put("smbios1", "uuid=00000000-0000-0000-0000-000000000001");
        copy(1, a, b);
        cluster.settings.put("smbios1", "uuid=00000000-0000-0000-0000-000000000002");
        assertThat(order()).isEmpty();
        assertThatThrownBy(() -> recoverOn(b)).hasMessageContaining("no replica");
        copy(2, a, c);
        cluster.owner = "b";
        assertThatThrownBy(b::start).hasMessageContaining("an earlier guest");
        cluster.owner = "a";
        copy(2, a, b);
        assertThat(List.of(b.content(KEPT), b.content(disk))).containsExactly("1*512", "2*512");
        assertThat(b.findings()).singleElement().asString().contains(KEPT, "left from an earlier VM");
    }

    @Test
    void theReplicaOfADestroyedGuestIsListed() throws Exception {
        copy(1, a, b);
        cluster.owner = "nowhere";
        assertThat(b.findings()).singleElement().asString().contains(disk, "left from an earlier VM 100");
        assertThat(cluster.files).doesNotContainKey("replication/100");
        cluster.owner = "a";
        assertThatThrownBy(() -> recoverOn(b)).hasMessageContaining("no replica");
    }

    @Test
    void aDeletedReplicaIsWithdrawn() throws Exception {
        copy(1, a, b);
        Files.delete(b.path(disk));
        assertThat(b.findings()).isEmpty();
        assertThat(a.site.store().replicas(VM)).flatMap(Replica::volumes).isEmpty();
    }

    @Test
    void theRecordsOfRelease020AreAdopted() throws Exception {
        copy(1, a, b);
        copy(5, a, c);
        cluster.files.remove("replication/100");
        for (var node : List.of(a, b, c)) {
            var file = node.root.resolve("state/replication/guests/100");
            Files.write(
                    file,
                    Files.readAllLines(file).stream()
                            .filter(line -> !line.matches("(lineage|history|number|time)=.*"))
                            .toList());
            Files.setLastModifiedTime(file, FileTime.from(cluster.now.minusSeconds(node.equals(b) ? 9000 : 0)));
            assertThat(node.findings()).isEmpty();
        }
        assertThat(order()).containsExactly("c", "b");
        copy(6, a, b);
        assertThat(b.fileNames()).hasSize(1);
        assertThat(order()).containsExactly("b", "c");
        recoverOn(c);
        copy(7, c, b);
        assertThat(b.content(KEPT)).isEqualTo("6*512");
    }

    @Test
    void aFullStorageLeavesTheLastCopyWhole() throws Exception {
        copy(1, a, b);
        a.fill(disk, 2, 0, 1 << 20);
        b.site.store().images = TestCluster.fake(DiskImages.class, (_, opened) -> {
            var image = b.qemu.open((Volume) opened[0], (Boolean) opened[1]);
            return TestCluster.fake(DiskImage.class, (method, arguments) -> {
                if (method.matches("write|allocate") && (Long) arguments[0] > 0) {
                    throw new IOException("no space left on the storage");
                }
                return Stream.of(DiskImage.class.getMethods())
                        .filter(declared -> declared.getName().equals(method))
                        .findFirst()
                        .orElseThrow()
                        .invoke(image, arguments);
            });
        });
        assertThat(a.run().error().orElseThrow()).contains("no space");
        assertThat(b.findings()).isEmpty();
        recoverOn(b);
        assertThat(b.content(disk)).isEqualTo("1*512");
    }

    @Test
    void aReplicaThatIsInUseIsNotOverwritten() throws Exception {
        copy(1, a, b);
        a.fill(disk, 2, 0, 512);
        b.busy = true;
        assertThat(a.run().error().orElseThrow()).contains("is in use");
        assertThatThrownBy(() -> b.site.store().setAside(VM, disk)).hasMessageContaining("is in use");
        assertThat(b.content(disk)).isEqualTo("1*512");
    }
}
