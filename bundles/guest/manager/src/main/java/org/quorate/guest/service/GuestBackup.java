package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.archive.ArchiveWriter;
import org.quorate.guest.archive.ReserveStreams;
import org.quorate.guest.archive.Transfer;
import org.quorate.guest.archive.VolumeStreams;
import org.quorate.support.DurableFiles;
import org.quorate.tasks.Cancellation;

/** Writes one guest to an archive. */
final class GuestBackup {
    private static final String OPERATION = "vzdump";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu_MM_dd-HH_mm_ss");

    private final GuestHost host;
    private final VolumeStreams streams;
    private final BackupOptions options;
    private final GuestId guest;
    private final Consumer<String> log;

    GuestBackup(GuestHost host, VolumeStreams streams, BackupOptions options, GuestId guest, Consumer<String> log) {
        this.host = host;
        this.streams = streams;
        this.options = options;
        this.guest = guest;
        this.log = line -> log.accept(guest + ": " + line);
    }

    /** Refuses a guest that cannot be backed up now. */
    static void check(GuestHost host, GuestId guest) throws GuestException, InterruptedException {
        StoppedGuest.check(host, guest, OPERATION);
    }

    BackupResult.Saved run() throws GuestException, InterruptedException {
        try (var stopped = StoppedGuest.reserve(host, guest, OPERATION, log)) {
            return save(stopped);
        }
    }

    private BackupResult.Saved save(StoppedGuest stopped) throws GuestException, InterruptedException {
        var directory = options.directory();
        var stem = "vzdump-" + guest.type().id() + "-" + guest.id() + "-";
        // The name is fixed, so the next backup replaces what a crash has left.
        var draft = directory.resolve(stem + host.files().node() + ".tmp");
        try {
            try {
                Files.deleteIfExists(draft);
                var mode = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(DurableFiles.PRIVATE));
                try (var file = Files.newByteChannel(
                                draft, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode);
                        var archive = new ArchiveWriter(
                                ReserveStreams.into(directory, Channels.newOutputStream(file)), options.compress())) {
                    write(stopped, archive);
                }
                Cancellation.check();
                var name = Stream.iterate(LocalDateTime.now(ZoneId.systemDefault()), time -> time.plusSeconds(1))
                        .map(time -> stem + TIME.format(time) + ".qva")
                        .filter(candidate -> !Files.exists(directory.resolve(candidate)))
                        .findFirst()
                        .orElseThrow();
                DurableFiles.publish(draft, directory.resolve(name));
                log.accept("created " + options.prefix() + name);
                return new BackupResult.Saved(guest, directory.resolve(name), options.prefix() + name);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException e) {
            throw guest.failure("cannot write its backup to " + directory, e);
        }
    }

    private void write(StoppedGuest stopped, ArchiveWriter archive)
            throws GuestException, IOException, InterruptedException {
        stopped.reportOmissions(log);
        var blueprint = Blueprint.of(host, stopped.file(), guest);
        for (var disk : blueprint.disks()) {
            if (Disks.hasData(disk) && disk.flag("backup", true)) {
                var volume = stopped.reserved().activate(disk);
                log.accept(disk.key() + ": saving " + volume.id());
                archive.add(
                        VolumeStreams.entry(disk.key(), VolumeStreams.isDirectory(volume)),
                        out -> streams.save(volume, out, new Transfer(options.bytesPerSecond(), log)));
                blueprint.set(disk.withSize(volume.bytes()));
            } else if (disk.key().equals("rootfs")) {
                throw guest.error(
                        Kind.CONFLICT,
                        "rootfs is not a volume that can be backed up; copy " + disk.volume() + " yourself");
            } else if (!disk.isCdrom()) {
                log.accept(disk.key() + ": omitting " + disk.volume()
                        + (disk.isHostPath() ? ", which belongs to the host" : ", which has backup=0"));
            }
        }
        stopped.verify();
        archive.add(
                Backup.configEntry(guest), out -> out.write(blueprint.editor().bytes()));
        archive.add(Backup.FIREWALL, out -> out.write(blueprint.firewall()));
        archive.add(
                Backup.LAYOUT, out -> out.write(blueprint.layout().orElse("").getBytes(UTF_8)));
        archive.finish();
    }
}
