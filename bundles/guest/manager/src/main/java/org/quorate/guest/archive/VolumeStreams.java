package org.quorate.guest.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.quorate.spi.guest.DiskImage;
import org.quorate.spi.guest.DiskImages;
import org.quorate.storage.Volume;
import org.quorate.support.Programs;
import org.quorate.support.SpaceReserve;
import org.quorate.tasks.Cancellation;

/**
 * Converts active volumes to streams and back: a disk as {@link Extents}, and a directory with GNU tar.
 *
 * @param images returns empty while its bundle is stopped
 */
public record VolumeStreams(Supplier<Optional<DiskImages>> images) {
    private static final Duration SYNC_TIMEOUT = Duration.ofHours(1);

    @FunctionalInterface
    private interface Pipe {
        void run(Process tar) throws IOException, InterruptedException;
    }

    /** Returns the name of the entry for a disk. */
    public static String entry(String key, boolean directory) {
        return key + (directory ? ".tar" : ".extents");
    }

    /** Returns whether a volume is a directory tree. */
    public static boolean isDirectory(Volume volume) {
        return volume.format().equals("subvol");
    }

    /** Writes the content of a volume. */
    public void save(Volume volume, OutputStream out, Transfer transfer) throws IOException, InterruptedException {
        try (var _ = Cancellation.interruptible()) {
            write(volume, out, transfer);
        }
    }

    /** Writes the content of a disk that is already open. */
    public static void save(DiskImage disk, OutputStream out, Transfer transfer)
            throws IOException, InterruptedException {
        try (var _ = Cancellation.interruptible()) {
            Extents.encode(disk, out, transfer);
        }
    }

    /** Returns the service that accesses the disks of VMs. */
    public DiskImages requireImages() throws IOException {
        return images.get().orElseThrow(() -> new IOException("start the bundle org.quorate.guest.qemu"));
    }

    private void write(Volume volume, OutputStream out, Transfer transfer) throws IOException, InterruptedException {
        if (isDirectory(volume)) {
            var warnings = tar(
                    volume,
                    tar -> transfer.copy(tar.getInputStream(), out),
                    "--create",
                    "--sparse",
                    "--one-file-system",
                    ".");
            if (!warnings.isEmpty()) {
                transfer.log(warnings);
            }
            return;
        }
        try (var disk = open(volume, false)) {
            Extents.encode(disk, out, transfer);
        }
    }

    /** Fills a new volume durably. Fails before a file system loses its {@link SpaceReserve}. */
    public void load(InputStream in, Volume volume, Transfer transfer) throws IOException, InterruptedException {
        try (var _ = Cancellation.interruptible()) {
            fill(Files.exists(volume.path()) ? ReserveStreams.into(volume.path(), in) : in, volume, transfer);
        }
    }

    private void fill(InputStream in, Volume volume, Transfer transfer) throws IOException, InterruptedException {
        if (!isDirectory(volume)) {
            try (var disk = open(volume, true)) {
                Extents.decode(in, disk, transfer);
            }
            return;
        }
        Pipe feed = tar -> {
            try (var out = tar.getOutputStream()) {
                transfer.copy(in, out);
            }
        };
        var warnings = tar(
                volume,
                feed,
                "--extract",
                "--ignore-zeros",
                "--same-owner",
                "--same-permissions",
                "--warning=no-timestamp");
        if (!warnings.isEmpty()) { // tar only warns about an extended attribute or an ACL that it cannot set.
            throw new IOException(volume.id() + " cannot hold everything in the archive (" + warnings
                    + "); restore to another storage, whose file system has extended attributes and ACLs");
        }
        var sync = Programs.command("sync", "--file-system", ".")
                .directory(volume.path())
                .run(SYNC_TIMEOUT);
        if (sync.status() != 0) {
            throw new IOException(sync.errors().strip());
        }
    }

    private DiskImage open(Volume volume, boolean writable) throws IOException, InterruptedException {
        if (volume.format().equals("raw") && Files.exists(volume.path())) {
            return new RawImage(volume.path(), volume.bytes(), writable);
        }
        return images.get()
                .orElseThrow(() ->
                        new IOException("cannot open " + volume.id() + "; start the bundle org.quorate.guest.qemu"))
                .open(volume, writable);
    }

    /** Returns the beginning of tar's warnings. */
    private static String tar(Volume volume, Pipe pipe, String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(
                List.of("tar", "--file=-", "--numeric-owner", "--acls", "--xattrs", "--xattrs-include=*"));
        command.addAll(List.of(arguments));
        var errors = Files.createTempFile("quorate-tar", ".log");
        try {
            var tar = Programs.command(command)
                    .directory(volume.path())
                    .input(ProcessBuilder.Redirect.PIPE)
                    .errors(ProcessBuilder.Redirect.to(errors.toFile()))
                    .asWorkload()
                    .start();
            try {
                pipe.run(tar);
                int status = tar.waitFor();
                try (var text = Files.newInputStream(errors)) {
                    var messages =
                            new String(text.readNBytes(1000), UTF_8).strip().replace("\n", "; ");
                    if (status != 0) {
                        throw new IOException(messages);
                    }
                    return messages;
                }
            } finally {
                // The caller may delete the directory next.
                Programs.kill(tar);
                tar.onExit().completeOnTimeout(tar, 10, TimeUnit.SECONDS).join();
            }
        } finally {
            Files.delete(errors);
        }
    }
}
