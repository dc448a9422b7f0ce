package org.quorate.guest.service;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.guest.archive.ReserveStreams;
import org.quorate.guest.archive.Transfer;
import org.quorate.guest.archive.VolumeStreams;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.spi.guest.DiskSnapshot;
import org.quorate.storage.Volume;
import org.quorate.support.DurableFiles;
import org.quorate.tasks.Cancellation;

/** The three places from which a backup reads disks. */
final class BackupSources {
    private BackupSources() {}

    /** The volumes of a guest that stays stopped. */
    record Stopped(StoppedGuest guest, VolumeStreams streams) implements BackupContent.Source {
        @Override
        public long save(GuestDisk disk, Volume volume, OutputStream out, Transfer transfer)
                throws IOException, InterruptedException {
            streams.save(volume, out, transfer);
            return volume.bytes();
        }

        @Override
        public void verify() throws GuestException, InterruptedException {
            guest.verify();
        }
    }

    /** The snapshot of a running VM. */
    record Live(GuestHost host, GuestId guest, DiskSnapshot snapshot) implements BackupContent.Source {
        @Override
        public long save(GuestDisk disk, Volume volume, OutputStream out, Transfer transfer)
                throws IOException, InterruptedException {
            var image = snapshot.image(disk.key());
            VolumeStreams.save(image, out, transfer);
            return image.size();
        }

        @Override
        public void verify() throws GuestException, IOException, InterruptedException {
            snapshot.verify();
            snapshot.close(); // The guest need not wait for the target's fsync.
            host.files().committed(guest); // After a recovery, another node may have written to shared disks.
        }
    }

    /** Local copies of a container's volumes. Their files have no names, so the space is freed even if the process is killed. */
    static final class Staged implements BackupContent.Source, Closeable {
        private final Map<String, FileChannel> copies = new HashMap<>();

        /** Copies a volume as fast as possible. */
        void add(GuestDisk disk, Volume volume, Path file, VolumeStreams streams, Consumer<String> log)
                throws IOException, InterruptedException {
            Files.deleteIfExists(file);
            var copy = FileChannel.open(
                    file,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(DurableFiles.PRIVATE)));
            copies.put(disk.key(), copy);
            Files.delete(file);
            var out = new BufferedOutputStream(
                    ReserveStreams.into(Objects.requireNonNull(file.getParent()), Channels.newOutputStream(copy)),
                    1 << 20);
            streams.save(volume, out, new Transfer(0, log));
            out.flush();
        }

        @Override
        public long save(GuestDisk disk, Volume volume, OutputStream out, Transfer transfer)
                throws IOException, InterruptedException {
            try (var copy = Objects.requireNonNull(copies.get(disk.key()));
                    var _ = Cancellation.interruptible()) {
                transfer.copy(Channels.newInputStream(copy.position(0)), out);
            }
            return volume.bytes();
        }

        /** The copies cannot change. */
        @Override
        public void verify() {}

        @Override
        public void close() throws IOException {
            for (var copy : copies.values()) {
                copy.close();
            }
        }
    }
}
