package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.archive.ArchiveWriter;
import org.quorate.guest.archive.Transfer;
import org.quorate.guest.archive.VolumeStreams;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.storage.Volume;

/**
 * What an archive is to hold.
 *
 * @param volumes the active volume of each disk that is saved
 */
record BackupContent(GuestId guest, Blueprint blueprint, Map<GuestDisk, Volume> volumes) {
    /** Provides the data of the disks. */
    interface Source {
        /** Writes a disk as {@link VolumeStreams} does, and returns its size. */
        long save(GuestDisk disk, Volume volume, OutputStream out, Transfer transfer)
                throws IOException, InterruptedException;

        /** Fails if the data may be inconsistent. */
        void verify() throws GuestException, IOException, InterruptedException;
    }

    /** Activates the volumes of a guest, and logs what is omitted. */
    static BackupContent of(GuestHost host, ReservedGuest reserved, GuestFile file, Consumer<String> log)
            throws GuestException, InterruptedException {
        var guest = file.guest();
        StoppedGuest.reportOmissions(file, log);
        var blueprint = Blueprint.of(host, file, guest);
        var volumes = new LinkedHashMap<GuestDisk, Volume>();
        for (var disk : blueprint.disks()) {
            if (Disks.hasData(disk) && disk.flag("backup", true)) {
                volumes.put(disk, reserved.activate(disk));
            } else if (disk.key().equals("rootfs")) {
                throw guest.error(
                        Kind.CONFLICT,
                        "rootfs is not a volume that can be backed up; copy " + disk.volume() + " yourself");
            } else if (!disk.isCdrom()) {
                log.accept(disk.key() + ": omitting " + disk.volume()
                        + (disk.isHostPath() ? ", which belongs to the host" : ", which has backup=0"));
            }
        }
        return new BackupContent(guest, blueprint, volumes);
    }

    /** Writes all entries. */
    void write(Source source, ArchiveWriter archive, long bytesPerSecond, Consumer<String> log)
            throws GuestException, IOException, InterruptedException {
        for (var entry : volumes.entrySet()) {
            var disk = entry.getKey();
            var volume = entry.getValue();
            log.accept(disk.key() + ": saving " + volume.id());
            var bytes = new AtomicLong();
            archive.add(
                    VolumeStreams.entry(disk.key(), VolumeStreams.isDirectory(volume)),
                    out -> bytes.set(source.save(disk, volume, out, new Transfer(bytesPerSecond, log))));
            blueprint.set(disk.withSize(bytes.get()));
        }
        source.verify();
        archive.add(
                Backup.configEntry(guest), out -> out.write(blueprint.editor().bytes()));
        archive.add(Backup.FIREWALL, out -> out.write(blueprint.firewall()));
        archive.add(
                Backup.LAYOUT, out -> out.write(blueprint.layout().orElse("").getBytes(UTF_8)));
        archive.finish();
    }
}
