package org.quorate.guest.qemu.config;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What the command line needs to know of the machine that runs the VM.
 *
 * @param directory receives the sockets of the consoles
 * @param machine a versioned machine type that replaces that of the configuration
 * @param firmware the file with OVMF's code; present if the VM boots with UEFI
 * @param vhost whether the kernel can process the queues of virtio NICs
 * @param backings by the key of each volume
 * @param taps by the key of each NIC
 */
public record Host(
        Path directory,
        Optional<String> machine,
        Layout layout,
        Optional<Path> firmware,
        boolean kvm,
        boolean vhost,
        Map<String, Backing> backings,
        Map<String, Tap> taps) {
    /** The name of the guest agent's socket. A serial port's socket has the name of its key. */
    public static final String AGENT = "agent";

    /** The name of the display's socket. */
    public static final String DISPLAY = "vnc";

    /** The name of the file with the UEFI variables of a VM that has no EFI disk. */
    public static final String VARIABLES = "efivars";

    /** What stores a volume. */
    public enum Backing {
        /** A regular file. */
        FILE,
        /** A file in memory, which cannot bypass the page cache. */
        MEMORY_FILE,
        /** A block device. */
        DEVICE
    }

    /** The interface that QEMU creates for a NIC, and the MTU of its bridge. */
    public record Tap(String name, int mtu) {}
}
