package org.quorate.guest.service;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.archive.ArchiveWriter;
import org.quorate.guest.archive.VolumeStreams;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.DiskSnapshot;
import org.quorate.storage.Volume;
import org.quorate.support.DurableFiles;
import org.quorate.support.SpaceReserve;
import org.quorate.tasks.Cancellation;

/**
 * Writes one guest to an archive. A running guest is reserved only until its disks are fixed, and gets no lock. So a slow target delays no other
 * operation, and an operation that conflicts with the backup makes it fail.
 */
final class GuestBackup {
    static final String OPERATION = "vzdump";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu_MM_dd-HH_mm_ss");
    private static final Duration QUEUE_TIMEOUT = Duration.ofDays(1);
    private static final Duration POLL = Duration.ofMillis(200);

    /** What the backups of a node share. */
    record Services(BackupCleanup cleanup, Journal journal, BackupTarget.Opener targets) {
        Services(BackupCleanup cleanup, BackupTarget.Opener targets) {
            this(cleanup, new Journal(cleanup.host(), "backup", cleanup), targets);
        }

        /** Continues the cleanups of an earlier process in the background. */
        void recover() {
            journal.recover();
            cleanup.late().recover();
        }

        void close() {
            journal.close();
            cleanup.late().close();
        }
    }

    /** A step during which a guest is down. */
    @FunctionalInterface
    private interface Downtime {
        void run() throws GuestException, IOException, InterruptedException;
    }

    private final GuestHost host;
    private final VolumeStreams streams;
    private final BackupCleanup cleanup;
    private final Journal journal;
    private final BackupTarget.Opener targets;
    private final BackupOptions options;
    private final GuestId guest;
    private final Consumer<String> log;
    private boolean disrupted;

    GuestBackup(Services services, BackupOptions options, GuestId guest, Consumer<String> log) {
        cleanup = services.cleanup();
        journal = services.journal();
        targets = services.targets();
        host = cleanup.host();
        streams = cleanup.streams();
        this.options = options;
        this.guest = guest;
        this.log = line -> log.accept(guest + ": " + line);
    }

    /** Refuses a guest that cannot be backed up now. */
    static GuestFile check(GuestHost host, GuestId guest) throws GuestException, InterruptedException {
        var file = host.files().committed(guest);
        if (isMigrating(file)) {
            throw new GuestException(
                    Kind.CONFLICT, guest + " is migrating; back it up on its new node when the migration has ended");
        }
        file.requireUnlocked();
        file.requireValid();
        return file;
    }

    static boolean isMigrating(GuestFile file) {
        return "migrate".equals(file.settings().get("lock"));
    }

    BackupResult.Saved run() throws GuestException, InterruptedException {
        check(host, guest);
        try (var entry = journal.begin(guest, QUEUE_TIMEOUT, log)) {
            var stem = "vzdump-" + guest.type().id() + "-" + guest.id() + "-";
            var draft = options.directory().resolve(stem + host.files().node() + ".tmp");
            noteTemporary(draft, entry);
            write(draft, entry);
            Cancellation.check();
            var name = Stream.iterate(LocalDateTime.now(ZoneId.systemDefault()), time -> time.plusSeconds(1))
                    .map(time -> stem + TIME.format(time) + ".qva")
                    .filter(candidate -> !Files.exists(draft.resolveSibling(candidate)))
                    .findFirst()
                    .orElseThrow();
            try {
                DurableFiles.publish(draft, draft.resolveSibling(name));
            } finally {
                Files.deleteIfExists(draft);
            }
            entry.forget();
            log.accept("created " + options.prefix() + name);
            return new BackupResult.Saved(guest, draft.resolveSibling(name), options.prefix() + name);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private void noteTemporary(Path file, Journal.Entry entry) throws GuestException, IOException {
        cleanup.leftovers().requireUnused(file);
        entry.append(BackupCleanup.FILES, file.toString());
    }

    /** Opens the file first, so that no guest is stopped for a target that does not work. */
    private void write(Path draft, Journal.Entry entry) throws GuestException, IOException, InterruptedException {
        Files.deleteIfExists(draft);
        SpaceReserve.of(options.directory()).require(0);
        try (var target = targets.open(draft);
                var archive = new ArchiveWriter(target, options.compress());
                var reserved = reserve()) {
            fill(archive, reserved, entry);
        } catch (GuestException | IOException | InterruptedException | RuntimeException e) {
            if (!(e.getCause() instanceof BackupTarget.StalledException
                    || e instanceof BackupTarget.StalledException)) {
                Files.deleteIfExists(draft); // Otherwise the journal deletes it in the background.
            }
            throw e;
        }
    }

    private void fill(ArchiveWriter archive, ReservedGuest reserved, Journal.Entry entry)
            throws GuestException, InterruptedException {
        try {
            startIfLate(reserved);
            var config = check(host, guest);
            if (host.activity(guest).isEmpty()) {
                cleanup.forgetRestart(guest);
                reserved.adoptReplicas(config, _ -> {});
                writeStopped(reserved, archive);
            } else {
                reserved.requireNoProxmoxProcess();
                if (guest.isVm()) {
                    writeSnapshot(reserved, archive, entry);
                } else if (options.stop()) {
                    whileDown(reserved, () -> writeStopped(reserved, archive));
                } else {
                    writeStaged(reserved, archive, entry);
                }
            }
        } catch (IOException e) {
            throw failure(e); // Before the reservation ends, which clears the interrupt of a stop request.
        }
    }

    /** A VM that has just completed the shutdown for an earlier backup must not stay down during this one. */
    private void startIfLate(ReservedGuest reserved) throws InterruptedException {
        try {
            cleanup.late().startIfExited(guest, reserved, log);
        } catch (GuestException e) {
            log.accept("not started again yet; the attempts continue: " + e.getMessage());
        }
    }

    private GuestException failure(IOException cause) throws InterruptedException {
        return guest.failure("cannot write its backup to " + options.directory(), cause);
    }

    /** Waits for other operations, and for a replication run, whose snapshot outlasts its reservation. */
    private ReservedGuest reserve() throws GuestException, InterruptedException {
        for (boolean first = true; ; first = false) {
            Cancellation.check();
            if (!host.reservations().tryAcquire(guest, OPERATION, Duration.ofSeconds(1))) {
                log.accept("waiting for another operation");
                try (var _ = Cancellation.interruptible()) {
                    host.reservations().acquire(guest, OPERATION, QUEUE_TIMEOUT);
                }
            }
            var reserved = new ReservedGuest(host, guest);
            if (replication().isEmpty()) {
                return reserved;
            }
            reserved.close();
            if (first) {
                log.accept("waiting for the end of its replication run");
            }
            try (var _ = Cancellation.interruptible()) {
                while (replication().isPresent()) {
                    Thread.sleep(POLL);
                }
            }
        }
    }

    private Optional<String> replication() {
        return guest.isVm() ? streams.images().get().flatMap(images -> images.holder(guest.id())) : Optional.empty();
    }

    private void writeStopped(ReservedGuest reserved, ArchiveWriter archive)
            throws GuestException, IOException, InterruptedException {
        var stopped = new StoppedGuest(host, reserved, check(host, guest));
        BackupContent.of(host, reserved, stopped.file(), log)
                .write(new BackupSources.Stopped(stopped, streams), archive, options.bytesPerSecond(), log);
    }

    private void writeSnapshot(ReservedGuest reserved, ArchiveWriter archive, Journal.Entry entry)
            throws GuestException, IOException, InterruptedException {
        var content = new AtomicReference<BackupContent>();
        var snapshot = new AtomicReference<DiskSnapshot>();
        entry.put(Map.of(BackupCleanup.SNAPSHOT, "1"));
        Downtime capture = () -> {
            content.set(BackupContent.of(host, reserved, check(host, guest), log));
            snapshot.set(capture(Objects.requireNonNull(content.get())));
        };
        try (Closeable _ = () -> close(snapshot.get())) {
            if (options.stop()) {
                // The new process has not executed anything, so its disks are those of the stopped VM.
                whileDown(reserved, () -> {
                    reserved.startUnchanged(Map.of("freeze", "1"), log);
                    try {
                        capture.run();
                    } finally {
                        cleanup.resume(guest);
                    }
                });
            } else {
                capture.run();
            }
            var process = processId();
            release(reserved);
            var source = new BackupSources.Live(host, guest, Objects.requireNonNull(snapshot.get()));
            try {
                Objects.requireNonNull(content.get()).write(source, archive, options.bytesPerSecond(), log);
            } catch (GuestException | IOException e) {
                // The snapshot can end before the process, whose stop then still holds the reservation.
                disrupted = !Thread.currentThread().isInterrupted()
                        && (host.reservations().isHeld(guest) || !processId().equals(process));
                throw e;
            }
        }
    }

    private Optional<Long> processId() throws GuestException, InterruptedException {
        return host.activity(guest).map(GuestActivity::pid);
    }

    /** Returns whether the backup has failed while its VM was being stopped or changed, so that a repetition can succeed. */
    boolean wasDisrupted() {
        return disrupted;
    }

    private static void close(@Nullable DiskSnapshot snapshot) throws IOException {
        if (snapshot != null) {
            snapshot.close();
        }
    }

    private DiskSnapshot capture(BackupContent content) throws GuestException, InterruptedException {
        try {
            var sources = new ArrayList<DiskImages.Source>();
            for (var disk : content.volumes().entrySet()) {
                sources.add(new DiskImages.Source(disk.getKey().key(), disk.getValue(), "", scratch(disk.getValue())));
            }
            var snapshot = streams.requireImages().capture(guest.id(), DiskImages.BACKUP, sources);
            snapshot.notes().forEach(log);
            log.accept("took a snapshot of the running VM");
            return snapshot;
        } catch (IOException e) {
            throw guest.failure("cannot take a snapshot", e);
        }
    }

    private void writeStaged(ReservedGuest reserved, ArchiveWriter archive, Journal.Entry entry)
            throws GuestException, IOException, InterruptedException {
        try (var staged = new BackupSources.Staged()) {
            var content = BackupContent.of(host, reserved, check(host, guest), log);
            whileDown(reserved, () -> {
                for (var disk : content.volumes().keySet()) {
                    stage(staged, disk, reserved.activate(disk), entry);
                }
                StoppedGuest.check(host, guest, "the copy");
            });
            release(reserved);
            content.write(staged, archive, options.bytesPerSecond(), log);
        }
    }

    private void stage(BackupSources.Staged staged, GuestDisk disk, Volume volume, Journal.Entry entry)
            throws GuestException, InterruptedException {
        try {
            var file = scratch(volume).resolve(".vzdump-" + guest.id() + "-" + disk.key() + ".tmp");
            noteTemporary(file, entry);
            log.accept(disk.key() + ": copying " + volume.id() + " to " + file.getParent());
            staged.add(disk, volume, file, streams, log);
        } catch (IOException e) {
            throw guest.failure(
                    "cannot make a temporary copy of " + disk.key()
                            + " (--tmpdir chooses its place, and --mode stop needs none)",
                    e);
        }
    }

    /** Returns the directory for the temporary data of a volume: by default its own, or that of the node if it has none. */
    private Path scratch(Volume volume) throws IOException {
        if (options.tmpdir().isPresent()) {
            return options.tmpdir().get();
        }
        return Files.isRegularFile(volume.path()) || Files.isDirectory(volume.path())
                ? Objects.requireNonNull(volume.path().getParent())
                : Files.createDirectories(host.state().resolve("backup-scratch"));
    }

    /** Shuts the guest down for a step, and starts it again however the step ends. The journal repeats a start that fails. */
    private void whileDown(ReservedGuest reserved, Downtime step)
            throws GuestException, IOException, InterruptedException {
        Cancellation.check();
        try {
            cleanup.stop(guest, reserved, options.stopTimeout(), log);
            step.run();
        } catch (GuestException | IOException | InterruptedException | RuntimeException e) {
            boolean interrupted = Thread.interrupted();
            try {
                cleanup.restart(guest, reserved, log);
            } catch (GuestException restart) {
                log.accept("not started again yet; the attempts continue: " + restart.getMessage());
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
            throw e;
        }
        try {
            cleanup.restart(guest, reserved, log);
        } catch (GuestException e) {
            throw guest.error(
                    Kind.FAILED, "not started again after its backup; the attempts continue: " + e.getMessage());
        }
    }

    /** Ends the reservation, unless a stop request has cancelled it. */
    private void release(ReservedGuest reserved) throws InterruptedException {
        if (host.reservations().isCancelled(guest)) {
            throw new InterruptedException();
        }
        reserved.close();
    }
}
