package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.nodes.QemuMonitor.find;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrates real guests between node processes. The migration bundle's {@code FaultTest} covers the same behavior with fakes. */
@Tag("system")
@Tag("safety")
@SharesCluster
class GuestMigrationTest {
    /** A boot sector that counts timer ticks at address 0x500: {@code ds = 0; sti; loop: hlt; inc dword [0x500]; jmp loop}. */
    private static final String COUNTER = "31c08ed8fbf466ff060005ebf8";

    /** Counts likewise, and writes each count to the second sector of its disk with {@code int 0x13}. */
    private static final String WRITER = "31c08ed88ec0fb" + "f466ff060005" + "b80103b90200b600bb0005cd13" + "ebeb";

    private static final int MEMORY_MIB = Integer.getInteger("quorate.migration.memory", 32);
    private static final String TYPE = System.getProperty("quorate.migration.type", "secure");
    private static final int WARM_UP = 2;
    private static final int SAMPLES = 5;

    @TempDir
    private static Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    private record Downtime(double pauseMillis, double qemuMillis) {}

    @BeforeAll
    static void startCluster(TestCluster shared) throws Exception {
        Requires.programs("qemu-system-x86_64", "qemu-img", "qemu-io", "swtpm_setup", "genisoimage");
        cluster = shared;
        Files.writeString(
                cluster.file(1, "storage.cfg"), """
                dir: local
                \tpath /var/lib/vz
                \tcontent images,rootdir,vztmpl,backup

                dir: second
                \tpath /second
                \tcontent images,rootdir

                dir: common
                \tpath %s
                \tcontent images
                \tshared 1
                """.formatted(Files.createDirectory(directory.resolve("common"))));
    }

    /** Guests outlive their nodes. Only this test's processes have its directory among their arguments. */
    @AfterEach
    void stopMachines() {
        machines("").forEach(process -> {
            process.destroyForcibly();
            process.onExit().join();
        });
    }

    @Test
    void movesLocalDisksOfflineAndLive() throws Exception {
        var boot = Files.readAllBytes(create(101, "local", local(1)));
        run(1, "qm", "set 101 --virtio1 local:0.01,format=qcow2");
        var data = local(1).resolve("images/101/vm-101-disk-1.qcow2").toString();
        var written = new Program(Path.of("qemu-io")).run("-c", "write -P 7 0 1M", data);
        assertThat(written.output()).contains("wrote 1048576");
        run(1, "qm", "migrate 101 n2");
        assertThat(local(2).resolve("images/101/vm-101-disk-0.raw")).hasBinaryContent(boot);
        assertThat(local(1).resolve("images/101/vm-101-disk-0.raw")).doesNotExist();
        run(2, "qm", "start 101");
        long count = awaitCounting(2, 101, 0);
        run(2, "qm", "migrate 101 n3 --online --with-local-disks --targetstorage second --migration_type insecure");
        assertThat(count(3, 101)).isGreaterThanOrEqualTo(count);
        awaitClean(3, 101, count);
        var images = cluster.home(3).resolve("disks/second/images/101");
        assertThat(images.resolve("vm-101-disk-0.raw")).hasBinaryContent(boot);
        assertThat(local(2).resolve("images/101/vm-101-disk-1.qcow2")).doesNotExist();
        run(3, "qm", "stop 101");
        var raw = directory.resolve("data.raw");
        new Program(Path.of("qemu-img"))
                .run("convert", images.resolve("vm-101-disk-0.qcow2").toString(), raw.toString());
        assertThat(Arrays.copyOf(Files.readAllBytes(raw), 1 << 20)).containsOnly(7);
    }

    @Test
    void migrateallWaitsForHaAndContinuesAfterAFailure() throws Exception {
        create(112, "common", directory.resolve("common"));
        Files.writeString(cluster.file(1, "nodes/n1/qemu-server/110.conf"), "lock: backup\n");
        Files.writeString(cluster.file(1, "nodes/n1/qemu-server/111.conf"), "memory: 32\n");
        run(1, "qm", "start 112");
        long count = awaitCounting(1, 112, 0);
        run(1, "ha-manager", "add vm:112");
        try {
            Await.match("vm:112 \\(n1, started", () -> run(1, "ha-manager", "status"));
            var result = Program.ofDistribution()
                    .run(words(1, "pvenode", "migrateall n2 --vms 110,111,112 --max-workers 2"));
            assertThat(result.toString())
                    .contains("it is locked", "VM 111: is on n2", "VM 112: is on n2", "the migration of VM 110 failed");
            assertThat(result.exitCode()).isOne();
            assertThat(count(2, 112)).isGreaterThanOrEqualTo(count);
        } finally {
            run(1, "ha-manager", "remove vm:112");
        }
    }

    @Test
    void runsFromCephAndMigratesLive() throws Exception {
        Requires.programs("ceph-mon", "ceph-mgr", "ceph-osd");
        var keyring = directory.resolve("ceph/guests.keyring");
        var ceph = new ProcessBuilder("../bundles/storage/volumes/src/test/resources/ceph-cluster", directory + "/ceph")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var _ = ceph.getOutputStream()) {
            var monitor = Objects.requireNonNull(ceph.inputReader(UTF_8).readLine(), "Ceph did not start");
            run(1, "pvesm", "add rbd ceph --pool vms --username guests --monhost " + monitor + " --keyring " + keyring);
            var image = Files.write(directory.resolve("writer.raw"), bootDisk(WRITER));
            run(
                    1,
                    "qm",
                    "create 130 --memory 32 --kvm 0 --efidisk0 ceph:1 --ide2 ceph:cloudinit --boot order=virtio0 --virtio0 ceph:0,iothread=1,aio=native,import-from="
                            + image);
            run(1, "qm", "start 130");
            long count = awaitCounting(1, 130, 0);
            run(1, "qm", "resize 130 virtio0 2M");
            run(1, "qm", "migrate 130 n2 --online");
            count = awaitClean(2, 130, count);
            awaitCounting(2, 130, count);
            assertThat(Files.readString(
                            Path.of("/proc/" + machines("/qemu/130/").getFirst().pid() + "/cmdline")))
                    .contains("\"driver\":\"rbd\"")
                    .doesNotContain(find("key = (\\S+)", Files.readString(keyring)));
            run(2, "qm", "stop 130");

            var disk = run(2, "pvesm", "path " + find("virtio0: ([^,]+)", run(2, "qm", "config 130")))
                    .strip();
            new Program(Path.of("qemu-img")).run("convert", "-f", "raw", disk, image.toString());
            assertThat(image).hasSize(2 << 20);
            assertThat((long) ByteBuffer.wrap(Files.readAllBytes(image))
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .getInt(512))
                    .as("the count that the guest wrote on n2")
                    .isGreaterThanOrEqualTo(count);

            var dumps = Files.createDirectory(directory.resolve("dumps"));
            var archive = find("(vzdump-qemu-130-\\S+\\.qva)", run(2, "guest", "backup 130 --dumpdir " + dumps));
            run(2, "qm", "restore " + dumps.resolve(archive) + " 131");
            run(2, "qm", "template 131");
            run(2, "qm", "clone 131 132");
            run(2, "qm", "move-disk 132 virtio0 local --format raw --delete 1");
            assertThat(local(2).resolve("images/132/vm-132-disk-0.raw")).hasSameBinaryContentAs(image);
            for (int id = 130; id <= 132; id++) {
                run(2, "qm", "destroy " + id);
            }
            assertThat(run(2, "pvesm", "list ceph")).doesNotContain("ceph:");
        } finally {
            Program.ofDistribution().run(words(1, "pvesm", "remove ceph"));
            ceph.waitFor();
        }
    }

    @Test
    void aTpmAndACloudInitDriveFollowTheirVm() throws Exception {
        create(104, "common", directory.resolve("common"));
        run(
                1,
                "qm",
                "set 104 --tpmstate0 local:1,version=v2.0 --ide2 local:cloudinit --ciuser first --cipassword secret");
        run(1, "qm", "start 104");
        long count = awaitCounting(1, 104, 0);
        run(1, "qm", "set 104 --ciuser renamed");
        assertThat(run(1, "qm", "cloudinit pending 104")).containsPattern("ciuser +first +renamed");
        run(1, "qm", "cloudinit update 104");
        assertThat(cluster.file(1, "nodes/n1/qemu-server/104.conf")).content().doesNotContain("PENDING", "first");
        assertThat(run(1, "qm", "cloudinit dump 104 user")).contains("user: \"renamed\"", "password: \"***");
        var instance = run(1, "qm", "cloudinit dump 104 meta").strip();

        run(1, "qm", "migrate 104 n2 --online --targetstorage second");
        awaitCounting(2, 104, count);
        run(2, "qm", "stop 104");
        var state = Files.readAllBytes(cluster.home(2).resolve("disks/second/images/104/vm-104-disk-0.raw"));
        run(2, "qm", "migrate 104 n1 --targetstorage local");

        var images = local(1).resolve("images/104");
        assertThat(images.resolve("vm-104-disk-0.raw")).hasBinaryContent(state);
        run(1, "qm", "start 104");
        assertThat(images.resolve("vm-104-cloudinit.raw")).content(ISO_8859_1).contains("renamed", instance);
        run(1, "qm", "stop 104");
    }

    @Test
    void aTemplateMovesUnlessItHasALinkedClone() throws Exception {
        var content = Files.readAllBytes(create(105, "local", local(1)));
        run(1, "qm", "template 105");
        var clone = Files.createDirectory(local(1).resolve("images/106")).resolve("vm-106-disk-0.qcow2");
        new Program(Path.of("qemu-img"))
                .run("create", "-f", "qcow2", "-F", "raw", "-b", "../105/base-105-disk-0.raw", clone.toString());
        assertThat(Program.ofDistribution()
                        .run(words(1, "qm", "migrate 105 n2"))
                        .toString())
                .contains("linked clone");
        Files.delete(clone);

        run(1, "qm", "migrate 105 n2 --targetstorage second");

        assertThat(cluster.home(2).resolve("disks/second/images/105/base-105-disk-0.raw"))
                .hasBinaryContent(content);
        assertThat(local(1).resolve("images/105/base-105-disk-0.raw")).doesNotExist();
    }

    @Test
    void guestSurvivesTheKillOfEitherNode() throws Exception {
        create(102, "local", local(1));
        run(1, "qm", "start 102");
        long count = awaitCounting(1, 102, 0);
        for (int victim : List.of(1, 2)) {
            var output = directory.resolve("killed-" + victim);
            var command = Program.ofDistribution()
                    .start(output, words(1, "qm", "migrate 102 n2 --online --with-local-disks --bwlimit 100"));
            try {
                Await.match(victim == 1 ? "sending the memory" : "mirrored", () -> Files.readString(output));
                cluster.kill(victim);
                assertThat(command.waitFor()).isNotZero();
            } finally {
                command.destroyForcibly();
            }
            System.out.println(Files.readString(output));
            cluster.restart(victim);
            count = awaitClean(1, 102, count);
            assertThat(local(2).resolve("images/102/vm-102-disk-0.raw")).doesNotExist();
        }
        run(1, "qm", "migrate 102 n2 --online --with-local-disks");
        awaitClean(2, 102, count);
    }

    @Test
    void restartsAContainerOnTheTargetAndCopiesIt() throws Exception {
        Requires.programs("lxc-start", "busybox");
        var template =
                Files.createDirectories(local(1).resolve("template/cache")).resolve("tiny.tar.gz");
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
                        template.toString());
        assertThat(built.exitCode()).as(built.toString()).isZero();
        run(
                1,
                "pct",
                "create 103 local:vztmpl/tiny.tar.gz --rootfs local:0 --mp0 local:0.02,mp=/data --unprivileged 0 --ostype unmanaged");
        var boots = "images/103/subvol-103-disk-1.subvol/boots";
        try {
            run(1, "pct", "start 103");
            Await.until("the container has booted", () -> Files.exists(local(1).resolve(boots)));
            run(1, "pct", "migrate 103 n2 --restart --timeout 5");
            Await.match("^boot\nboot\n$", () -> Files.readString(local(2).resolve(boots)));
            assertThat(local(1).resolve(boots)).doesNotExist();
            assertThat(run(2, "pct", "status 103")).contains("running");
            run(2, "pct", "stop 103");
            Files.setAttribute(local(2).resolve(boots), "unix:uid", 100_033);
            Files.setAttribute(local(2).resolve(boots), "user:mark", new byte[] {7});
            run(2, "pct", "restore 113 " + find("created (\\S+)", run(2, "guest", "backup 103")) + " --storage second");
            run(2, "pct", "template 113");
            run(2, "pct", "clone 113 114 --storage local");
            var copy = local(2).resolve(boots.replace("103", "114"));
            assertThat(Files.getAttribute(copy, "unix:uid")).isEqualTo(100_033);
            assertThat(Files.getAttribute(copy, "user:mark")).isEqualTo(new byte[] {7});
            assertThat(local(2).resolve("images/114/vm-114-disk-0.raw"))
                    .hasSameBinaryContentAs(local(2).resolve("images/103/vm-103-disk-0.raw"));
            run(2, "pct", "destroy 113");
            run(2, "pct", "start 114");
            Await.match("^(boot\n){3}$", () -> Files.readString(copy));
        } finally {
            Program.ofDistribution().run(words(2, "pct", "stop 114"));
            for (int node : List.of(1, 2)) {
                Program.ofDistribution().run(words(node, "pct", "stop 103 --skiplock"));
            }
        }
    }

    /** Both figures come from QEMU's own time stamps, and both sides run the same command line, in turns. */
    @Test
    void printsTheDowntimeAlongsideThatOfBareQemu() throws Exception {
        var disk = create(100, "common", directory.resolve("common"));
        run(1, "qm", "start 100");
        long count = awaitCounting(1, 100, 0);
        var commandLine = Files.readString(
                        Path.of("/proc/" + machines("/qemu/100/").getFirst().pid() + "/cmdline"))
                .replace(
                        disk.toString(),
                        Files.copy(disk, directory.resolve("bare.raw")).toString());
        startBare(commandLine, 0);
        Await.until("the bare guest counts", () -> count(directory.resolve("bare0/control")) > 0);
        var ours = new ArrayList<Downtime>();
        var bare = new ArrayList<Downtime>();
        for (int round = 0; round < WARM_UP + SAMPLES; round++) {
            int target = 2 - round % 2;
            var log = run(3 - target, "qm", "migrate 100 n" + target + " --online --migration_type " + TYPE);
            ours.add(new Downtime(
                    millis(
                            Instant.parse(find("paused at (\\S+),", log)),
                            Instant.parse(find("resumed at (\\S+) ", log))),
                    Long.parseLong(find("QEMU's own downtime: (\\d+)", log))));
            assertThat(count(target, 100)).isGreaterThanOrEqualTo(count);
            count = awaitClean(target, 100, count);
            bare.add(migrateBare(commandLine, round));
        }
        System.out.println("Quorate: " + ours + "\nbare QEMU: " + bare);
        print("STOP to RESUME", ours, bare, Downtime::pauseMillis);
        print("QEMU's own figure", ours, bare, Downtime::qemuMillis);
    }

    private static void print(
            String name, List<Downtime> ours, List<Downtime> bare, ToDoubleFunction<Downtime> figure) {
        double first = median(ours, figure);
        double second = median(bare, figure);
        System.out.printf(
                Locale.ROOT,
                "downtime, %s: Quorate %.1f ms, bare QEMU %.1f ms, ratio %.2f%n",
                name,
                first,
                second,
                first / second);
    }

    private static double median(List<Downtime> all, ToDoubleFunction<Downtime> figure) {
        return all.stream()
                .skip(all.size() - SAMPLES)
                .mapToDouble(figure)
                .sorted()
                .toArray()[SAMPLES / 2];
    }

    private static Path startBare(String commandLine, int number) throws IOException, InterruptedException {
        var files = Files.createDirectory(directory.resolve("bare" + number));
        var words = new ArrayList<>(List.of(commandLine
                .replace(cluster.home(1) + "/run/qemu/100", files.toString())
                .split("\0")));
        words.removeIf("-S"::equals);
        words.addAll(number == 0 ? List.of() : List.of("-incoming", "unix:" + files.resolve("incoming")));
        var result = new Program(Path.of(words.removeFirst())).run(words.toArray(String[]::new));
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return files;
    }

    private static Downtime migrateBare(String commandLine, int round) throws IOException, InterruptedException {
        var files = startBare(commandLine, round + 1);
        try (var source = new QemuMonitor(directory.resolve("bare" + round + "/control"));
                var target = new QemuMonitor(files.resolve("control"))) {
            source.execute("migrate-set-capabilities", "{'capabilities':[{'capability':'events','state':true}]}");
            source.execute("migrate-set-parameters", "{'max-bandwidth':" + (16L << 30) + ",'downtime-limit':100}");
            source.execute("migrate", "{'uri':'unix:" + files.resolve("incoming") + "'}");
            var resumed = target.awaitEvent("RESUME");
            source.await("\"completed\"");
            var result = new Downtime(
                    millis(source.awaitEvent("STOP"), resumed),
                    Long.parseLong(find("\"downtime\": (\\d+)", source.execute("query-migrate", "{}"))));
            machines("/bare" + round + "/").forEach(ProcessHandle::destroyForcibly);
            return result;
        }
    }

    private static double millis(Instant from, Instant to) {
        return Duration.between(from, to).toNanos() / 1e6;
    }

    private static byte[] bootDisk(String code) {
        var image = Arrays.copyOf(HexFormat.of().parseHex(code), 1 << 20);
        image[510] = 0x55;
        image[511] = (byte) 0xaa;
        return image;
    }

    /** Creates a counting VM on the first node, and returns its disk. */
    private static Path create(int id, String storage, Path root) throws IOException, InterruptedException {
        var image = bootDisk(COUNTER);
        var name = id + "/vm-" + id + "-disk-0.raw";
        Files.createDirectories(root.resolve("images/" + id));
        var disk = Files.write(root.resolve("images/" + name), image);
        run(1, "qm", "create " + id + " --memory " + MEMORY_MIB + " --kvm 0 --ide0 " + storage + ":" + name);
        return disk;
    }

    /** Waits until the guest counts on one node, and no process, lock or journal entry is left. */
    private static long awaitClean(int owner, int id, long count) throws Exception {
        Await.within(Duration.ofMinutes(3), "the migration has ended on all nodes", () -> {
            for (int node = 1; node <= 3; node++) {
                var entries = cluster.home(node)
                        .resolve("state/migrations")
                        .toFile()
                        .list((_, name) -> name.startsWith(id + "-"));
                if (entries != null && entries.length > 0) {
                    return false;
                }
            }
            return true;
        });
        Await.until(
                "the lock is removed",
                () -> !Files.readString(cluster.file(owner, "nodes/n" + owner + "/qemu-server/" + id + ".conf"))
                        .contains("lock:"));
        assertThat(machines("/qemu/" + id + "/")).hasSize(1);
        return awaitCounting(owner, id, Math.max(count, count(owner, id)));
    }

    private static long awaitCounting(int node, int id, long above) throws IOException {
        Await.until("VM " + id + " counts on n" + node, () -> count(node, id) > above);
        return count(node, id);
    }

    private static long count(int node, int id) throws IOException {
        return count(socket(node, id));
    }

    private static long count(Path socket) throws IOException {
        try (var monitor = new QemuMonitor(socket)) {
            return Long.parseLong(
                    find("500: +(\\d+)", monitor.execute("human-monitor-command", "{'command-line':'xp /1wu 0x500'}")));
        }
    }

    private static Path socket(int node, int id) {
        return cluster.home(node).resolve("run/qemu/" + id + "/control");
    }

    private static List<ProcessHandle> machines(String part) {
        return Stream.of(directory, cluster.directory())
                .flatMap(root -> TestCluster.guests(root + "/").stream())
                .distinct()
                .filter(process -> process.info().commandLine().orElse("").contains(part))
                .toList();
    }

    private static Path local(int node) {
        return cluster.home(node).resolve("disks/var/lib/vz");
    }

    private static String run(int node, String program, String arguments) throws IOException, InterruptedException {
        var result = Program.ofDistribution().run(words(node, program, arguments));
        System.out.print("n" + node + "$ " + program + " " + arguments + "\n" + result.output());
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.output();
    }

    private static String[] words(int node, String program, String arguments) {
        var words =
                new ArrayList<>(List.of(program, "--home", cluster.home(node).toString()));
        words.addAll(List.of(arguments.split(" ")));
        return words.toArray(String[]::new);
    }
}
