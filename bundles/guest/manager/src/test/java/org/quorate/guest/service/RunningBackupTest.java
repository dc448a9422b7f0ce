package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.guest.service.TestNode.ROOT;
import static org.quorate.guest.service.TestNode.parameters;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.guest.DiskImage;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.DiskSnapshot;

/** Backs up running guests on fakes. {@code LiveBackupTest} uses real ones. */
@Timeout(60)
class RunningBackupTest {
    private static final String DISK = "local:100/vm-100-disk-0.raw";
    private static final GuestId CONTAINER = new GuestId(GuestType.LXC, 100);

    private final Path directory;
    private final TestNode node;
    private final byte[] data = new byte[256 << 10];
    private final List<String> snapshots = new CopyOnWriteArrayList<>();
    private volatile Optional<String> holder = Optional.empty();
    private volatile Runnable onRead = () -> {};

    RunningBackupTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        node = new TestNode(Files.createDirectory(directory.resolve("node")));
        node.volumes.createsFiles = true;
        Arrays.fill(data, (byte) 7);
        node.volumes.write(DISK, data);
        node.manager.images = () -> Optional.of(images());
    }

    @AfterEach
    void close() throws InterruptedException {
        node.manager.close();
    }

    private DiskImages images() {
        var image = TestNode.fake(DiskImage.class, (method, arguments) -> {
            try {
                if (!method.equals("size")) {
                    onRead.run();
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            return switch (method) {
                case "size" -> (long) data.length;
                case "nextData" -> arguments[0];
                default -> data;
            };
        });
        var snapshot = TestNode.fake(DiskSnapshot.class, (method, _) -> {
            snapshots.add(method);
            return method.equals("image") ? image : List.of();
        });
        return TestNode.fake(DiskImages.class, (method, _) -> {
            if (method.equals("holder")) {
                return holder;
            }
            snapshots.add(method);
            node.runtime.calls.add(method);
            return snapshot;
        });
    }

    private void start(GuestType type) throws Exception {
        node.tree.texts().put(type.path("n1", 100), (type == GuestType.LXC ? "rootfs: " : "scsi0: ") + DISK + "\n");
        assertThat(node.await(node.manager.power(ROOT, type.id(), 100, "start", Map.of())))
                .isEqualTo("OK");
        node.runtime.calls.clear();
    }

    private String submit(String... options) throws Exception {
        var request = new HashMap<>(parameters(options));
        request.put("vmid", "100");
        return node.manager.backUp(ROOT, request);
    }

    private void awaitLog(String text) {
        await(() -> node.taskLog.stream().anyMatch(line -> line.contains(text)));
    }

    private void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.currentThread().isInterrupted())
                    .as(node.taskLog.toString())
                    .isFalse();
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static List<String> files(TestNode node) throws IOException {
        try (var files = Files.walk(node.root.resolve("volumes"))) {
            return files.filter(Files::isRegularFile)
                    .map(file -> file.getFileName().toString().replaceFirst("-20.*qva", ""))
                    .filter(name -> !DISK.endsWith(name))
                    .toList();
        }
    }

    private void assertRestorable(String type) throws Exception {
        assertThat(files(node)).containsExactly("vzdump-" + type + "-100");
        var archive = "local:backup/"
                + node.volumes.directory("local", "backup").toFile().list()[0];
        node.volumes.existing.add(archive);
        var key = type.equals("lxc") ? "ostemplate=" : "archive=";
        assertThat(node.create(ROOT, type, 101, key + archive, "restore=1")).isEqualTo("OK");
        assertThat(node.volumes.path("local:101/vm-101-disk-0.raw")).hasBinaryContent(data);
    }

    @Test
    void aVmIsNeitherReservedNorLockedWhileItsSnapshotIsRead() throws Exception {
        start(GuestType.QEMU);
        var seen = new CopyOnWriteArrayList<String>();
        onRead = () -> seen.add(node.host.reservations().holder(new GuestId(GuestType.QEMU, 100)) + node.config(100));
        assertThat(node.await(submit())).isEqualTo("OK");
        assertThat(seen).containsOnly("Optional.emptyscsi0: " + DISK + "\n");
        assertThat(snapshots).containsSubsequence("capture", "image", "verify", "close");
        assertThat(node.runtime.calls).containsExactly("capture");
        assertRestorable("qemu");
    }

    @Test
    void aBackupWaitsForAReplicationRunWithoutBlockingIt() throws Exception {
        start(GuestType.QEMU);
        holder = Optional.of("100-0");
        var task = submit();
        awaitLog("waiting for the end of its replication run");
        node.host
                .reserve(new GuestId(GuestType.QEMU, 100), "replication", Duration.ofSeconds(30))
                .close();
        assertThat(snapshots).isEmpty();
        holder = Optional.empty();
        assertThat(node.await(task)).isEqualTo("OK");
    }

    @Test
    void inModeStopAVmIsCapturedBeforeItExecutesAgain() throws Exception {
        start(GuestType.QEMU);
        assertThat(node.await(submit("mode=stop", "stopwait=2"))).isEqualTo("OK");
        assertThat(node.runtime.calls).containsExactly("shutdown 100 120", "start 100", "capture");
        assertThat(node.runtime.guests.values())
                .singleElement()
                .satisfies(started -> assertThat(started.settings()).containsEntry("freeze", "1"));
        assertThat(node.config(100)).doesNotContain("freeze");
    }

    @ParameterizedTest
    @CsvSource({"QEMU, stop", "LXC, stop", "LXC, snapshot"})
    void aBackupAppliesNoPendingChange(GuestType type, String mode) throws Exception {
        start(type);
        var path = type.path("n1", 100);
        var config = node.read(path)
                + (type == GuestType.LXC ? "\n[pve:pending]\nmemory: 64\n" : "\n[PENDING]\ndelete: !scsi0\n");
        node.tree.texts().put(path, config);
        assertThat(node.await(submit("mode=" + mode))).isEqualTo("OK");
        assertThat(node.read(path)).isEqualTo(config);
        assertThat(node.runtime.guests).containsKey(100L);
        assertRestorable(type.id());
    }

    @Test
    void aVmThatIgnoresTheShutdownKeepsRunning() throws Exception {
        start(GuestType.QEMU);
        node.runtime.ignoresShutdown = true;
        assertThat(node.await(submit("mode=stop"))).contains("did not shut down");
        Crashes.awaitCleanup(node);
        assertThat(node.runtime.calls).containsOnlyOnce("shutdown 100 600").doesNotContain("start 100");
        assertThat(node.runtime.guests).containsKey(100L);
        assertThat(files(node)).isEmpty();
    }

    private void missTheShutdown() throws Exception {
        start(GuestType.QEMU);
        node.runtime.ignoresShutdown = true;
        assertThat(node.await(submit("mode=stop"))).contains("did not shut down");
        Crashes.awaitCleanup(node);
        assertThat(awaitsRestart()).isTrue();
    }

    private boolean awaitsRestart() {
        try {
            return Files.readString(node.root.resolve("boot")).contains(" 100");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "backup", "restart"})
    void aVmThatShutsDownTooLateIsStartedAgain(String meanwhile) throws Exception {
        missTheShutdown();
        if (meanwhile.equals("backup")) {
            assertThat(node.await(submit())).isEqualTo("OK");
        } else if (meanwhile.equals("restart")) {
            node.manager.close();
            node.restart();
            node.manager.recover();
        }
        node.runtime.guests.clear();
        await(() -> !awaitsRestart());
        assertThat(node.runtime.guests).containsKey(100L);
        assertThat(node.runtime.calls).containsOnlyOnce("shutdown 100 600", "start 100");
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator", "HA", "migration"})
    void aLateVmStaysStoppedIfThatHasBeenDecided(String decision) throws Exception {
        missTheShutdown();
        switch (decision) {
            case "operator" -> node.power(100, "stop");
            case "HA" -> node.tree.texts().put("ha/resources.cfg", "vm: 100\n\tstate stopped\n");
            default -> node.tree.move(GuestType.QEMU.path("n1", 100), GuestType.QEMU.path("n2", 100));
        }
        node.runtime.guests.clear();
        await(() -> !awaitsRestart());
        assertThat(node.runtime.calls).doesNotContain("start 100");
    }

    @Test
    void aLateVmThatLeavesTheNodeIsReported() throws Exception {
        missTheShutdown();
        node.events.clear();
        node.tree.move(GuestType.QEMU.path("n1", 100), GuestType.QEMU.path("n2", 100));
        node.runtime.guests.clear();
        await(() -> !awaitsRestart());
        assertThat(node.events).anyMatch(event -> event.startsWith("guest.failed 100"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBackupCountsAsCancelledOnlyIfItsVmHasStopped(boolean stopped) throws Exception {
        start(GuestType.QEMU);
        onRead = () -> {
            if (stopped) {
                node.runtime.guests.clear();
            }
            throw new UncheckedIOException(new IOException("the read has failed"));
        };
        var backup = node.manager.prepareBackup(ROOT, parameters("vmid=100"));
        assertThat(backup.save(backup.guests().getFirst(), _ -> {}))
                .isInstanceOfSatisfying(
                        BackupResult.Failed.class,
                        failed -> assertThat(failed.cancelled()).isEqualTo(stopped));
    }

    @Test
    void aContainerRunsAgainBeforeItsArchiveIsWritten() throws Exception {
        start(GuestType.LXC);
        assertThat(node.await(submit())).isEqualTo("OK");
        assertThat(node.taskLog)
                .containsSubsequence(
                        "CT 100: shutting down", "CT 100: started again", "CT 100: rootfs: saving " + DISK);
        assertThat(node.runtime.guests).containsKey(100L);
        assertRestorable("lxc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "stop"})
    void aContainerRunsAgainAfterAFailure(String mode) throws Exception {
        start(GuestType.LXC);
        Files.write(node.volumes.path(DISK), new byte[10]);
        assertThat(node.await(submit("mode=" + mode))).contains("shrunk");
        assertThat(node.runtime.calls).containsExactly("shutdown 100 600", "start 100");
        Crashes.awaitCleanup(node);
        assertThat(files(node)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "stop"})
    void aContainerRunsAgainAfterAKillAtAnyStep(String mode) throws Exception {
        start(GuestType.LXC);
        var crashes = new Crashes(node, directory);
        node.volumes.onActivate = crashes::copy;
        assertThat(node.await(submit("mode=" + mode))).isEqualTo("OK");
        assertThat(crashes.copies()).anyMatch(crashed -> crashed.runtime.guests.isEmpty());
        for (var crashed : crashes.copies()) {
            Crashes.recover(crashed);
            assertThat(crashed.runtime.guests).containsKey(100L);
            assertThat(files(crashed)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"reboot", "operator", "HA"})
    void aContainerStaysStoppedIfThatHasBeenDecidedSinceTheKill(String decision) throws Exception {
        start(GuestType.LXC);
        var crashes = new Crashes(node, directory);
        assertThat(node.await(submit())).isEqualTo("OK");
        var crashed = crashes.copies().stream()
                .filter(copy -> copy.runtime.guests.isEmpty())
                .findFirst()
                .orElseThrow();
        switch (decision) {
            case "reboot" -> Files.writeString(crashed.root.resolve("boot_id"), "second\n");
            case "operator" -> crashed.await(crashed.manager.power(ROOT, "lxc", 100, "stop", Map.of()));
            default -> crashed.tree.texts().put("ha/resources.cfg", "ct: 100\n\tstate stopped\n");
        }
        Crashes.recover(crashed);
        assertThat(crashed.runtime.guests).isEmpty();
        assertThat(files(crashed)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shutdown", "HA stop"})
    void aShutdownCancelsTheBackupOfAContainerThatIsDown(String operation) throws Exception {
        start(GuestType.LXC);
        var task = submit("mode=stop", "bwlimit=1");
        awaitLog("saving");
        node.host.reserve(CONTAINER, operation, Duration.ofSeconds(30)).close();
        assertThat(node.await(task)).contains("cancelled by a stop request");
        Crashes.awaitCleanup(node);
        assertThat(node.runtime.guests).isEmpty();
        assertThat(files(node)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTargetThatHangsDoesNotKeepAGuestDown(boolean running) throws Exception {
        var large = new byte[4 << 20];
        Arrays.fill(large, (byte) 7);
        node.volumes.write(DISK, large);
        start(GuestType.LXC);
        if (!running) {
            node.runtime.guests.clear();
        }
        var mount = new Semaphore(0);
        node.manager.targets = file -> new BackupTarget(
                new FilterOutputStream(Files.newOutputStream(file)) {
                    @Override
                    public void write(byte[] bytes, int offset, int length) {
                        mount.acquireUninterruptibly();
                    }
                },
                Duration.ofMillis(50),
                () -> {});
        try {
            assertThat(node.await(submit("mode=stop"))).contains("the target has accepted nothing");
            assertThat(node.runtime.guests.containsKey(100L)).isEqualTo(running);
            assertThat(node.host.reservations().isHeld(CONTAINER)).isFalse();
        } finally {
            mount.release(100);
        }
        Crashes.awaitCleanup(node);
        assertThat(files(node)).isEmpty();
    }

    @Test
    void aTargetThatHangsDoesNotBlockBackupsToOthers() throws Exception {
        start(GuestType.LXC);
        var dead = Files.createDirectory(directory.resolve("dead"));
        var mount = new Semaphore(0);
        var blocked = new CopyOnWriteArrayList<Thread>();
        node.manager.targets = file -> {
            if (file.startsWith(dead)) {
                Files.createFile(file);
                throw new BackupTarget.StalledException(Duration.ofMinutes(15));
            }
            return BackupTarget.create(file);
        };
        node.manager.deleter = file -> {
            if (file.startsWith(dead)) {
                blocked.add(Thread.currentThread());
                mount.acquireUninterruptibly();
            }
            Files.deleteIfExists(file);
        };
        try {
            assertThat(node.await(submit("dumpdir=" + dead))).contains("the target has accepted nothing");
            await(() -> !blocked.isEmpty());
            assertThat(blocked).as("a virtual thread would block its carrier").noneMatch(Thread::isVirtual);
            assertThat(node.await(submit())).isEqualTo("OK");
            // The deletion would remove the next draft when the mount returns.
            assertThat(node.await(submit("dumpdir=" + dead))).contains("is still being deleted");
            assertThat(blocked).hasSize(1);
        } finally {
            mount.release(100);
        }
        await(() -> dead.toFile().list().length == 0);
        assertRestorable("lxc");
    }
}
