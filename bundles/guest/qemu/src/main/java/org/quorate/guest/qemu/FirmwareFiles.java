package org.quorate.guest.qemu;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Finds the files of OVMF in the first directory that has them. */
record FirmwareFiles(List<Path> directories) {
    /** The directories of Debian's and of Proxmox VE's package. */
    static final FirmwareFiles INSTALLED = new FirmwareFiles(
            List.of(Path.of("/usr/share/OVMF"), Path.of("/usr/share/AAVMF"), Path.of("/usr/share/pve-edk2-firmware")));

    Path find(String name) throws IOException {
        return find(name, OptionalLong.empty());
    }

    /**
     * Finds a file.
     *
     * @param bytes the size on a migration's source. The migration replaces the content of the flash, so any build of that size fits.
     */
    Path find(String name, OptionalLong bytes) throws IOException {
        var files = directories.stream()
                .map(directory -> directory.resolve(name))
                .filter(Files::isReadable)
                .toList();
        if (files.isEmpty()) {
            throw new IOException(
                    "the UEFI firmware " + name + " is not in "
                            + directories.stream().map(Path::toString).collect(Collectors.joining(" or "))
                            + (name.startsWith("AAVMF")
                                    ? "; install the package qemu-efi-aarch64"
                                    : name.contains("_4M")
                                            ? "; install the package ovmf"
                                            : "; install a package with 2 MiB firmware, or create a new EFI disk with efitype=4m"));
        }
        for (var file : files) {
            if (bytes.isEmpty() || Files.size(file) == bytes.getAsLong()) {
                return file;
            }
        }
        throw new IOException("the VM runs UEFI firmware of " + bytes.getAsLong() + " bytes, but " + files.getFirst()
                + " has another size; install the source's firmware package, or migrate the VM offline");
    }
}
