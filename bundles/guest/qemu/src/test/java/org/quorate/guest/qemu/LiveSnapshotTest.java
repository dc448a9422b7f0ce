package org.quorate.guest.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.guest.qemu.TinyGuest.ID;
import static org.quorate.guest.qemu.TinyGuest.spec;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.guest.qemu.replication.QemuImages;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.DiskSnapshot;
import org.quorate.storage.Volume;

/** Reads the disks of a real QEMU for replication. However a run ends, the VM must continue; QEMU 7.2 makes that difficult. */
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

    private Volume start(String key) throws Exception {
        var disk = BusyGuest.DISK.disk(directory.resolve("disk"), BYTES);
        var bytes = Files.readAllBytes(disk.path());
        Arrays.fill(bytes, 1024, BYTES, (byte) 7);
        Files.write(disk.path(), bytes);
        var lines = "scsihw: virtio-scsi-single\n%s: test:d,iothread=1\nboot: order=%s".formatted(key, key);
        machines.launch(spec(lines, Map.of(key, disk)), Launch.running(), _ -> {});
        BusyGuest.awaitProgress(machines);
        return disk;
    }

    private DiskSnapshot capture(String key, Volume disk, String mark) throws Exception {
        return images.capture(ID, JOB, List.of(new DiskImages.Source(key, disk, mark, directory)));
    }
}
