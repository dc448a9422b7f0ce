package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.nodes.QemuMonitor.find;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stops tasks, presses keys and fills a disk, on real nodes with QEMU and LXC. The VMs run boot sectors. */
@Tag("system")
@SharesCluster
class GuestTasksTest {
    /** Counts timer ticks at address 0x500, and writes each count to sector 16 of its disk, which is a hole at first. */
    private static final String WRITER = "31c08ed88ec0fb" + "f466ff060005" + "b80103b91100b600bb0005cd13" + "ebeb";

    /** Sets 0x500 to 1, and stores the characters that the BIOS reads from the keyboard from 0x504 on. */
    private static final String READER = "31c08ed88ec0fbfc" + "c606000501bf0405" + "31c0cd16aaebf9";

    @TempDir
    private static Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @BeforeAll
    static void startCluster(TestCluster shared) throws Exception {
        Requires.programs("qemu-system-x86_64", "qemu-img", "mount");
        cluster = shared;
        Files.writeString(
                cluster.file(1, "storage.cfg"), """
                dir: local
                \tpath /var/lib/vz
                \tcontent images,rootdir,vztmpl,backup

                dir: second
                \tpath /second
                \tcontent images

                dir: small
                \tpath %s
                \tcontent images
                \tshared 1
                """.formatted(Files.createDirectory(directory.resolve("small"))));
    }

    @AfterEach
    void stopMachines() {
        cluster.killGuests();
    }

    @Test
    void aStoppedCopyLeavesNothing() throws Exception {
        var content = create(400, WRITER, 32);
        var archive = find("created (\\S+)", run("guest backup 400"));
        var before = contents();
        stop("qmclone", "allocated", "qm clone 400 401 --bwlimit 100");
        stop("qmmove", "allocated", "qm move-disk 400 virtio0 second --delete 1 --bwlimit 100");
        stop("vzdump", "saving", "guest backup 400 --bwlimit 100");
        stop("qmrestore", "allocated", "qm restore " + archive + " 402 --bwlimit 100");
        stop("qmigrate", "copying", "qm migrate 400 n2 --bwlimit 100");
        assertThat(contents()).isEqualTo(before);
        assertThat(ProcessHandle.of(cluster.pid(1))
                        .orElseThrow()
                        .descendants()
                        .flatMap(child -> child.info().command().stream()))
                .noneMatch(program -> program.endsWith("qemu-img"));
        assertThat(disk(400)).hasBinaryContent(content);
        run("qm clone 400 401");
    }

    @Test
    void aGuestKeepsRunningWhenItsTasksAreStopped() throws Exception {
        create(410, WRITER, 4);
        run("qm create 411 --memory 32 --kvm 0");
        run("qm start 410");
        awaitCounting(410);
        var before = contents();
        stop("qmigrate", "mirrored", "qm migrate 410 n2 --online --with-local-disks --bwlimit 10");
        // Under a low limit, the mirror of a writing guest never catches up. A VM without disks gets further.
        run("qm start 411");
        stop("qmigrate", "sending the memory", "qm migrate 411 n2 --online --bwlimit 10");
        assertThat(run("qm status 411")).contains("running");
        run("qm stop 411");
        Files.writeString(cluster.file(1, "datacenter.cfg"), "bwlimit: migration=10\n");
        stop("migrateall", "mirrored", "pvenode migrateall n2 --vms 410,411 --with-local-disks");
        Files.delete(cluster.file(1, "datacenter.cfg"));
        stop("vzdump", "saving", "guest backup 410 --mode snapshot --bwlimit 10");
        stop("qmshutdown", "", "qm shutdown 410 --timeout 100 --forceStop 1");
        stop("qmreboot", "", "qm reboot 410 --timeout 100");
        stop("stopall", "stopping VM 410", "qm stopall --vms 410 --timeout 100");
        assertThat(contents()).isEqualTo(before);
        assertThat(TestCluster.guests(cluster.directory() + "/")).hasSize(1);
        awaitCounting(410);

        run("qm create 412 --memory 32 --kvm 0 --startup order=1,up=100");
        stop("startall", "waiting 100 s", "qm startall --vms 411,412 --force 1");
        assertThat(run("qm list")).containsPattern("411 .* stopped").containsPattern("412 .* running");
    }

    @Test
    void keysReachTheGuestAndAChangeSaysThatItIsPending() throws Exception {
        create(420, READER, 1);
        assertThat(refused("qm sendkey 420 a")).contains("not running");
        run("qm start 420");
        Await.until("the guest reads keys", () -> memory(420, 0x500) == 1);
        for (var text : List.of("'a; quit'", "'a 500'", "shift-", "0x100", "A", "nosuchkey", "shift-nosuchkey")) {
            assertThat(refused("qm sendkey 420 " + text)).contains("such as ret");
        }
        for (var key : List.of("shift-a", "spc", "b", "0x1c")) {
            run("qm sendkey 420 " + key);
        }
        Await.until("the guest has read 'A b' and Enter", () -> memory(420, 0x504) == 0x0d622041);
        try (var monitor = new QemuMonitor(cluster.home(1).resolve("run/qemu/420/migration"))) {
            run("qm sendkey 420 ctrl-alt-delete");
            monitor.awaitEvent("RESET");
        }
        run("qm suspend 420");
        assertThat(refused("qm sendkey 420 a")).contains("paused");

        var set = Program.ofDistribution()
                .run("qm", "--home", cluster.home(1).toString(), "set", "420", "--cores", "2", "--name", "now");
        assertThat(set.output())
                .contains(
                        "set cores: 2 (pending until the next start)\n",
                        "set name: now\n",
                        "pending: cores; apply with 'qm reboot 420'");
    }

    @Test
    void aFullDiskIsReportedAndItsGuestsResumeUnlessTheyAreSuspended() throws Exception {
        var small = directory.resolve("small");
        assertThat(new Program(Path.of("mount"))
                        .run("-t", "tmpfs", "-o", "size=4m", "small", small.toString())
                        .exitCode())
                .isZero();
        try {
            var image = Files.write(directory.resolve("writer.raw"), bootDisk(WRITER, 1));
            run("qm create 430 --memory 32 --kvm 0 --virtio0 small:0,import-from=" + image);
            run("qm create 431 --memory 32 --kvm 0 --ide0 small:0,import-from=" + image);
            var filler = small.resolve("filler");
            assertThat(new Program(Path.of("dd"))
                            .run("if=/dev/zero", "of=" + filler, "bs=4k")
                            .exitCode())
                    .isOne();
            run("qm start 430");
            run("qm start 431");
            run("ha-manager add vm:430");
            Await.match(
                    "(?=.*VM 430 has halted \\(io-error\\): no space is left for virtio0 \\(small:430/vm-430-disk-0.raw\\))"
                            + "(?=.*VM 431 has halted[^\n]* ide0 )(?=.*enlarge it)",
                    () -> cluster.shell(2, "doctor").output());
            assertThat(run("qm status 430")).contains("status: io-error");
            assertThat(run("qm list")).containsPattern("430 .* io-error");
            Await.match(
                    "qemu/430[^\n]* io-error",
                    () -> cluster.shell(2, "inventory list vm").output());
            Await.match(
                    "vm:430 \\(n1, started[^\n]*io-error",
                    () -> cluster.shell(2, "ha-manager status").output());
            assertThat(run("events list").lines())
                    .filteredOn(line -> line.contains("VM 430 has halted"))
                    .hasSize(1);
            assertThat(refused("qm shutdown 431")).contains("has halted (io-error)");
            run("ha-manager remove vm:430");
            run("qm suspend 431");

            cluster.end(1);
            Files.delete(filler);
            cluster.restart(1);
            cluster.awaitVotes(1, 3);
            Await.match(
                    "status: running", () -> cluster.shell(1, "qm status 430").output());
            awaitCounting(430);
            Await.match("VM 430 was resumed, because", () -> run("events list"));
            Await.until("a later poll has seen VM 430 run", () -> {
                var findings = cluster.shell(1, "doctor").output();
                return findings.contains("VM 431 has halted") && !findings.contains("VM 430 has halted");
            });
            assertThat(run("qm status 431")).contains("io-error");
            run("qm resume 431");
            awaitCounting(431);
            assertThat(Files.readAllBytes(small.resolve("images/430/vm-430-disk-0.raw")))
                    .isNotEqualTo(Files.readAllBytes(image));
        } finally {
            cluster.killGuests();
            new Program(Path.of("umount")).run("-l", small.toString());
        }
    }

    @Test
    void aContainerRunsInADirectoryThatOtherUsersCannotEnter() throws Exception {
        Requires.programs("lxc-start", "busybox");
        var local = cluster.home(1).resolve("disks/var/lib/vz");
        var template = Files.createDirectories(local.resolve("template/cache")).resolve("tiny.tar.gz");
        var built = new Program(Path.of("sh"))
                .run(
                        "-ec",
                        """
                cd "$0"; chmod 755 .; mkdir bin sbin etc proc sys dev
                cp "$(command -v busybox)" bin; ln -s busybox bin/sh; ln -s ../bin/busybox sbin/init
                echo '::sysinit:/bin/sh -c "echo boot > /boots"' > etc/inittab
                tar -czf "$1" .
                """,
                        Files.createDirectory(directory.resolve("root")).toString(),
                        template.toString());
        assertThat(built.exitCode()).as(built.toString()).isZero();
        run("pct create 440 local:vztmpl/tiny.tar.gz --rootfs local:0 --unprivileged 0 --ostype unmanaged");
        var root = local.resolve("images/440/subvol-440-disk-0.subvol");
        try {
            run("pct start 440");
            Await.until("the container has booted", () -> Files.exists(root.resolve("boots")));
            assertThat(run("pct set 440 --swap 16")).contains("pending: swap; apply with 'pct reboot 440'");
        } finally {
            cluster.shell(1, "pct stop 440");
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root)))
                .isEqualTo("rwxr-xr-x");
        var read = new Program(Path.of("sh"))
                .run(
                        "-c",
                        "cd \"$0\" && setpriv --reuid 65534 --regid 65534 --clear-groups sh -c 'ls; cat 440/subvol-440-disk-0.subvol/boots'",
                        local.resolve("images").toString());
        assertThat(read.toString()).contains("440\n", "boots: Permission denied");
    }

    /** Runs a command, and stops its task once that has logged a text. */
    private static void stop(String type, String logged, String command) throws Exception {
        var call = new FutureTask<>(() -> cluster.shell(1, command));
        Thread.startVirtualThread(call);
        var active = "task list --source active --typefilter " + type;
        Await.match("UPID:", () -> call.isDone() ? call.get().toString() : run(active));
        var upid = "'" + find("(UPID:\\S+)", run(active)) + "'";
        Await.match(logged, () -> run("task log " + upid));
        assertThat(run("task stop " + upid)).as(command).contains("The task has ended: stopped by root@pam");
        System.out.println(command + "\n" + call.get());
        assertThat(call.get().exitCode()).isOne();
        assertThat(run("task list --source active")).doesNotContain("UPID:");
    }

    /** Describes the guests' configurations, and the files in the storages and migration journals of two nodes. */
    private static String contents() throws IOException {
        var text = new StringBuilder();
        for (int node : List.of(1, 2)) {
            for (var root : List.of(
                    cluster.home(node).resolve("disks"),
                    cluster.home(node).resolve("state/migrations"),
                    cluster.file(1, "nodes/n" + node + "/qemu-server"))) {
                if (Files.exists(root)) {
                    try (var files = Files.walk(root)) {
                        for (var file :
                                files.filter(Files::isRegularFile).sorted().toList()) {
                            text.append(file)
                                    .append('\n')
                                    .append(file.toString().endsWith(".conf") ? Files.readString(file) : "");
                        }
                    }
                }
            }
        }
        return text.toString();
    }

    private static byte[] bootDisk(String code, int mebibytes) {
        var image = Arrays.copyOf(HexFormat.of().parseHex(code), mebibytes << 20);
        image[510] = 0x55;
        image[511] = (byte) 0xaa;
        return image;
    }

    /** Creates a VM whose disk has no holes, and returns its content. */
    private static byte[] create(int id, String code, int mebibytes) throws Exception {
        var content = new byte[mebibytes << 20];
        new Random(id).nextBytes(content);
        System.arraycopy(bootDisk(code, 1), 0, content, 0, 512);
        run("qm create " + id + " --memory 32 --kvm 0 --virtio0 local:0,import-from="
                + Files.write(directory.resolve(id + ".raw"), content));
        return content;
    }

    private static Path disk(int id) {
        return cluster.home(1).resolve("disks/var/lib/vz/images/" + id + "/vm-" + id + "-disk-0.raw");
    }

    private static void awaitCounting(int id) throws IOException {
        long before = memory(id, 0x500);
        Await.until("VM " + id + " writes", () -> memory(id, 0x500) > before + 1);
    }

    private static long memory(int id, int address) throws IOException {
        try (var monitor = new QemuMonitor(cluster.home(1).resolve("run/qemu/" + id + "/control"))) {
            return Long.parseLong(find(
                    "[0-9a-f]{8}: +(\\d+)",
                    monitor.execute("human-monitor-command", "{'command-line':'xp /1wu " + address + "'}")));
        }
    }

    private static String run(String command) throws IOException, InterruptedException {
        var result = cluster.shell(1, command);
        assertThat(result.exitCode()).as("%s: %s", command, result).isZero();
        return result.output();
    }

    private static String refused(String command) throws IOException, InterruptedException {
        var result = cluster.shell(1, command);
        assertThat(result.exitCode()).as("%s: %s", command, result).isNotZero();
        return result.output();
    }
}
