package org.quorate.storage.driver;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.driver.StorageTools.Program;
import org.quorate.support.DurableFiles;
import org.quorate.support.ImageFiles;
import org.quorate.support.RbdImage;

/** Examines and grows disk images, which may come from an untrusted user. Blocks on a dead mount. */
public record DiskImages(StorageTools programs) {
    static final Program QEMU_IMG = new Program("qemu-img", "qemu-utils");
    static final Duration TIMEOUT = Duration.ofSeconds(50);

    private static final Set<String> FORMATS = Set.of("raw", "qcow2", "vmdk", "vdi", "vhdx", "vpc");

    /** The exit codes of {@code qemu-img check} for no findings, and for harmless leaks. */
    private static final Set<Integer> INTACT = Set.of(0, 3);

    /** Returns the time for {@link #inspect}: five minutes, and enough to read the whole image at 10 MiB/s, up to a day. */
    public static Duration checkTimeout(Volume volume) {
        return Duration.ofMinutes(5)
                .plusSeconds(Math.clamp(
                        volume.bytes() / (10 << 20), 0, Duration.ofDays(1).toSeconds()));
    }

    /** Implements {@link org.quorate.storage.Volumes#inspect}. */
    public Volume inspect(Volume volume) throws StorageException, InterruptedException {
        if (volume.owner().isPresent() && volume.format().equals("subvol")) {
            return volume;
        }
        var stated = format(volume);
        if (volume.owner().isPresent() || !Files.isRegularFile(volume.path())) {
            requireSelfContained(volume.path(), stated);
            return volume;
        }
        String format;
        try {
            format = supported(ImageFiles.detect(volume.path()));
        } catch (IOException e) {
            throw Failures.cannot("read it", e);
        }
        if (format.equals("raw") && !stated.equals("raw")) {
            throw new StorageException("it is not a " + stated + " image; download it again, or correct its name");
        }
        requireSelfContained(volume.path(), format);
        var info = programs.json(
                        QEMU_IMG,
                        TIMEOUT,
                        List.of("info", "--output=json", "-f", format, RbdImage.argument(volume.path())))
                .asJsonObject();
        if (info.getBoolean("encrypted", false)) {
            throw new StorageException("it is encrypted; decrypt it with 'qemu-img convert'");
        }
        // QEMU reads the missing end of a truncated image as zeros.
        if (format.matches("qcow2|vmdk")
                && !INTACT.contains(programs.status(
                        QEMU_IMG,
                        checkTimeout(volume),
                        List.of("check", "-f", format, RbdImage.argument(volume.path()))))) {
            throw new StorageException(
                    "it is truncated or damaged; download it again, or examine it with 'qemu-img check'");
        }
        long bytes = info.getJsonNumber("virtual-size").longValue();
        if (bytes <= 0) {
            throw new StorageException("it is empty; choose another image");
        }
        return new Volume(volume.id(), volume.path(), format, volume.content(), bytes, volume.owner(), volume.shared());
    }

    /** Grows an image file, or only checks it if QEMU is going to do that. */
    void resize(Volume volume, long bytes, boolean inUse) throws StorageException, InterruptedException, IOException {
        if (!volume.format().matches("raw|qcow2")) {
            throw new StorageException(
                    "a " + volume.format() + " image cannot grow; move the disk to the format raw or qcow2");
        }
        requireSelfContained(volume.path(), volume.format());
        if (inUse) {
            return;
        }
        if (volume.format().equals("raw")) {
            try (var image = new RandomAccessFile(volume.path().toFile(), "rw")) {
                image.setLength(Math.max(bytes, image.length()));
            }
        } else {
            programs.run(
                    QEMU_IMG,
                    TIMEOUT,
                    List.of("resize", "-f", "qcow2", volume.path().toString(), Long.toString(bytes)));
        }
        DurableFiles.sync(volume.path());
    }

    /** Returns the format in which QEMU opens a volume. */
    static String format(Volume volume) throws StorageException {
        return volume.format().equals("iso") ? "raw" : supported(volume.format());
    }

    private static String supported(String format) throws StorageException {
        if (!FORMATS.contains(format)) {
            throw new StorageException(
                    "it is not a supported disk image (" + format + "); unpack it, or convert it to raw or qcow2");
        }
        return format;
    }

    static void requireSelfContained(Path image, String format) throws StorageException {
        try {
            if (!ImageFiles.isSelfContained(image, format)) {
                throw new StorageException("it is not a self-contained " + format
                        + " image; backing files, external data files and images of several files are refused."
                        + " If you trust it, copy it with 'qemu-img convert'");
            }
        } catch (IOException e) {
            throw Failures.cannot("read it", e);
        }
    }
}
