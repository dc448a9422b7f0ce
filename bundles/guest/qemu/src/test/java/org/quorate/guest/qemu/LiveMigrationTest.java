package org.quorate.guest.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.guest.qemu.TinyGuest.ID;
import static org.quorate.guest.qemu.TinyGuest.TIMEOUT;
import static org.quorate.guest.qemu.TinyGuest.spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.guest.GuestException;
import org.quorate.guest.qemu.migration.QemuMigration;
import org.quorate.guest.qemu.replication.QemuImages;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.LiveMigration;
import org.quorate.storage.Volume;

/** Migrates between two real QEMU processes. Most of the faults that this guards against are those of QEMU 7.2. */
@Tag("system")
@Timeout(180)
class LiveMigrationTest {
    private static final int MIB = 1 << 20;

    private final Path directory;
    private final Map<String, Volume> originals = new HashMap<>();
    private final Map<String, Volume> copies = new HashMap<>();
    private final List<Relay> relays = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private Machines source;
    private Machines target;
    private String settings = "";

    LiveMigrationTest(@TempDir Path directory) {
        this.directory = directory;
        source = Machines.standalone(directory.resolve("a"), Optional.of(Accelerator.TCG));
        target = Machines.standalone(directory.resolve("b"), Optional.of(Accelerator.TCG));
    }

    @BeforeAll
    static void requireQemu() {
        TinyGuest.requireQemu();
    }

    @AfterEach
    void stop() throws Exception {
        closeRelays();
        System.out.print(source.files(ID).lastMessages() + target.files(ID).lastMessages());
        source.stop(ID);
        target.stop(ID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"scsi0", "virtio0"})
    void aDiskWithAnIothreadArrivesWithAllWrites(String key) throws Exception {
        startWriting(key);
        migrate(0, log::add);
        assertSameContent(key);
        resume();
    }

    @ParameterizedTest
    @ValueSource(strings = {"scsi0", "virtio0"})
    void theGuestContinuesAfterTheLossOfTheTunnels(String key) throws Exception {
        startWriting(key);
        assertThatThrownBy(() -> migrate(0, line -> {
                    if (line.startsWith("sending the memory")) {
                        closeRelays();
                    }
                }))
                .isInstanceOf(GuestException.class);
        new QemuMigration(source).keep(ID, true);
        BusyGuest.awaitProgress(source);
        assertThat(target.files(ID).lastMessages()).doesNotContain("Assertion");

        target.stop(ID);
        migrate(0, log::add);
        assertSameContent(key);
        resume();
    }

    /** The target drops a connection that has not finished its handshake after 10 s. */
    @Test
    void allDisksAreConnectedBeforeTheFirstIsCopied() throws Exception {
        add("ide1", "qcow2", MIB);
        start("ide0", BusyGuest.DISK, "ide0: test:d\nide1: test:d");
        var connected = new ArrayList<Boolean>();
        migrate(0, line -> {
            if (line.contains("mirrored")) {
                relays.forEach(relay -> connected.add(relay.hasClient()));
            }
        });
        assertThat(connected).containsOnly(true);
    }

    @ParameterizedTest
    @CsvSource({"1049088,1049088", "1049088,1049600", "1049088,4194304"})
    void theTargetsStorageMayRoundTheSizeUp(int size, int rounded) throws Exception {
        originals.put("ide0", BusyGuest.DISK.disk(directory.resolve("disk"), size));
        copies.put("ide0", BusyGuest.empty(directory.resolve("copy"), "raw", rounded));
        launch("ide0: test:d");
        BusyGuest.awaitProgress(source);
        migrate(0, log::add);
        assertSameContent("ide0");
        resume();
    }

    @ParameterizedTest
    @CsvSource({"raw,ovmf", "qcow2,ovmf", "raw,seabios"})
    void anEfiDiskArrives(String format, String bios) throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/share/OVMF/OVMF_CODE_4M.fd")), "the package ovmf");
        add("efidisk0", format, MIB);
        var lines = "bios: " + bios + "\nefidisk0: test:d,efitype=4m";
        new QemuRuntime(source).initialize(spec(lines, originals), "efidisk0", log::add);
        launch(lines);
        migrate(0, log::add);
        assertSameContent("efidisk0");
        new QemuMigration(target).keep(ID, true);
        assertThat(TinyGuest.human(target, "info status")).contains("running");
    }

    @ParameterizedTest
    @CsvSource({"raw,ignore", "raw,on", "qcow2,ignore", "qcow2,on"})
    void anEmptyDiskStaysSparse(String format, String discard) throws Exception {
        add("scsi0", format, 1024 * MIB);
        launch("scsihw: virtio-scsi-pci\nscsi0: test:d,discard=" + discard);
        migrate(0, log::add);
        var usage = new Program("du", "coreutils")
                .run(List.of("-k", directory.resolve("copy-scsi0").toString()), TIMEOUT);
        assertThat(Long.parseLong(usage.split("\t", 2)[0])).as("KiB").isLessThan(1024);
    }

    @Test
    void theMemoryOfABusyEmulatedGuestArrivesIntact() throws Exception {
        start("ide0", BusyGuest.MEMORY, "ide0: test:d\nvga: none\nmigrate_downtime: 0.01");
        copies.clear();
        migrate(MIB / 2, log::add);
        assertThat(BusyGuest.count(target)).isEqualTo(BusyGuest.count(source));
        resume();
    }

    /** Needs QEMU 9 or newer, which lets an emulated guest run while its memory is sent. The first use builds a root file system. */
    @Test
    @Timeout(900)
    void aGuestThatOutrunsTheTransferIsThrottledAndArrives() throws Exception {
        Debian13.forFilesIn(directory).runWithQemu(Throttled.class, directory);
    }

    static final class Throttled {
        private Throttled() {}

        public static void main(String[] arguments) throws Exception {
            var test = new LiveMigrationTest(Path.of(arguments[0]));
            try {
                test.migrateThrottled();
            } finally {
                test.stop();
            }
        }
    }

    private void migrateThrottled() throws Exception {
        start("ide0", BusyGuest.MORE_MEMORY, "ide0: test:d\nvga: none\nmigrate_speed: 0.15");
        copies.clear();
        migrate(0, log::add);
        assertThat(log)
                .anyMatch(line -> line.contains("the guest is throttled by"))
                .anyMatch(line -> line.endsWith("the downtime limit is now 200 ms"));
        assertThat(BusyGuest.count(target)).isEqualTo(BusyGuest.count(source));
        resume();
    }

    /** Such a process has never activated its disks. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGuestThatArrivedSuspendedCanBeReplicatedAndMigratedAgain(boolean replicated) throws Exception {
        add("scsi1", "qcow2", MIB);
        start("ide0", BusyGuest.DISK, "ide0: test:d\nscsihw: virtio-scsi-single\nscsi1: test:d,iothread=1");
        copies.remove("ide0");
        new QemuRuntime(source).pause(ID, true);
        migrate(0, log::add);
        source.stop(ID);
        var emptied = source;
        source = target;
        target = emptied;
        new QemuMigration(source).keep(ID, false);
        originals.putAll(copies);
        copies.put("scsi1", BusyGuest.empty(directory.resolve("third"), "qcow2", MIB));
        if (replicated) {
            try (var snapshot = new QemuImages(source).capture(ID, "100-0", List.of(replicationSource("scsi1")))) {
                assertThat(snapshot.image("scsi1").read(0, 512)).containsOnly(0);
            }
        }
        migrate(0, log::add);
        resume();
    }

    @ParameterizedTest
    @ValueSource(strings = {"scsi0", "virtio0"})
    void aMigrationCancelsAReplicationRun(String key) throws Exception {
        startWriting(key);
        try (var snapshot = new QemuImages(source).capture(ID, "100-0", List.of(replicationSource(key)))) {
            snapshot.image(key).read(0, MIB);
            migrate(0, log::add);
            assertThatThrownBy(() -> snapshot.image(key).read(0, MIB)).isInstanceOf(IOException.class);
            assertThatThrownBy(snapshot::verify).hasMessageContaining("cancelled");
        }
        assertSameContent(key);
        resume();
    }

    @Test
    void aMigrationWithSharedDisksCancelsABackup() throws Exception {
        startWriting("scsi0");
        copies.clear();
        try (var snapshot =
                new QemuImages(source).capture(ID, DiskImages.BACKUP, List.of(replicationSource("scsi0")))) {
            migrate(0, log::add);
            assertThatThrownBy(() -> snapshot.image("scsi0").read(0, MIB)).hasMessageContaining("by a migration");
        }
        resume();
    }

    private DiskImages.Source replicationSource(String key) {
        return new DiskImages.Source(key, volume(originals, key), "", directory);
    }

    private void add(String key, String format, long bytes) throws Exception {
        originals.put(key, BusyGuest.empty(directory.resolve(key), format, bytes));
        copies.put(key, BusyGuest.empty(directory.resolve("copy-" + key), format, bytes));
    }

    private void startWriting(String key) throws Exception {
        start(key, BusyGuest.DISK, "scsihw: virtio-scsi-single\n" + key + ": test:d,iothread=1");
    }

    private void start(String key, BusyGuest guest, String lines) throws Exception {
        add(key, "raw", MIB);
        guest.disk(directory.resolve(key), MIB);
        launch(lines + "\nboot: order=" + key);
        BusyGuest.awaitProgress(source);
    }

    private void launch(String lines) throws Exception {
        settings = lines;
        source.launch(spec(lines, originals), Launch.running(), log::add);
    }

    /** Mirrors the disks that have a copy, and leaves both processes paused. */
    private void migrate(long bytesPerSecond, Consumer<String> progress) throws Exception {
        var volumes = new HashMap<>(originals);
        volumes.putAll(copies);
        var guest = spec(settings, volumes);
        var sender = new QemuMigration(source);
        try (var incoming = new QemuMigration(target).receive(guest, sender.describe(ID), copies.keySet(), log::add);
                var outgoing = sender.send(ID, guest.settings(), bytesPerSecond, progress)) {
            var sockets = new TreeMap<String, Path>();
            for (var key : copies.keySet()) {
                relays.add(new Relay(directory.resolve("tunnel-" + key), incoming.socket(key)));
                sockets.put(key, relays.getLast().path());
            }
            outgoing.mirror(sockets);
            outgoing.transfer(incoming.socket(LiveMigration.MEMORY));
            assertThat(incoming.awaitLoaded(TIMEOUT)).isTrue();
        }
    }

    private void resume() throws Exception {
        new QemuMigration(target).keep(ID, true);
        BusyGuest.awaitProgress(target);
    }

    private void assertSameContent(String key) throws Exception {
        var paths = List.of(volume(originals, key).path(), volume(copies, key).path());
        assertThat(Program.QEMU_IMG.run(
                        List.of(
                                "compare",
                                "-U",
                                paths.getFirst().toString(),
                                paths.getLast().toString()),
                        TIMEOUT))
                .contains("Images are identical");
    }

    private static Volume volume(Map<String, Volume> volumes, String key) {
        return Objects.requireNonNull(volumes.get(key), key);
    }

    private void closeRelays() {
        for (var relay : relays) {
            try {
                relay.close();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }
}
