package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.nodes.QemuMonitor.find;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up real, running guests, while other operations and kills of the node cross the backup. */
@Tag("system")
@Tag("safety")
@SharesCluster
class LiveBackupTest {
    /** A boot sector that counts timer ticks at address 0x500, and writes each count to the second sector of its disk. */
    private static final String WRITER = "31c08ed88ec0fb" + "f466ff060005" + "b80103b90200b600bb0005cd13" + "ebeb";

    /** Counts likewise without writing, and obeys the power button. */
    private static final String OBEDIENT =
            "31c08ed8ba0206b80001effbf466ff060005baf803b00aeeba0006edf6c40174ebb204b80020efebe3";

    /** With {@link #SLOW}, a backup would take two minutes. */
    private static final int DISK_BYTES = 128 << 20;

    private static final String SLOW = " --bwlimit 1024";

    @TempDir
    private static Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    /** A backup in the background. */
    private record Running(Process process, Path output) {
        String failure() throws IOException, InterruptedException {
            assertThat(process.waitFor()).as(Files.readString(output)).isNotZero();
            return Files.readString(output);
        }
    }

    @BeforeAll
    static void startCluster(TestCluster shared) throws Exception {
        Requires.programs("qemu-system-x86_64", "qemu-img", "swtpm_setup");
        cluster = shared;
        Files.writeString(
                cluster.file(1, "storage.cfg"),
                "dir: local\n\tpath /var/lib/vz\n\tcontent images,rootdir,vztmpl,backup\n");
        var image = new byte[DISK_BYTES];
        Arrays.fill(image, 1024, DISK_BYTES, (byte) 7);
        System.arraycopy(HexFormat.of().parseHex(WRITER), 0, image, 0, WRITER.length() / 2);
        image[510] = 0x55;
        image[511] = (byte) 0xaa;
        Files.write(directory.resolve("writer.raw"), image);
    }

    @AfterEach
    void stopMachines() {
        cluster.killGuests();
    }

    @Test
    void aRunningVmIsSavedWithItsFirmwareStateAndRestoredInPlace() throws Exception {
        start(140, "local", " --efidisk0 local:1 --tpmstate0 local:1,version=v2.0 --scsi1 local:1024,format=qcow2");
        long before = awaitWriting(1, 140);
        var log = run(1, "guest", "backup 140");
        long after = awaitWriting(1, 140);
        assertThat(log).contains("took a snapshot", "efidisk0: saving", "tpmstate0: saving", "scsi1: saving");
        awaitClean(1, 140);
        var archive = find("created (\\S+)", log);
        assertThat(run(1, "guest", "verify-backup " + archive)).contains("is intact");

        assertThat(attempt(1, "qm", "restore " + archive + " 140 --force 1").output())
                .contains("is running");
        run(1, "qm", "stop 140");
        var old = run(1, "pvesm", "list local --vmid 140 --content images");
        run(1, "qm", "restore " + archive + " 140 --force 1");
        assertThat(savedCount(140)).isBetween(before - 1, after);
        assertThat(run(1, "qm", "config 140")).contains("size=1T").doesNotContain("unused", "lock");
        assertThat(run(1, "pvesm", "list local --vmid 140 --content images")
                        .lines()
                        .skip(1))
                .hasSize(4)
                .noneMatch(line -> old.contains(line.split(" ", 2)[0]));
        run(1, "qm", "start 140");
        awaitWriting(1, 140);
    }

    @Test
    void inModeStopAVmRunsAgainWhileItsArchiveIsWritten() throws Exception {
        var image = Files.readAllBytes(directory.resolve("writer.raw"));
        System.arraycopy(HexFormat.of().parseHex(OBEDIENT), 0, image, 0, OBEDIENT.length() / 2);
        var file = Files.write(directory.resolve("obedient.raw"), image);
        run(1, "qm", "create 145 --memory 32 --kvm 0 --ide0 local:0,format=raw,import-from=" + file);
        run(1, "qm", "start 145");
        awaitWriting(1, 145);
        var log = run(1, "guest", "backup 145 --mode stop");
        assertThat(log).containsSubsequence("shutting down", "took a snapshot", "started again", "ide0: saving");
        awaitClean(1, 145);
        run(1, "qm", "restore " + find("created (\\S+)", log) + " 155");
        assertThat(Files.mismatch(path(155, "ide0"), file)).isNegative();
    }

    @Test
    void aKilledNodeLeavesNothing() throws Exception {
        start(141, "local", "");
        var backup = startBackup(141, "", "virtio0: saving");
        assertThat(leftovers(1, 141)).contains("copy-", ".tmp");
        cluster.kill(1);
        backup.failure();
        awaitWriting(1, 141);
        cluster.restart(1);
        cluster.awaitMembers(1, 3);
        awaitClean(1, 141);
        long before = awaitWriting(1, 141);
        var log = run(1, "guest", "backup 141");
        run(1, "qm", "restore " + find("created (\\S+)", log) + " 151");
        assertThat(savedCount(151)).isGreaterThanOrEqualTo(before - 1);
    }

    @Test
    void replicationWaitsAndOtherOperationsEndTheBackup() throws Exception {
        start(142, "local", "");
        run(1, "pvesr", "create-local-job 142-0 n2 --schedule 2099-01-01");
        awaitReplication(142, "comparing all blocks");
        var backup = startBackup(142, "", "virtio0: saving");
        run(1, "pvesr", "schedule-now 142-0");
        run(1, "qm", "set 142 --description changed");
        awaitWriting(1, 142);
        assertThat(run(1, "pvesr", "log 142-0")).doesNotContain("sending the changes", "failed");
        run(
                1,
                "task",
                "stop "
                        + find(
                                "(UPID:\\S+:vzdump:142:[^\"\\s]+)",
                                run(1, "pvesh", "get /nodes/n1/tasks --source active --output-format json")));
        backup.failure();
        awaitReplication(142, "sending the changes");
        run(1, "pvesr", "disable 142-0");
        awaitClean(1, 142);

        backup = startBackup(142, "", "virtio0: saving");
        run(1, "qm", "resize 142 virtio0 +1M");
        assertThat(backup.failure()).contains("a migration or a resize");
        awaitClean(1, 142);

        backup = startBackup(142, "", "virtio0: saving");
        run(1, "qm", "stop 142");
        assertThat(backup.failure()).contains("the VM has stopped");
        run(1, "qm", "start 142");
        awaitClean(1, 142);

        backup = startBackup(142, "", "virtio0: saving");
        run(1, "qm", "migrate 142 n3 --online --with-local-disks");
        assertThat(backup.failure()).containsPattern("a migration or a resize|the VM has stopped");
        awaitClean(3, 142);
        assertThat(local(1).resolve("dump")).isDirectoryNotContaining("glob:**-142-*");
    }

    @Test
    void aVmOnCephIsSaved() throws Exception {
        Requires.programs("ceph-mon", "ceph-mgr", "ceph-osd");
        var ceph = new ProcessBuilder("../bundles/storage/volumes/src/test/resources/ceph-cluster", directory + "/ceph")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var _ = ceph.getOutputStream()) {
            var monitor = Objects.requireNonNull(ceph.inputReader(UTF_8).readLine(), "Ceph did not start");
            run(
                    1,
                    "pvesm",
                    "add rbd ceph --pool vms --username guests --monhost " + monitor + " --keyring " + directory
                            + "/ceph/guests.keyring");
            start(143, "ceph", " --scsi1 ceph:1024");
            long before = awaitWriting(1, 143);
            var log = run(1, "guest", "backup 143");
            long after = awaitWriting(1, 143);
            awaitClean(1, 143);
            run(1, "qm", "stop 143");
            run(1, "qm", "restore " + find("created (\\S+)", log) + " 153 --storage local");
            assertThat(savedCount(153)).isBetween(before - 1, after);
            run(1, "guest", "backup 143");
            run(1, "pvesm", "remove ceph");
        } finally {
            ceph.waitFor();
        }
    }

    @Test
    void aContainerOfHaIsStartedAgainAlsoAfterAKill() throws Exception {
        Requires.programs("lxc-start", "busybox");
        var built = new Program(Path.of("sh"))
                .run(
                        "-ec",
                        """
                cd "$0"; mkdir bin sbin etc proc sys dev
                cp "$(command -v busybox)" bin; ln -s busybox bin/sh; ln -s ../bin/busybox sbin/init
                echo '::sysinit:/bin/sh -c "echo boot >> /boots"' > etc/inittab
                tar -czf "$1" .
                """,
                        Files.createDirectory(directory.resolve("root")).toString(),
                        Files.createDirectories(local(1).resolve("template/cache")) + "/tiny.tar.gz");
        assertThat(built.exitCode()).as(built.toString()).isZero();
        run(
                1,
                "pct",
                "create 144 local:vztmpl/tiny.tar.gz --rootfs local:0 --mp0 local:0.02,mp=/data --unprivileged 0 --ostype unmanaged");
        var boots = local(1).resolve("images/144/subvol-144-disk-1.subvol/boots");
        try {
            run(1, "pct", "start 144");
            Await.match("^boot\n$", () -> Files.readString(boots));
            var backup = startBackup(144, " --mode stop --stopwait 1 --bwlimit 1", "saving");
            assertThat(run(1, "pct", "status 144")).contains("stopped");
            cluster.kill(1);
            backup.failure();
            cluster.restart(1);
            cluster.awaitMembers(1, 3);
            Await.match("^(boot\n){2}$", () -> Files.readString(boots));

            run(1, "ha-manager", "add ct:144 --max_restart 0");
            Await.match("ct:144 \\(n1, started", () -> run(1, "ha-manager", "status"));
            // This keeps the container down for several rounds of HA's monitor.
            run(1, "guest", "backup 144 --mode stop --stopwait 1 --bwlimit 100");
            Await.match("^(boot\n){3}$", () -> Files.readString(boots));
            var log = run(1, "guest", "backup 144 --stopwait 1");
            assertThat(log).containsSubsequence("shutting down", "started again", "rootfs: saving");
            Await.match("^(boot\n){4}$", () -> Files.readString(boots));
            assertThat(run(1, "ha-manager", "status")).contains("ct:144 (n1, started");

            var restore = "restore 144 " + find("created (\\S+)", log) + " --force 1";
            assertThat(attempt(1, "pct", restore).output()).contains("--state stopped");
            run(1, "ha-manager", "set ct:144 --state stopped");
            Await.match("ct:144 \\(n1, stopped", () -> run(1, "ha-manager", "status"));
            run(1, "pct", restore);
            assertThat(boots).doesNotExist();
            assertThat(path(144, "rootfs").resolve("boots")).hasContent("boot\nboot\nboot\n");
        } finally {
            attempt(1, "ha-manager", "remove ct:144");
            attempt(1, "pct", "stop 144");
        }
    }

    private static void start(int id, String storage, String options) throws Exception {
        run(
                1,
                "qm",
                "create %d --memory 32 --kvm 0 --boot order=virtio0 --virtio0 %s:0,iothread=1,format=raw,import-from=%s%s"
                        .formatted(id, storage, directory.resolve("writer.raw"), options));
        run(1, "qm", "start " + id);
        awaitWriting(1, id);
    }

    private static Running startBackup(int id, String options, String awaited) throws IOException {
        var output = Files.createTempFile(directory, "backup", ".log");
        var process = Program.ofDistribution()
                .start(output, words(1, "guest", "backup " + id + (options.isEmpty() ? SLOW : options)));
        Await.match(awaited, () -> Files.readString(output));
        return new Running(process, output);
    }

    private static void awaitReplication(int id, String text) {
        Await.match("(?s)" + text + ".*the replicas are complete", () -> run(1, "pvesr", "log " + id + "-0"));
    }

    /** Returns the count on a restored disk, after comparing the rest with the original. */
    private static long savedCount(int id) throws IOException, InterruptedException {
        var disk = Files.readAllBytes(path(id, "virtio0"));
        var image = Files.readAllBytes(directory.resolve("writer.raw"));
        assertThat(Arrays.mismatch(disk, 1024, disk.length, image, 1024, DISK_BYTES))
                .isNegative();
        return ByteBuffer.wrap(disk).order(ByteOrder.LITTLE_ENDIAN).getInt(512);
    }

    private static Path path(int id, String key) throws IOException, InterruptedException {
        var config = run(1, key.equals("rootfs") ? "pct" : "qm", "config " + id);
        return Path.of(
                run(1, "pvesm", "path " + find(key + ": ([^,\\s]+)", config)).strip());
    }

    private static void awaitClean(int node, int id) throws IOException {
        Await.match("^$", () -> leftovers(node, id));
        assertThat(cluster.file(node, "nodes/n" + node + "/qemu-server/" + id + ".conf"))
                .content()
                .doesNotContain("lock");
        awaitWriting(node, id);
    }

    /** Names the block nodes, temporary files and records of a backup. */
    private static String leftovers(int node, int id) throws IOException {
        var found = new StringBuilder();
        if (monitor(node, id, "query-named-block-nodes", "{'flat':true}").contains("copy-")) {
            found.append("copy- ");
        }
        for (var place : List.of(
                local(node).resolve("dump"),
                local(node).resolve("images/" + id),
                cluster.home(node).resolve("state/guest-backups"))) {
            for (var name : Objects.requireNonNullElse(place.toFile().list(), new String[0])) {
                if (name.endsWith(".tmp") || name.equals("qemu-" + id)) {
                    found.append(name).append(' ');
                }
            }
        }
        return found.toString();
    }

    /** Waits until the guest has completed another write, and returns its count. */
    private static long awaitWriting(int node, int id) throws IOException {
        long before = count(node, id);
        Await.until("VM " + id + " counts on n" + node, () -> count(node, id) > before + 1);
        return count(node, id);
    }

    private static long count(int node, int id) throws IOException {
        return Long.parseLong(
                find("500: +(\\d+)", monitor(node, id, "human-monitor-command", "{'command-line':'xp /1wu 0x500'}")));
    }

    private static String monitor(int node, int id, String command, String arguments) throws IOException {
        try (var monitor = new QemuMonitor(cluster.home(node).resolve("run/qemu/" + id + "/control"))) {
            return monitor.execute(command, arguments);
        }
    }

    private static Path local(int node) {
        return cluster.home(node).resolve("disks/var/lib/vz");
    }

    private static String run(int node, String program, String arguments) throws IOException, InterruptedException {
        var result = attempt(node, program, arguments);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.output();
    }

    private static Program.Result attempt(int node, String program, String arguments)
            throws IOException, InterruptedException {
        var result = Program.ofDistribution().run(words(node, program, arguments));
        System.out.print("n" + node + "$ " + program + " " + arguments + "\n" + result.output());
        return result;
    }

    private static String[] words(int node, String program, String arguments) {
        var words =
                new ArrayList<>(List.of(program, "--home", cluster.home(node).toString()));
        words.addAll(List.of(arguments.split(" ")));
        return words.toArray(String[]::new);
    }
}
