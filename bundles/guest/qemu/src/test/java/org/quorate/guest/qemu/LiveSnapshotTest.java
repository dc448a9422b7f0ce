package org.quorate.guest.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.guest.qemu.TinyGuest.ID;
import static org.quorate.guest.qemu.TinyGuest.spec;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.guest.qemu.replication.Overlays;
import org.quorate.guest.qemu.replication.QemuImages;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.DiskSnapshot;
import org.quorate.storage.Volume;

/** Reads the disks of a real QEMU for replication and backups. However a run ends, the VM must continue; QEMU 7.2 makes that difficult. */
@Tag("system")
@Timeout(180)
class LiveSnapshotTest {
    private static final int BYTES = 4 << 20;
    private static final String JOB = "100-0";

    private final Path directory;
    private final Machines machines;
    private final QemuImages images;

    LiveSnapshotTest(@TempDir Path directory) {
        this.directory = directory;
        machines = Machines.standalone(directory, Optional.of(Accelerator.TCG));
        images = new QemuImages(machines);
    }

    @BeforeAll
    static void requireQemu() {
        TinyGuest.requireQemu();
    }

    @AfterEach
    void stop() throws Exception {
        System.out.print(machines.files(ID).lastMessages());
        machines.stop(ID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"scsi0", "virtio0"})
    void aDiskWithAnIothreadIsReadAtOnePointInTime(String key) throws Exception {
        var disk = start(key);
        String mark;
        try (var snapshot = capture(key, disk, "")) {
            var before = snapshot.image(key).read(0, BYTES);
            BusyGuest.awaitProgress(machines);
            assertThat(snapshot.image(key).read(0, BYTES)).isEqualTo(before);
            mark = snapshot.mark(key);
        }
        BusyGuest.awaitProgress(machines);
        try (var snapshot = capture(key, disk, mark)) {
            assertThat(snapshot.changes(key)).contains(BitSet.valueOf(new long[] {1}));
        }
        BusyGuest.awaitProgress(machines);
    }

    /** An interrupt closes the connection with a request under way, as the end of the node's process does. */
    @ParameterizedTest
    @ValueSource(strings = {"scsi0", "virtio0"})
    void theGuestCanBePausedAndResetAfterTheReaderHasLeft(String key) throws Exception {
        var disk = start(key);
        try (var snapshot = capture(key, disk, "")) {
            var reader = Thread.currentThread();
            snapshot.image(key).read(0, BYTES);
            assertThatThrownBy(() -> {
                        Thread.ofPlatform().start(reader::interrupt);
                        while (true) {
                            snapshot.image(key).read(0, BYTES);
                        }
                    })
                    .isInstanceOf(IOException.class);
            assertThat(Thread.interrupted()).isTrue();
            for (var command : List.of("stop", "cont", "system_reset")) {
                TinyGuest.human(machines, command);
            }
            BusyGuest.awaitProgress(machines);
        }
        try (var snapshot = capture(key, disk, "")) {
            assertThat(snapshot.image(key).read(0, BYTES)).endsWith(7);
        }
        BusyGuest.awaitProgress(machines);
    }

    /** QEMU 7.2 hangs permanently if its server is stopped at that point. */
    @Test
    void aRunCanEndDuringAHandshake() throws Exception {
        var snapshot = capture("scsi0", start("scsi0"), "");
        var socket = machines.files(ID).directory().resolve("snapshot");
        try (var client = SocketChannel.open(UnixDomainSocketAddress.of(socket));
                snapshot) {
            assertThat(client.read(ByteBuffer.allocate(100))).isPositive();
        }
        BusyGuest.awaitProgress(machines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raw", "qcow2"})
    void anEfiDiskIsReadWithTheFirmwaresChanges(String format) throws Exception {
        var template = Path.of("/usr/share/OVMF/OVMF_VARS_4M.fd");
        assumeTrue(Files.exists(template), "the package ovmf");
        var disk = TinyGuest.image(directory.resolve("efi"), format);
        var guest = spec("bios: ovmf\nefidisk0: test:d,efitype=4m", Map.of("efidisk0", disk));
        new QemuRuntime(machines).initialize(guest, "efidisk0", _ -> {});
        machines.launch(guest, Launch.paused(), _ -> {});
        String mark;
        try (var snapshot = capture("efidisk0", disk, "")) {
            TinyGuest.human(machines, "qemu-io flash-vars \"write -P 7 64k 512\"");
            assertThat(snapshot.image("efidisk0").read(0, 1 << 20)).startsWith(Files.readAllBytes(template));
            mark = snapshot.mark("efidisk0");
        }
        try (var snapshot = capture("efidisk0", disk, mark)) {
            assertThat(snapshot.changes("efidisk0")).contains(BitSet.valueOf(new long[] {2}));
            assertThat(snapshot.image("efidisk0").read(64 << 10, 512)).containsOnly(7);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raw", "qcow2"})
    void anImageReportsItsHoles(String format) throws Exception {
        long size = 1L << 40;
        try (var image = images.open(BusyGuest.empty(directory.resolve("disk"), format, size), true)) {
            image.write(size / 2, new byte[] {7});
            assertThat(image.nextData(1 << 20)).isEqualTo(size / 2);
            assertThat(image.nextData(size / 2 + (1 << 20))).isEqualTo(size);
        }
    }

    @Test
    void fullScratchSpaceEndsTheSnapshotAndNotTheGuestsWrites() throws Exception {
        var disk = start("scsi0");
        try (var scratch = SmallFileSystem.mount(directory.resolve("scratch"));
                var snapshot = backUp(Map.of("scsi0", disk), scratch.path())) {
            scratch.fill();
            write("scsi0", "1M 2M");
            assertThat(Arrays.copyOfRange(Files.readAllBytes(disk.path()), 1 << 20, 3 << 20))
                    .containsOnly(9);
            BusyGuest.awaitProgress(machines);
            assertThatThrownBy(() -> snapshot.image("scsi0").read(0, BYTES))
                    .hasMessageContainingAll(scratch.path().toString(), "full");
        }
        assertNothingRemains();
    }

    /** The reader may be blocked on its target. */
    @Test
    void aSnapshotThatIsNotReadGivesItsSpaceBack() throws Exception {
        var disk = start("scsi0");
        try (var scratch = SmallFileSystem.mount(directory.resolve("scratch"));
                var snapshot = backUp(Map.of("scsi0", disk), scratch.path())) {
            write("scsi0", "1M 2M");
            scratch.fill();
            while (images.holder(ID).isPresent()) {
                BusyGuest.awaitProgress(machines);
            }
            assertThat(Files.getFileStore(scratch.path()).getUsableSpace()).isGreaterThan(2 << 20);
            assertThatThrownBy(snapshot::verify).hasMessageContaining("is almost full");
            assertNothingRemains();
        }
    }

    /** Ends abruptly during a snapshot. */
    static final class DyingNode {
        private DyingNode() {}

        public static void main(String[] arguments) throws Exception {
            var directory = Path.of(arguments[0]);
            var machines = Machines.standalone(directory, Optional.of(Accelerator.TCG));
            Pause.Steps die = () -> Runtime.getRuntime().halt(0);
            if (arguments[1].equals("paused")) {
                Pause.during(machines.monitor(ID, Monitor.REPLICATION), machines.files(ID), die);
            }
            var disk = TinyGuest.volume(directory.resolve("data"), "raw");
            var source = new DiskImages.Source("scsi1", disk, "", directory.resolve("scratch"));
            new QemuImages(machines).capture(ID, DiskImages.BACKUP, List.of(source));
            die.run();
        }
    }

    private void runDyingNode(String step) throws Exception {
        Debian13.output(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                DyingNode.class.getName(),
                directory.toString(),
                step));
    }

    @Test
    void theGuestContinuesIfTheNodeDiesDuringThePauseAndStaysDown() throws Exception {
        start("scsi0");
        runDyingNode("paused");
        BusyGuest.awaitProgress(machines);
        assertNothingRemains();
    }

    @Test
    void theSnapshotOfADeadNodeKeepsTheReserveAndIsRemovedLater() throws Exception {
        var content = new byte[32 << 20];
        Arrays.fill(content, (byte) 7);
        var data = TinyGuest.volume(Files.write(directory.resolve("data"), content), "raw");
        start("scsi0", "scsi1: test:d,iothread=1", Map.of("scsi1", data));
        try (var scratch = SmallFileSystem.mount(directory.resolve("scratch"))) {
            runDyingNode("reading");
            for (int mebibyte = 0; mebibyte < 32; mebibyte++) {
                write("scsi1", mebibyte + "M 1M");
            }
            Arrays.fill(content, (byte) 9);
            assertThat(Arrays.mismatch(Files.readAllBytes(data.path()), content))
                    .isNegative();
            assertThat(Files.getFileStore(scratch.path()).getUsableSpace()).isBetween((16L << 20) / 20, 2L << 20);
            images.release(ID, DiskImages.BACKUP);
            assertThat(Files.getFileStore(scratch.path()).getUsableSpace()).isEqualTo(16 << 20);
        }
        assertNothingRemains();
    }

    /** The guest writes a counter to its first disk, and then the same one to its second. */
    @ParameterizedTest
    @ValueSource(strings = {"scsi", "virtio", "ide", "sata"})
    void allDisksShowOnePointInTime(String bus) throws Exception {
        var disks = Map.of(
                bus + "0", BusyGuest.TWO_DISKS.disk(directory.resolve("disk"), BYTES),
                bus + "1", TinyGuest.image(directory.resolve("second"), "qcow2"));
        var lines = "scsihw: virtio-scsi-single\n%1$s0: test:d%2$s\n%1$s1: test:d%2$s\nboot: order=%1$s0;%1$s1"
                .formatted(bus, bus.matches("scsi|virtio") ? ",iothread=1" : "");
        machines.launch(spec(lines, disks), Launch.running(), _ -> {});
        for (int round = 0; round < 10; round++) {
            BusyGuest.awaitProgress(machines);
            try (var snapshot = backUp(disks, directory)) {
                BusyGuest.awaitProgress(machines);
                int second = counter(snapshot, bus + "1");
                assertThat(second).isPositive();
                assertThat(counter(snapshot, bus + "0")).isBetween(second, second + 1);
            }
        }
        assertNothingRemains();
    }

    private static int counter(DiskSnapshot snapshot, String key) throws IOException {
        return ByteBuffer.wrap(snapshot.image(key).read(512, 512))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getInt();
    }

    /** For a range that is only partly in the scratch file, QEMU 7.2 reports the holes of the guest's present disk. */
    @ParameterizedTest
    @ValueSource(strings = {"off", "metadata"})
    void aSnapshotKeepsItsHolesAndItsDiscardedData(String preallocation) throws Exception {
        var file = directory.resolve("data");
        Program.QEMU_IMG.run(
                List.of("create", "-f", "qcow2", "-o", "preallocation=" + preallocation, file.toString(), "1G"),
                TinyGuest.TIMEOUT);
        var disks = Map.of("scsi1", TinyGuest.volume(file, "qcow2"), "scsi2", TinyGuest.disk(directory.resolve("ro")));
        start("scsi0", "scsi1: test:d,discard=on\nscsi2: test:d,ro=1", disks);
        write("scsi1", "512M 1M");
        try (var snapshot = backUp(disks, directory)) {
            TinyGuest.human(machines, "qemu-io -d scsi1 \"discard 512M 64k\"");
            var image = snapshot.image("scsi1");
            assertThat(image.read(512 << 20, 1 << 20)).containsOnly(9);
            assertThat(image.nextData(1 << 20)).isEqualTo(512 << 20);
            assertThat(image.nextData(513 << 20)).isEqualTo(1 << 30);
            write("scsi1", "8M 64k");
            assertThat(image.read(8 << 20, 1 << 20)).containsOnly(0);
            assertThat(snapshot.image("scsi2").read(510, 2)).containsExactly(0x55, 0xaa);
        }
        try (var snapshot = backUp(disks, directory)) {
            assertThat(snapshot.image("scsi1").read(512 << 20, 4096)).containsOnly(0);
        }
    }

    @Test
    void aBackupAndReplicationTakeTurnsAndKeepTheMarks() throws Exception {
        var disk = start("scsi0");
        String mark;
        try (var snapshot = capture("scsi0", disk, "")) {
            mark = snapshot.mark("scsi0");
            assertThatThrownBy(() -> backUp(Map.of("scsi0", disk), directory)).hasMessageContaining("job " + JOB);
        }
        try (var backup = backUp(Map.of("scsi0", disk), directory)) {
            assertThat(images.holder(ID)).contains(DiskImages.BACKUP);
            assertThatThrownBy(() -> capture("scsi0", disk, mark)).hasMessageContaining("a backup");
            images.release(ID, "100-1");
            write("scsi0", "128k 512");
            BusyGuest.awaitProgress(machines);
            assertThat(backup.image("scsi0").read(128 << 10, 512)).containsOnly(7);
        }
        try (var snapshot = capture("scsi0", disk, mark);
                var qmp = machines.monitor(ID)) {
            assertThat(snapshot.changes("scsi0")).contains(BitSet.valueOf(new long[] {5}));
            assertThat(Overlays.nodes(qmp).toString()).doesNotContain(DiskImages.BACKUP);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"scsi0", "virtio0"})
    void aStopEndsTheSnapshot(String key) throws Exception {
        try (var snapshot = backUp(Map.of(key, start(key)), directory)) {
            BusyGuest.awaitProgress(machines);
            var log = Files.createLink(
                    directory.resolve("log"), machines.files(ID).log());
            machines.stop(ID);
            assertThatThrownBy(() -> snapshot.image(key).read(0, BYTES)).hasMessageContaining("the VM has stopped");
            assertThat(log).content().doesNotContainIgnoringCase("assert");
        }
        assertThat(images.holder(ID)).isEmpty();
    }

    /** A logical volume is a link to a block device. */
    @Test
    void aBlockDeviceIsReadAtOnePointInTime() throws Exception {
        assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "loop devices");
        var file = BusyGuest.DISK.disk(directory.resolve("disk"), BYTES).path();
        var device = Debian13.output(List.of("losetup", "--find", "--show", file.toString()))
                .strip();
        try {
            var disk = TinyGuest.volume(Files.createSymbolicLink(directory.resolve("volume"), Path.of(device)), "raw");
            machines.launch(spec("virtio0: test:d,iothread=1", Map.of("virtio0", disk)), Launch.running(), _ -> {});
            BusyGuest.awaitProgress(machines);
            try (var snapshot = backUp(Map.of("virtio0", disk), directory)) {
                int counter = counter(snapshot, "virtio0");
                BusyGuest.awaitProgress(machines);
                assertThat(counter(snapshot, "virtio0")).isPositive().isEqualTo(counter);
            }
            assertNothingRemains();
        } finally {
            Debian13.output(List.of("losetup", "--detach", device)); // Takes effect when QEMU has exited.
        }
    }

    /** A node of release 0.3.0 that is killed during a run leaves these objects. */
    @Test
    void theSnapshotOfAnEarlierReleaseIsRemoved() throws Exception {
        start("scsi0");
        var file = BusyGuest.empty(directory.resolve("overlay"), "qcow2", BYTES).path();
        var node = Machines.blockNode("scsi0");
        try (var qmp = machines.monitor(ID)) {
            var storage = Map.of("driver", "file", "filename", file.toString());
            qmp.execute(
                    "blockdev-add",
                    Map.of("driver", "qcow2", "node-name", "copy-scsi0", "file", storage, "backing", node));
            qmp.execute(
                    "blockdev-backup",
                    Map.of("job-id", "copy-scsi0", "device", node, "target", "copy-scsi0", "sync", "none"));
        }
        images.release(ID, JOB);
        assertNothingRemains();
    }

    private DiskSnapshot backUp(Map<String, Volume> disks, Path scratch) throws Exception {
        return images.capture(
                ID,
                DiskImages.BACKUP,
                new TreeMap<>(disks)
                        .entrySet().stream()
                                .map(disk -> new DiskImages.Source(disk.getKey(), disk.getValue(), "", scratch))
                                .toList());
    }

    /** Writes nines as the guest's device does. */
    private void write(String device, String range) throws Exception {
        TinyGuest.human(machines, "qemu-io -d %s \"write -P 9 %s\"".formatted(device, range));
    }

    private void assertNothingRemains() throws Exception {
        try (var qmp = machines.monitor(ID);
                var files = Files.walk(directory)) {
            assertThat(Overlays.nodes(qmp).toString()).doesNotContain("copy-", ".tmp");
            assertThat(qmp.execute("query-block-exports").asJsonArray()).isEmpty();
            assertThat(qmp.status()).isEqualTo("running");
            assertThat(files.map(Path::toString)).noneMatch(name -> name.endsWith(".tmp"));
        }
        BusyGuest.awaitProgress(machines);
    }

    private Volume start(String key) throws Exception {
        return start(key, "", Map.of());
    }

    private Volume start(String key, String moreLines, Map<String, Volume> moreVolumes) throws Exception {
        var disk = BusyGuest.DISK.disk(directory.resolve("disk"), BYTES);
        var bytes = Files.readAllBytes(disk.path());
        Arrays.fill(bytes, 1024, BYTES, (byte) 7);
        Files.write(disk.path(), bytes);
        var lines = "scsihw: virtio-scsi-single\n%s: test:d,iothread=1\nboot: order=%s\n".formatted(key, key);
        var volumes = new TreeMap<>(moreVolumes);
        volumes.put(key, disk);
        machines.launch(spec(lines + moreLines, volumes), Launch.running(), _ -> {});
        BusyGuest.awaitProgress(machines);
        return disk;
    }

    private DiskSnapshot capture(String key, Volume disk, String mark) throws Exception {
        return images.capture(ID, JOB, List.of(new DiskImages.Source(key, disk, mark, directory)));
    }
}
