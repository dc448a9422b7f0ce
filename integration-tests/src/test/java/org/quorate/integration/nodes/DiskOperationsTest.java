package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;

/** Tries to lose or corrupt a disk on shared storage with ordinary commands. {@link DiskOperationPairsTest} crosses all operations. */
@Tag("system")
@SharesCluster
class DiskOperationsTest {
    @TempDir
    private static Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private static ProgramGates gates;

    @BeforeAll
    static void startCluster(TestCluster shared) throws Exception {
        Requires.programs("qemu-system-x86_64", "qemu-img", "qemu-nbd");
        cluster = shared;
        gates = new ProgramGates(directory.resolve("gates"));
        gates.install(cluster, 1);
        for (var storage : new String[] {"sa", "sb"}) {
            run(
                    1,
                    "pvesm:add dir " + storage + " --path " + directory.resolve(storage)
                            + " --content images,backup --shared 1");
        }
    }

    @Test
    void aResizeAfterTwoDisksWereSwappedCutsNeither() throws Exception {
        run(1, "qm:create 830 --memory 32 --kvm 0 --scsi0 sa:1 --scsi1 sa:0.125");
        run(1, "qm:start 830");
        var file = cluster.file(1, "nodes/n1/qemu-server/830.conf");
        var started = Files.readString(file);
        Files.writeString(
                file, started.replace("scsi0:", "@").replace("scsi1:", "scsi0:").replace("@", "scsi1:"));
        var result = cluster.shell(1, "qm:resize 830 scsi0 +128M");
        assertThat(disk("sa", 830, 0)).hasSize(1024 << 20);
        assertThat(disk("sa", 830, 1)).hasSize(128 << 20);
        assertThat(result.output()).contains("but the running VM has", "restart the VM");

        // No configuration names the disk now. On separate machines, only the claim would show its user.
        Files.writeString(file, started.replaceAll("(?m)^scsi1:.*\n", ""));
        assertThat(refused(2, "pvesm:free sa:830/vm-830-disk-1.raw")).contains("is in use by");
        assertThat(run(3, "pvesm:claims")).containsPattern("sa:830/vm-830-disk-1.raw +n1 +830 +run");
        run(1, "qm:stop 830");
        run(2, "pvesm:free sa:830/vm-830-disk-1.raw");
    }

    @Test
    void theTargetOfAMoveCannotBeFreedOnAnotherNode() throws Exception {
        // At this step no process has the copy open, which n2 would see, because the nodes share a machine.
        var move = beginMove(831, "after-compare");
        var free = cluster.shell(2, "pvesm:free sb:831/vm-831-disk-0.raw");
        gates.open(831);
        assertThat(move.get().exitCode()).as(move.get().output()).isZero();
        assertThat(Files.readString(disk("sb", 831, 0))).startsWith("data");
        assertThat(free.output()).contains("is in use by the operation 'move-disk' of guest 831 on node n1");
        assertThat(disk("sa", 831, 0)).doesNotExist();
    }

    @Test
    void aMoveKeepsItsSourceIfTheCopyIsDamaged() throws Exception {
        var move = beginMove(832, "after-convert");
        try (var copy = new RandomAccessFile(disk("sb", 832, 0).toFile(), "rw")) {
            copy.write('X');
        }
        gates.open(832);
        assertThat(move.get().output()).contains("differs from the original", "was not moved");
        assertThat(Files.readString(disk("sa", 832, 0))).startsWith("data");
        assertThat(run(1, "qm:config 832")).contains("scsi0: sa:832/");
        assertThat(disk("sb", 832, 0)).doesNotExist();
    }

    @Test
    void anArchiveCannotBeFreedWhileItIsRestored() throws Exception {
        run(1, "qm:create 840 --memory 32 --kvm 0 --scsi0 sa:0.001,format=qcow2");
        var archive = run(1, "guest:backup 840 --storage sa").replaceFirst("(?s).*(sa:backup/\\S+\\.qva).*", "$1");
        gates.close(841, "before-nbd");
        var restore = new FutureTask<>(() -> cluster.shell(1, "qm:restore " + archive + " 841"));
        Thread.startVirtualThread(restore);
        Await.until("the restore has begun", () -> gates.isReached(841));
        var free = cluster.shell(2, "pvesm:free " + archive);
        var claims = run(2, "pvesm:claims");
        gates.open(841);
        assertThat(restore.get().exitCode()).as(restore.get().output()).isZero();
        // Here n2 also sees the open file. On separate machines, only the claim would show its reader.
        assertThat(free.output()).contains("is in use by");
        assertThat(claims).containsPattern(archive + " +n1 +841 +read");
        run(2, "pvesm:free " + archive);
    }

    /** Returns once the data is copied. */
    private static FutureTask<Program.Result> beginMove(int guest, String step) throws Exception {
        run(1, "qm:create " + guest + " --memory 32 --kvm 0 --scsi0 sa:0.001");
        Files.writeString(disk("sa", guest, 0), "data", StandardOpenOption.WRITE);
        gates.close(guest, step);
        var move = new FutureTask<>(() -> cluster.shell(1, "qm:move-disk " + guest + " scsi0 sb --delete 1"));
        Thread.startVirtualThread(move);
        Await.until("the data is copied", () -> gates.isReached(guest));
        return move;
    }

    @Test
    void aCopyLeavesTheReserveFree() throws Exception {
        var small = Files.createDirectory(directory.resolve("small"));
        Command.of("mount", "-t", "tmpfs", "-o", "size=64m", "tmpfs", small.toString())
                .output();
        try {
            run(1, "pvesm:add dir small --path " + small + " --content images --shared 1");
            run(1, "qm:create 833 --memory 32 --kvm 0 --scsi0 sa:0.0625");
            Files.writeString(disk("sa", 833, 0), "data".repeat(63 << 18), StandardOpenOption.WRITE);
            var source = "sa:833/vm-833-disk-0.raw";
            for (var command : new String[] {
                "qm:clone 833 834 --storage small",
                "qm:move-disk 833 scsi0 small",
                "qm:create 834 --scsi0 small:0,import-from=" + source
            }) {
                assertThat(refused(1, command)).contains("storage 'small' is almost full");
                assertThat(run(1, "pvesm:list small")).doesNotContain("small:");
            }
        } finally {
            Command.of("umount", small.toString()).output();
        }
    }

    @Test
    void aMigrationLeavesTheReserveFree() throws Exception {
        var small = Files.createDirectories(cluster.home(2).resolve("disks/tight"));
        Command.of("mount", "-t", "tmpfs", "-o", "size=64m", "tmpfs", small.toString())
                .output();
        try {
            run(1, "pvesm:add dir tight --path /tight --content images");
            run(1, "qm:create 836 --memory 32 --kvm 0 --scsi0 tight:0.0625");
            var disk = cluster.home(1).resolve("disks/tight/images/836/vm-836-disk-0.raw");
            Files.writeString(disk, "data".repeat(63 << 18), StandardOpenOption.WRITE);
            assertThat(refused(1, "qm:migrate 836 n2")).contains("storage 'tight' is almost full");
            assertThat(disk).exists();
            Await.until("the copy is deleted", () -> !run(2, "pvesm:list tight").contains("tight:"));
        } finally {
            Command.of("umount", "--lazy", small.toString()).output();
        }
    }

    @Test
    void aReadOnlyDiskIsCopiedWhileAnotherGuestRunsOnIt() throws Exception {
        run(1, "qm:create 837 --memory 32 --kvm 0 --scsi0 sa:0.001,ro=1");
        run(2, "qm:create 839 --memory 32 --kvm 0 --scsi0 sa:837/vm-837-disk-0.raw,ro=1");
        run(2, "qm:start 839");
        assertThat(run(1, "guest:backup 837 --storage sa")).contains("created");
        run(2, "qm:stop 839");
    }

    @Test
    void aCephImageIsNotOpenedTwiceAndRecoversAfterAFence() throws Exception {
        Requires.programs("ceph-mon", "ceph-mgr", "ceph-osd");
        var ceph = new ProcessBuilder("../bundles/storage/volumes/src/test/resources/ceph-cluster", directory + "/ceph")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var _ = ceph.getOutputStream()) {
            var monitor = Objects.requireNonNull(ceph.inputReader().readLine(), "Ceph did not start");
            var added = Program.ofDistribution()
                    .run(("pvesm --home " + cluster.home(1) + " add rbd ceph --pool vms --username guests --monhost "
                                    + monitor + " --keyring " + directory.resolve("ceph/guests.keyring"))
                            .split(" "));
            assertThat(added.exitCode()).as(added.output()).isZero();
            try {
                recoverByHand();
            } finally {
                cluster.killGuests();
                cluster.shell(1, "pvesm:remove ceph");
            }
        } finally {
            ceph.waitFor();
        }
    }

    private static void recoverByHand() throws Exception {
        run(3, "qm:create 835 --memory 32 --kvm 0 --scsi0 ceph:0.01");
        run(3, "qm:start 835");
        cluster.kill(3);
        cluster.awaitMembers(2, 2);
        Files.createDirectories(cluster.file(2, "nodes/n2/qemu-server"));
        Files.move(cluster.file(2, "nodes/n3/qemu-server/835.conf"), cluster.file(2, "nodes/n2/qemu-server/835.conf"));
        assertThat(refused(2, "qm:start 835")).contains("is open for writing in the Ceph client");
        assertThat(refused(2, "guest:backup 835 --storage sa")).contains("is open for writing in the Ceph client");
        assertThat(TestCluster.guests("/qemu/835/")).hasSize(1);

        TestCluster.guests("/qemu/835/").forEach(ProcessHandle::destroyForcibly);
        run(2, "fence:ack n3");
        assertThat(run(2, "qm:start 835")).contains("waiting up to").doesNotContain("WARN");
        assertThat(TestCluster.guests(cluster.home(2) + "/")).hasSize(1);

        cluster.restart(3);
        cluster.awaitVotes(2, 3);
        Await.until("n3 has withdrawn its claim", () -> !run(2, "pvesm:claims").contains("n3"));
        run(2, "qm:stop 835");
        run(2, "qm:destroy 835");
    }

    private static Path disk(String storage, int guest, int number) {
        return directory.resolve("%s/images/%d/vm-%d-disk-%d.raw".formatted(storage, guest, guest, number));
    }

    private static String run(int node, String command) throws IOException, InterruptedException {
        var result = cluster.shell(node, command);
        assertThat(result.exitCode()).as(command + ": " + result).isZero();
        return result.output();
    }

    private static String refused(int node, String command) throws IOException, InterruptedException {
        var result = cluster.shell(node, command);
        assertThat(result.exitCode()).as(command + ": " + result).isNotZero();
        return result.output();
    }
}
