package org.quorate.storage.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.storage.replication.TestCluster.VM;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.QemuRuntime;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.storage.Volume;

/** Replicates between two nodes with the real QEMU. */
@Tag("system")
class ReplicationTest {
    private static final int MIB = 1 << 20;

    private final TestCluster cluster;
    private final TestCluster.Node a;
    private final TestCluster.Node b;

    ReplicationTest(@TempDir Path root) {
        cluster = new TestCluster(root);
        a = cluster.node("a");
        b = cluster.node("b");
    }

    @BeforeAll
    static void requireQemu() {
        for (var program : List.of("qemu-system-x86_64", "qemu-img", "qemu-nbd", "swtpm_setup")) {
            assumeTrue(Files.isExecutable(Path.of("/usr/bin", program)), program + " is not installed");
        }
    }

    @AfterEach
    void stop() throws Exception {
        a.machines.stop(VM);
        b.machines.stop(VM);
    }

    private void at(long bytes, TestCluster.Action action) {
        cluster.tripAt = bytes;
        cluster.trip = action;
    }

    private void cutAt(long bytes) {
        at(bytes, () -> {
            throw new IOException("cut");
        });
    }

    private String replicatedDisk() throws Exception {
        var id = cluster.addDisk("scsi0", "raw", "");
        a.fill(id, 1, 0, MIB);
        assertThat(a.replicate()).isEqualTo(MIB);
        return id;
    }

    @Test
    void theReplicationNetworkTakesPrecedenceOverTheMigrationNetwork() throws Exception {
        cluster.files.put("datacenter.cfg", "migration: network=192.0.2.0/24\nreplication: secure\n");
        replicatedDisk();
        assertThat(cluster.requestedNetwork).isEqualTo(Optional.of("192.0.2.0/24"));

        cluster.files.put("datacenter.cfg", "migration: network=192.0.2.0/24\nreplication: network=198.51.100.0/24\n");
        a.replicate();
        assertThat(cluster.requestedNetwork).isEqualTo(Optional.of("198.51.100.0/24"));
    }

    @Test
    void incrementsAreSmallAndShowOnePointInTime() throws Exception {
        var raw = cluster.addDisk("scsi0", "raw", ",discard=on");
        var qcow = cluster.addDisk("virtio0", "qcow2", ",iothread=1");
        var excluded = cluster.addDisk("scsi1", "raw", ",replicate=0");
        var unused = cluster.addDisk("unused0", "raw", "");
        a.fill(unused, 9, 0, 512);
        a.start();
        a.write("scsi0", 1, 0, 6 * MIB);
        a.write("virtio0", 2, 0, MIB);
        at(MIB, () -> {
            a.write("scsi0", 3, 5 * MIB, 512);
            a.write("virtio0", 4, 0, 512);
        });
        assertThat(a.replicate()).isEqualTo(7 * MIB + Block.BYTES);
        assertThat(b.content(raw)).isEqualTo("1*" + 6 * MIB);
        assertThat(b.content(qcow)).isEqualTo("2*" + MIB);
        assertThat(b.content(unused)).isEqualTo("9*512");
        assertThat(b.path(excluded)).doesNotExist();

        a.write("scsi0", 0, 0, MIB);
        a.restart();
        assertThat(a.replicate()).isEqualTo(2 * Block.BYTES);
        assertThat(a.job().log().toString())
                .contains("sending the changes", "a notice about the ring")
                .doesNotContain("comparing");
        assertThat(a.replicate()).isZero();
        a.machines.stop(VM);
        assertThat(b.content(raw)).isEqualTo(a.content(raw)).contains("3*512");
        assertThat(b.content(qcow)).isEqualTo(a.content(qcow)).startsWith("4*512");
        assertThat(a.fileNames()).hasSize(4);
        assertThat(b.fileNames()).hasSize(3);
    }

    @Test
    void aReplicaGrowsWithItsDiskAndStaysUsableMeanwhile() throws Exception {
        var id = replicatedDisk();
        a.resize(id, 12 * MIB);
        a.fill(id, 2, 11 * MIB, MIB);
        cutAt(MIB / 2);
        assertThat(a.run().error()).isPresent();
        b.site.store().requireCopies(VM, List.of(id));
        assertThat(b.content(id)).isEqualTo("1*" + MIB);

        a.start();
        assertThat(a.replicate()).isEqualTo(MIB);
        var guest = new GuestSpec(VM, Map.of(), List.of(), Map.of("scsi0", a.volume(id)));
        new QemuRuntime(a.machines).resize(guest, "scsi0", 16 * MIB, _ -> {});
        a.write("scsi0", 3, 15 * MIB, MIB);
        assertThat(a.replicate()).isEqualTo(MIB);
        assertThat(Files.mismatch(a.path(id), b.path(id))).isEqualTo(-1);
    }

    @Test
    void theTpmOfARunningOrStoppedVmIsReplicatedButNotItsCloudInitDrive() throws Exception {
        var id = cluster.addDisk("tpmstate0", "raw", ",version=v2.0");
        a.resize(id, 1000); // swtpm grows the file to its content, as under Proxmox VE
        a.start();
        cluster.settings.put("ide2", "local:100/vm-100-cloudinit.raw,media=cdrom");
        for (int run = 0; run < 2; run++) {
            a.replicate();
            assertThat(Files.readAllBytes(b.path(id))).hasSize(4 * MIB).startsWith(Files.readAllBytes(a.path(id)));
            a.machines.stop(VM);
        }
        assertThat(b.fileNames()).hasSize(1);

        cluster.owner = "b";
        b.site.store().beforeStart(VM, cluster.settings);
    }

    @Test
    void aRunThatBreaksAtAnyStepLeavesTheLastCopyAndLosesNoChange() throws Exception {
        var id = cluster.addDisk("scsi0", "raw", "");
        a.start();
        a.write("scsi0", 1, 0, MIB);
        a.replicate();
        a.write("scsi0", 2, 0, MIB);
        a.replicate();
        long total = cluster.received.get();
        a.write("scsi0", 3, 0, MIB);
        var cuts = List.of(0L, 20L, 100L, total / 2, total - 60, total - 1);
        for (long cut : cuts) {
            cutAt(cut);
            assertThat(a.run().error()).as("cut at %d", cut).isPresent();
            b.site.store().requireCopies(VM, List.of(id));
            assertThat(b.content(id)).isEqualTo("2*" + MIB);
            assertThat(b.fileNames()).hasSize(1);
        }
        assertThat(a.job().status().failures()).isEqualTo(cuts.size());
        assertThat(a.job().problem()).isPresent();
        assertThat(a.replicate()).isEqualTo(MIB);
        assertThat(a.job().log().toString()).contains("sending the changes");
        assertThat(b.content(id)).isEqualTo("3*" + MIB);
        assertThat(cluster.events).containsExactly("replication.failed", "replication.recovered");
    }

    @Test
    void aLostBitmapLeadsToAComparisonAndAChangedReplicaIsKept() throws Exception {
        var id = replicatedDisk();
        assertThat(a.replicate()).isZero();
        assertThat(a.job().log().toString()).doesNotContain("comparing");
        a.start();
        a.replicate();
        a.write("scsi0", 2, 0, 512);
        a.machines.stop(VM);
        a.start();
        assertThat(a.replicate()).isEqualTo(Block.BYTES);
        b.fill(id, 7, 4 * MIB, 512);
        a.replicate();
        assertThat(b.content(id)).isEqualTo("2*512 1*" + (MIB - 512));
        assertThat(b.content(id.replace("-disk", "-diverged-1-disk"))).endsWith("7*512");
    }

    @Test
    void aVmThatStopsOrStartsDuringARunFailsIt() throws Exception {
        var id = replicatedDisk();
        a.fill(id, 2, 0, 4 * MIB);
        at(MIB, a::start);
        assertThat(a.run().error().orElseThrow()).contains("was started");
        at(MIB, () -> a.machines.stop(VM));
        assertThat(a.run().error()).isPresent();
        assertThat(b.content(id)).isEqualTo("1*" + MIB);
    }

    /** Leaves the target as after a crash in the middle of an update. */
    private String halfApplied() throws Exception {
        var id = replicatedDisk();
        a.fill(id, 2, 0, MIB);
        var unsettled = b.root.resolve("state").resolve(ReplicaGuard.UNSETTLED).resolve("100");
        b.site.store().images = TestCluster.fake(DiskImages.class, (_, arguments) -> {
            var image = b.qemu.open((Volume) arguments[0], (Boolean) arguments[1]);
            if ((Boolean) arguments[1] && Files.exists(unsettled)) {
                try (image) {
                    image.write(0, new byte[512]);
                }
                throw new IOException("crash");
            }
            return image;
        });
        assertThat(a.run().error().orElseThrow()).contains("crash");
        assertThat(unsettled).exists();
        b.restart();
        return id;
    }

    @Test
    void anInterruptedUpdateIsCompletedBeforeTheStartAndTheJobReverses() throws Exception {
        var id = halfApplied();
        cluster.owner = "b";
        b.start();
        b.write("scsi0", 3, 0, 512);
        a.fill(id, 8, 2 * MIB, 512);
        assertThat(b.replicate()).isEqualTo(MIB);
        assertThat(cluster.files.get("replication.cfg")).contains("source b", "target a");
        assertThat(a.content(id)).isEqualTo("3*512 2*" + (MIB - 512));
        assertThat(cluster.events).contains("replication.reversed");
    }

    @Test
    void aDamagedStagingFileMakesTheReplicaUnusableUntilTheNextRun() throws Exception {
        var id = halfApplied();
        var staged = b.path(id).resolveSibling(".replication-100.staged");
        var bytes = Files.readAllBytes(staged);
        bytes[bytes.length / 2] ^= 1;
        Files.write(staged, bytes);
        assertThatThrownBy(b::start).hasMessageContaining("incomplete");
        a.replicate();
        assertThat(b.content(id)).isEqualTo("2*" + MIB);
    }

    @Test
    void anIncompleteCopyIsNeitherStartedNorSentBack() throws Exception {
        var first = replicatedDisk();
        var second = cluster.addDisk("scsi1", "raw", "");
        a.fill(second, 2, 0, MIB);
        var both = List.of(first, second);
        assertThatThrownBy(() -> b.site.store().requireCopies(VM, both))
                .hasMessageContaining("no replica of " + second);
        cutAt(MIB / 2);
        assertThat(a.run().error()).isPresent();
        assertThatThrownBy(() -> b.site.store().requireCopies(VM, both)).hasMessageContaining("incomplete");
        cluster.owner = "b";
        assertThatThrownBy(b::start).hasMessageContaining("incomplete");
        assertThat(b.run().error().orElseThrow()).contains("incomplete");
        cluster.owner = "a";
        assertThat(a.replicate()).isLessThan(MIB);
        b.site.store().requireCopies(VM, both);
        assertThat(b.content(second)).isEqualTo("2*" + MIB);
    }

    @Test
    void aSourceThatLostItsGuestChangesNothing() throws Exception {
        var id = replicatedDisk();
        a.fill(id, 2, 0, MIB);
        at(MIB / 2, () -> {
            cluster.owner = "b";
            b.start();
        });
        assertThat(a.run().error().orElseThrow()).contains("now belongs to node b");
        cluster.owner = "a";
        assertThat(a.run().error().orElseThrow()).contains("has a process");
        b.machines.stop(VM);
        assertThat(b.content(id)).isEqualTo("1*" + MIB);
    }

    @Test
    void aForeignVolumeIsNeverOverwritten() throws Exception {
        var id = replicatedDisk();
        Files.delete(b.path(id));
        b.allocate(id.substring("local:".length()), TestCluster.DISK_BYTES);
        b.fill(id, 5, 0, 512);
        assertThat(a.run().error().orElseThrow()).contains("is not a replica", "pvesm free");
        assertThat(b.site.store().setAside(VM, id)).isFalse();
        assertThat(b.content(id)).isEqualTo("5*512");
    }

    @Test
    void aMigrationReplacesTheReplicaOrRestoresIt() throws Exception {
        var id = replicatedDisk();
        var store = b.site.store();
        assertThat(store.setAside(VM, id)).isTrue();
        assertThat(store.setAside(VM, id)).isTrue();
        assertThat(b.path(id)).doesNotExist();
        assertThatThrownBy(() -> store.requireCopies(VM, List.of(id))).hasMessageContaining("migration");
        assertThat(a.run().error().orElseThrow()).contains("migration");
        store.restore(VM, id);
        store.requireCopies(VM, List.of(id));
        assertThat(b.content(id)).isEqualTo("1*" + MIB);

        assertThat(store.setAside(VM, id)).isTrue();
        Files.copy(a.path(id), b.path(id));
        cluster.owner = "b";
        store.replaced(VM, id);
        a.site.store().retained(VM, id);
        b.fill(id, 2, 0, 512);
        assertThat(b.replicate()).isEqualTo(Block.BYTES);
        assertThat(b.fileNames()).hasSize(1);
    }

    @Test
    void removalDeletesTheReplicasAndThenTheJob() throws Exception {
        var id = replicatedDisk();
        cluster.files.merge("replication.cfg", "\tremove_job full\n", String::concat);
        a.tick();
        assertThat(cluster.files.get("replication.cfg")).isEmpty();
        assertThat(b.fileNames()).isEmpty();
        assertThat(a.path(id)).exists();
    }
}
