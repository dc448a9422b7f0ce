package org.quorate.guest.qemu;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.guest.qemu.config.Firmware;
import org.quorate.guest.qemu.config.Host.Backing;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.storage.Volume;
import org.quorate.support.ImageFiles;
import org.quorate.support.RbdImage;

/** Inspects and fills the volumes of a VM. */
final class Images {
    private static final int FILE_TYPE = 0xf000;
    private static final int BLOCK_DEVICE = 0x6000;

    private Images() {}

    /** Returns what stores a volume, and refuses an image whose header would make QEMU need another file. */
    static Backing inspect(String key, Volume volume) throws IOException {
        if (RbdImage.of(volume.path()).isPresent()) {
            return Backing.DEVICE;
        }
        if (!Files.exists(volume.path())) {
            throw new IOException(key + ": " + volume.path() + " does not exist; restore it, or remove the drive");
        }
        if (!ImageFiles.isSelfContained(volume.path(), VmConfig.format(volume))) {
            throw new IOException(key + ": " + volume.id() + " is not a self-contained " + volume.format()
                    + " image; backing files, as in linked clones, and external data files are not supported."
                    + " Copy it with 'qemu-img convert'");
        }
        if (((int) Files.getAttribute(volume.path(), "unix:mode") & FILE_TYPE) == BLOCK_DEVICE) {
            return Backing.DEVICE;
        }
        return Files.getFileStore(volume.path()).type().matches("tmpfs|ramfs") ? Backing.MEMORY_FILE : Backing.FILE;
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
                        RbdImage.argument(volume.path())),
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
