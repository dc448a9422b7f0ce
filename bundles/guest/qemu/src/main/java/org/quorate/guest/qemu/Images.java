package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.quorate.guest.qemu.config.Firmware;
import org.quorate.guest.qemu.config.Host.Backing;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.storage.Volume;

/** Inspects and fills the volumes of a VM. */
final class Images {
    private static final int HEADER_BYTES = 16 * 1024;
    private static final int FILE_TYPE = 0xf000;
    private static final int BLOCK_DEVICE = 0x6000;

    private Images() {}

    /** Returns what stores a volume, and refuses an image whose header would make QEMU need another file. */
    static Backing inspect(String key, Volume volume) throws IOException {
        if (!Files.exists(volume.path())) {
            throw new IOException(key + ": " + volume.path() + " does not exist; restore it, or remove the drive");
        }
        if (!VmConfig.format(volume).equals("raw") && !isSelfContained(volume)) {
            throw new IOException(key + ": " + volume.id() + " is not a self-contained " + volume.format()
                    + " image; backing files, as in linked clones, and external data files are not supported."
                    + " Copy it with 'qemu-img convert'");
        }
        if (((int) Files.getAttribute(volume.path(), "unix:mode") & FILE_TYPE) == BLOCK_DEVICE) {
            return Backing.DEVICE;
        }
        return Files.getFileStore(volume.path()).type().matches("tmpfs|ramfs") ? Backing.MEMORY_FILE : Backing.FILE;
    }

    private static boolean isSelfContained(Volume volume) throws IOException {
        byte[] bytes;
        try (var input = Files.newInputStream(volume.path())) {
            bytes = Arrays.copyOf(input.readNBytes(HEADER_BYTES), HEADER_BYTES);
        }
        var header = ByteBuffer.wrap(bytes);
        var text = new String(bytes, ISO_8859_1);
        if (volume.format().equals("vmdk")) {
            // Without the magic number or a capacity, the file is a list of other files.
            return text.startsWith("KDMV") && header.getLong(12) != 0 && !text.contains("parentFileNameHint");
        }
        boolean backingFile = header.getLong(8) != 0;
        boolean dataFile = header.getInt(4) >= 3 && (header.getLong(72) & 4) != 0;
        return text.startsWith("QFI\u00fb") && !backingFile && !dataFile;
    }

    /** Writes the initial UEFI variables into a new volume, and returns the file that they come from. */
    static Path writeVariables(Firmware firmware, Volume volume) throws IOException, InterruptedException {
        var template = FirmwareFiles.INSTALLED.find(firmware.template());
        requireSpace(firmware, volume);
        inspect(Firmware.KEY, volume);
        Program.QEMU_IMG.run(
                List.of(
                        "convert",
                        "-n",
                        "-t",
                        "writeback",
                        "-f",
                        "raw",
                        "-O",
                        VmConfig.format(volume),
                        template.toString(),
                        volume.path().toAbsolutePath().toString()),
                Duration.ofSeconds(60));
        return template;
    }

    static void requireSpace(Firmware firmware, Volume volume) throws IOException {
        if (volume.bytes() < firmware.variableBytes()) {
            throw new IOException(Firmware.KEY + ": " + volume.id() + " is smaller than the "
                    + firmware.variableBytes() / 1024 + " KiB that its efitype needs; create a new EFI disk");
        }
    }
}
