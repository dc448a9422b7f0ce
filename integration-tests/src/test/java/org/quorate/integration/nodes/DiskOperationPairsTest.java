package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.integration.corosync.Command;

/**
 * Holds each disk operation at each of its steps on n1, and meanwhile runs each operation on the same disk on n2. Every pair has its own guest.
 * Whatever the commands answer, no disk may be lost, and a command that succeeds must have left a complete result.
 *
 * <p>In a command, {@code G} is the guest, {@code N} a guest ID for n1 and {@code M} one for n2. The disk is on the storage {@code A}; n1 copies to
 * {@code B}, and n2 to {@code sc}.
 */
@Tag("system")
@SharesCluster
class DiskOperationPairsTest {
    private static final String DISK = "A:G/vm-G-disk-0.qcow2";
    private static final String MOVE = "qm:move-disk G scsi0 B --delete 1";
    private static final String IMPORT = "qm:set N --scsi0 B:0,format=qcow2,import-from=" + DISK;
    private static final String CLONE = "qm:clone G N --storage B";
    private static final Pattern DRIVE = Pattern.compile("(?m)^scsi0: (\\w+):([^,\n]+)");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** A command, and where it is held: at a {@link ProgramGates gate}, at the lock of a storage, or once it has ended. */
    private record Step(String command, String hold) {
        boolean isLock() {
            return hold.matches("[AB]");
        }

        boolean isGate() {
            return hold.contains("-");
        }
    }

    private static final List<Step> STEPS = List.of(
            new Step("qm:start G", "end"),
            new Step(MOVE, "B"),
            new Step(MOVE, "before-convert"),
            new Step(MOVE, "after-convert"),
            new Step(MOVE, "after-compare"),
            new Step(MOVE, "A"),
            new Step(IMPORT, "before-convert"),
            new Step(IMPORT, "after-convert"),
            new Step(CLONE, "after-convert"),
            new Step("guest:backup G --storage B", "before-nbd"),
            new Step("qmrestore", "before-nbd"),
            new Step("qm:resize G scsi0 +1M", "A"),
            new Step("qm:destroy G", "A"));

    /** The commands on n2. Those that begin with {@code !} follow a manual recovery, which is a mistake unless n1 is off. */
    private static final List<String> SECOND_COMMANDS = List.of(
            "pvesm:free " + DISK,
            "pvesm:free COPY",
            "qm:create M --memory 32 --scsi0 sc:0,format=qcow2,import-from=COPY",
            "qm:create M --memory 32 --scsi0 COPY",
            "!qm:start G",
            "!qm:resize G scsi0 +1M",
            "!qm:move-disk G scsi0 sc --delete 1",
            "!qm:clone G M --storage sc",
            "!guest:backup G --storage sc",
            "!qm:template G",
            "!qm:destroy G --destroy-unreferenced-disks 1");

    /** A node admits 64 shell clients. */
    private static final int COMMANDS_PER_ROUND = 4;

    @TempDir
    private Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private TestCluster cluster;

    private final class Pair {
        final Step step;
        final String second;
        final int guest;
        final int row;
        FutureTask<Program.Result> first = new FutureTask<>(() -> new Program.Result(1, ""));
        FutureTask<Program.Result> other = first;

        Pair(int row, String second, int guest) {
            this.row = row;
            this.second = second;
            this.guest = guest;
            step = STEPS.get(row);
        }

        String expand(String text) {
            var owner = step.command().matches("qmrestore|.* N .*") ? "N" : "G";
            return text.replace("!", "")
                    .replace("qmrestore", "qm:restore " + directory.resolve("archive.qva") + " N --storage B")
                    .replace("COPY", "B:" + owner + "/vm-" + owner + "-disk-0.qcow2")
                    .replaceAll("\\bA\\b", "a" + row)
                    .replaceAll("\\bB\\b", "b" + row)
                    .replaceAll("\\bG\\b", Integer.toString(guest))
                    .replaceAll("\\bN\\b", Integer.toString(guest + 1))
                    .replaceAll("\\bM\\b", Integer.toString(guest + 2));
        }

        int gated() {
            return step.command().equals("qmrestore") ? guest + 1 : guest;
        }

        @Override
        public String toString() {
            return expand(step.command()) + " at " + step.hold() + ", then " + expand(second);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 1", "false, 2", "true, 0", "true, 1", "true, 2"})
    void noPairLosesADisk(boolean kill, int round, TestCluster shared) throws Exception {
        Requires.programs("qemu-system-x86_64", "qemu-img", "qemu-nbd");
        cluster = shared;
        var gates = new ProgramGates(directory.resolve("gates"));
        gates.install(cluster, 1);
        var pairs = prepare(
                (kill ? 84_000 : 83_000) + 200 * round,
                SECOND_COMMANDS.stream()
                        .skip((long) round * COMMANDS_PER_ROUND)
                        .limit(COMMANDS_PER_ROUND)
                        .toList());

        // A lock is held for at most 60 seconds, so those steps begin last, and continue first.
        hold(pairs.stream().filter(pair -> !pair.step.isLock()).toList(), gates);
        hold(pairs.stream().filter(pair -> pair.step.isLock()).toList(), gates);
        if (kill) {
            cluster.kill(1);
            cluster.awaitMembers(2, 2);
            unlock(pairs);
        }
        for (var pair : pairs) {
            if (pair.second.startsWith("!")) {
                Files.move(config(1, pair.guest), config(2, pair.guest));
            }
            pair.other = begin(() -> ShellCalls.run(cluster.home(2), pair.expand(pair.second), TIMEOUT));
        }
        for (var pair : pairs) {
            if (!pair.step.isLock()) {
                pair.other.get();
            }
        }
        if (!kill) {
            unlock(pairs);
        }
        for (var pair : pairs) {
            if (pair.step.isGate()) {
                gates.open(pair.gated());
            }
        }
        for (var pair : pairs) {
            pair.first.get();
            pair.other.get();
        }
        if (kill) {
            cluster.restart(1);
            cluster.awaitVotes(2, 3);
        }

        var softly = new SoftAssertions();
        for (var pair : pairs) {
            softly.assertThat(TestCluster.guests("/qemu/" + pair.guest + "/"))
                    .as("%s", pair)
                    .hasSizeLessThan(2);
        }
        cluster.killGuests();
        Await.within(
                TIMEOUT,
                "all claims have ended",
                () -> run(2, "pvesm:claims").strip().lines().count() == 1);
        for (var pair : pairs) {
            check(pair, kill, softly);
        }
        softly.assertAll();
    }

    private List<Pair> prepare(int firstGuest, List<String> seconds) throws Exception {
        var storages = new StringBuilder(section("sc"));
        for (int row = 0; row < STEPS.size(); row++) {
            storages.append(section("a" + row)).append(section("b" + row));
        }
        Files.writeString(cluster.file(2, "storage.cfg"), storages);
        var image = directory.resolve("data.qcow2");
        Files.writeString(directory.resolve("data.raw"), "data".repeat(1 << 18));
        Command.of("qemu-img", "convert", "-O", "qcow2", directory + "/data.raw", image.toString())
                .output();
        for (int node = 1; node <= 2; node++) {
            Files.createDirectories(cluster.file(2, "nodes/n" + node + "/qemu-server"));
        }

        run(2, "qm:create 838 --memory 32 --scsi0 sc:0,format=qcow2,import-from=" + image);
        run(2, "guest:backup 838 --storage sc");
        try (var archives = Files.newDirectoryStream(directory.resolve("sc/dump"), "*.qva")) {
            Files.copy(archives.iterator().next(), directory.resolve("archive.qva"));
        }

        var pairs = new ArrayList<Pair>();
        for (int row = 0; row < STEPS.size(); row++) {
            for (var second : seconds) {
                var pair = new Pair(row, second, firstGuest + 3 * pairs.size());
                pairs.add(pair);
                var file = directory.resolve(pair.expand("A/images/G/vm-G-disk-0.qcow2"));
                Files.createDirectories(file.getParent());
                Files.copy(image, file);
                Files.writeString(
                        config(1, pair.guest), pair.expand("kvm: 0\nmemory: 32\nscsi0: " + DISK + ",size=1M\n"));
                if (pair.step.command().equals(IMPORT)) {
                    Files.writeString(config(1, pair.guest + 1), "memory: 32\n");
                }
            }
        }
        return pairs;
    }

    private String section(String id) {
        return "dir: " + id + "\n\tpath " + directory.resolve(id) + "\n\tcontent images,backup\n\tshared 1\n\n";
    }

    private void hold(List<Pair> pairs, ProgramGates gates) throws Exception {
        for (var pair : pairs) {
            if (pair.step.isLock()) {
                Files.createDirectories(lock(pair));
            } else if (pair.step.isGate()) {
                gates.close(pair.gated(), pair.step.hold());
            }
            pair.first = begin(
                    () -> ShellCalls.run(cluster.home(1), pair.expand(pair.step.command()), TIMEOUT.multipliedBy(3)));
        }
        for (var pair : pairs) {
            Await.within(TIMEOUT, "n1 is held: " + pair, () -> pair.first.isDone() || isHeld(pair, gates));
            if (pair.first.isDone()) {
                var result = pair.first.get();
                assertThat(result.exitCode() == 0 && pair.step.hold().equals("end"))
                        .as("%s: %s", pair, result)
                        .isTrue();
            }
        }
    }

    /** A command that waits for a lock has already claimed its volume. */
    private boolean isHeld(Pair pair, ProgramGates gates) throws Exception {
        if (!pair.step.isLock()) {
            return gates.isReached(pair.gated());
        }
        var claim = "(?m)^" + pair.expand(pair.step.hold()) + "\\b\\S* +n1 +" + pair.guest + " +(create|change|delete)";
        return Pattern.compile(claim).matcher(run(2, "pvesm:claims")).find();
    }

    private Path lock(Pair pair) {
        return cluster.file(2, "priv/lock/storage-" + pair.expand(pair.step.hold()));
    }

    private void unlock(List<Pair> pairs) throws IOException {
        for (var pair : pairs) {
            if (pair.step.isLock() && pair.second.equals(pairs.getFirst().second)) {
                Files.deleteIfExists(lock(pair));
            }
        }
    }

    private void check(Pair pair, boolean killed, SoftAssertions softly) throws Exception {
        var first = pair.first.get();
        var second = pair.other.get();
        var label = pair + "\nn1: " + first + "\nn2: " + second;
        boolean destroyed =
                pair.step.command().contains("destroy") || (pair.second.contains("destroy") && second.exitCode() == 0);
        if (!destroyed) {
            softly.assertThat(hasData(pair.guest))
                    .as("the disk of the guest: " + label)
                    .isTrue();
        }
        if (first.exitCode() == 0 && pair.expand(pair.step.command()).contains(" " + (pair.guest + 1) + " ")) {
            softly.assertThat(hasData(pair.guest + 1))
                    .as("the copy of n1: " + label)
                    .isTrue();
        }
        if (second.exitCode() == 0 && pair.second.contains(" M ")) {
            softly.assertThat(hasData(pair.guest + 2))
                    .as("the disk that n2 got: " + label)
                    .isTrue();
        }
        if (first.exitCode() != 0 && !pair.second.startsWith("!") && pair.step.isGate() && !killed) {
            softly.fail("a command on n2 has broken the operation on n1: " + label);
        }
    }

    private boolean hasData(int guest) throws Exception {
        var config = Optional.of(config(1, guest)).filter(Files::exists).orElse(config(2, guest));
        var drive = DRIVE.matcher(Files.exists(config) ? Files.readString(config) : "");
        if (!drive.find()) {
            return false;
        }
        var disk = directory.resolve(drive.group(1) + "/images/" + drive.group(2));
        var compare = new Program(Path.of("qemu-img")).run("compare", disk.toString(), directory + "/data.raw");
        return compare.exitCode() == 0;
    }

    /** Uses the mount of n2, which is never killed. */
    private Path config(int node, int guest) {
        return cluster.file(2, "nodes/n" + node + "/qemu-server/" + guest + ".conf");
    }

    private static FutureTask<Program.Result> begin(Callable<Program.Result> command) {
        var task = new FutureTask<>(command);
        Thread.startVirtualThread(task);
        return task;
    }

    private String run(int node, String command) throws IOException, InterruptedException {
        var result = cluster.shell(node, command);
        assertThat(result.exitCode()).as(command + ": " + result).isZero();
        return result.output();
    }
}
