package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tries to lose a disk through real nodes and QEMU. The VMs boot nothing, and the first byte of a disk tells its state. */
@Tag("system")
@Tag("safety")
@SharesCluster
class GuestSafetyTest {
    @TempDir
    private static Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @BeforeAll
    static void startCluster(TestCluster shared) throws Exception {
        Requires.programs("qemu-system-x86_64", "qemu-img", "qemu-nbd");
        cluster = shared;
        var storage = "dir: %s\n\tpath /var/lib/vz\n\tcontent images\n\n";
        Files.writeString(cluster.file(1, "storage.cfg"), storage.formatted("local") + storage.formatted("again"));
    }

    @Test
    void aDiskIsKnownByItsFileAndItsProcess() throws Exception {
        run(2, "qm create 201 --memory 32 --kvm 0 --scsi0 local:0.03");
        var first = "local:201/vm-201-disk-0.raw";
        var second = "local:201/vm-201-disk-1.raw";
        var file = cluster.file(2, "nodes/n2/qemu-server/201.conf");
        var plain = Files.readString(file);
        Files.writeString(file, plain + "unused0: again:201/vm-201-disk-0.raw\n");
        assertThat(refused(2, "qm set 201 --delete unused0")).contains("another setting", first);
        assertThat(refused(2, "qm migrate 201 n3")).contains("is also used by another setting");
        Files.writeString(file, plain);
        assertThat(refused(2, "pvesm free again:201/vm-201-disk-0.raw")).contains("used by guest 201 (scsi0)");

        run(2, "pvesm alloc local 201 vm-201-disk-1.raw 1M");
        run(2, "qm start 201");
        var started = Files.readString(file);
        Files.writeString(file, started.replace(first, second) + "unused0: " + first + "\n");
        assertThat(refused(2, "qm migrate 201 n3 --online --with-local-disks"))
                .contains("is not what the running guest uses");
        assertThat(refused(2, "qm set 201 --delete unused0")).contains("is in use by process");
        assertThat(List.of(disk(2, "201-disk-0"), disk(2, "201-disk-1"))).allMatch(Files::exists);

        Files.writeString(file, started);
        fill(disk(2, "201-disk-0"));
        var output = directory.resolve("migration");
        var migration = Program.ofDistribution()
                .start(output, words(2, "qm migrate 201 n3 --online --with-local-disks --bwlimit 10"));
        try {
            Await.match("mirrored", () -> Files.readString(output));
            assertThat(run(2, "qm stop 201")).contains("cancelling another operation (migration)");
            assertThat(migration.waitFor()).isNotZero();
        } finally {
            migration.destroyForcibly();
        }
        assertThat(Files.readString(output)).contains("cancelled by a stop request");
        assertThat(run(2, "qm status 201")).contains("stopped");
        Await.until("the target has discarded its copy", () -> Files.notExists(disk(3, "201-disk-0")));
        Await.until("the lock is removed", () -> !Files.readString(file).contains("lock"));
        assertThat(state(2, "201-disk-0")).isEqualTo('d');
    }

    @Test
    void haRecoversFromTheNewestCopyAndTheFailbackKeepsTheLostWrites() throws Exception {
        run(1, "qm create 200 --memory 32 --kvm 0 --scsi0 local:0.03");
        run(1, "ha-manager add vm:200 --state stopped");
        fill(disk(1, "200-disk-0"));
        write('M');
        run(1, "pvesr create-local-job 200-0 n2 --schedule yearly --disable");
        Await.match("vm:200 cannot be recovered.*not reported a complete copy", () -> doctor(1));
        run(1, "pvesr enable 200-0");
        Await.match("200-0 .* OK", () -> run(1, "pvesr status"));
        run(1, "pvesr disable 200-0");
        write('F');
        run(1, "pvesr create-local-job 200-1 n3 --schedule yearly");
        Await.match("200-1 .* OK", () -> run(1, "pvesr status"));
        write('S');
        run(1, "qm start 200");
        Await.match("vm:200 \\(n1, started\\)", () -> run(2, "ha-manager status"));
        assertThat(run(1, "qm set 200 --scsi1 local:0.01")).contains("pending");
        assertThat(doctor(1)).doesNotContain("cannot be recovered");

        cluster.kill(1);
        TestCluster.guests(cluster.home(1) + "/").forEach(ProcessHandle::destroyForcibly);
        Await.match("vm:200 \\(n1, fence\\)", () -> run(2, "ha-manager status"));
        cluster.shell(2, "fence:ack n1");
        Await.match("vm:200 \\(n3, started\\)", () -> run(2, "ha-manager status"));
        assertThat(state(3, "200-disk-0")).isEqualTo('F');
        assertThat(cluster.log(3)).contains("starting from the copy of", "scsi1 stays pending");

        cluster.restart(1);
        cluster.awaitVotes(1, 3);
        Await.match("vm-200-disk-0.raw has diverged", () -> doctor(3));
        run(3, "ha-manager migrate vm:200 n1");
        Await.match("vm:200 \\(n1, started\\)", () -> run(2, "ha-manager status"));
        assertThat(List.of(state(1, "200-disk-0"), state(1, "200-diverged-1-disk-0")))
                .containsExactly('F', 'S');
        var kept = "local:200/vm-200-diverged-1-disk-0.raw";
        Await.match("pvesm free " + kept, () -> doctor(2));
        run(1, "pvesm free " + kept);
        Await.until("nothing has diverged", () -> !doctor(2).contains("diverged"));

        Files.writeString(cluster.file(1, "datacenter.cfg"), "bwlimit: migration=1\n");
        run(1, "ha-manager migrate vm:200 n3");
        Await.match("lock: migrate", () -> run(1, "qm config 200"));
        run(1, "qm stop 200");
        Await.match("vm:200 \\(n1, stopped\\)", () -> run(2, "ha-manager status"));
        assertThat(cluster.log(1)).doesNotContain("did not shut down", "threw");
        Files.delete(cluster.file(1, "datacenter.cfg"));
    }

    private static Path disk(int node, String name) {
        return cluster.home(node).resolve("disks/var/lib/vz/images/" + name.substring(0, 3) + "/vm-" + name + ".raw");
    }

    /** Writes more than the first burst of a mirror, so that a migration with a low limit does not end. */
    private static void fill(Path disk) throws IOException {
        Files.writeString(disk, "data".repeat(7 << 20), StandardOpenOption.WRITE);
    }

    private static void write(char state) throws IOException {
        Files.writeString(disk(1, "200-disk-0"), String.valueOf(state), StandardOpenOption.WRITE);
    }

    private static char state(int node, String name) throws IOException {
        try (var file = new RandomAccessFile(disk(node, name).toFile(), "r")) {
            return (char) file.read();
        }
    }

    private static String doctor(int node) throws IOException, InterruptedException {
        return Program.ofDistribution().run(words(node, "doctor")).output();
    }

    private static String run(int node, String command) throws IOException, InterruptedException {
        var result = Program.ofDistribution().run(words(node, command));
        assertThat(result.exitCode()).as(command + ": " + result).isZero();
        return result.output();
    }

    private static String refused(int node, String command) throws IOException, InterruptedException {
        var result = Program.ofDistribution().run(words(node, command));
        assertThat(result.exitCode()).as(command + ": " + result).isNotZero();
        return result.output();
    }

    private static String[] words(int node, String command) {
        var words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(1, List.of("--home", cluster.home(node).toString()));
        return words.toArray(String[]::new);
    }
}
