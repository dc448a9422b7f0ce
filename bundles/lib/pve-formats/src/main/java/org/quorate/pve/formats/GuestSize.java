package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The configured capacity of a guest.
 *
 * @param cpus the number of CPUs; empty for a container that may use all
 * @param memoryBytes the memory
 * @param diskBytes the size of the boot disk or root file system; empty if the configuration does not state it
 */
public record GuestSize(OptionalLong cpus, long memoryBytes, OptionalLong diskBytes) {
    private static final long DEFAULT_MEMORY_MIB = 512;
    private static final long MIB = 1 << 20;
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{1,9})?)([KMGT]?)");
    private static final Pattern DISK = Pattern.compile("(ide|sata|scsi|virtio)[0-9]+");

    /** Computes the capacity from the current settings, with the defaults of Proxmox VE. */
    public static GuestSize of(GuestConfig config) {
        var settings = config.current();
        if (config.type() == GuestType.LXC) {
            return new GuestSize(
                    settings.integer("cores"),
                    settings.integer("memory").orElse(DEFAULT_MEMORY_MIB) * MIB,
                    size(settings, List.of("rootfs")));
        }
        long cores = settings.integer("cores").orElse(1)
                * settings.integer("sockets").orElse(1);
        long memory = settings.text("memory")
                .map(text -> Long.parseLong(text.replace("current=", "")))
                .orElse(DEFAULT_MEMORY_MIB);
        return new GuestSize(
                OptionalLong.of(settings.integer("vcpus").orElse(cores)),
                memory * MIB,
                size(settings, bootDisks(settings)));
    }

    private static List<String> bootDisks(GuestSettings settings) {
        var devices =
                new ArrayList<>(Values.list(settings.property("boot", "order").orElse("")));
        settings.text("bootdisk").ifPresent(devices::add);
        devices.removeIf(device -> !DISK.matcher(device).matches()
                || settings.property(device, "media").orElse("").equals("cdrom"));
        return devices;
    }

    /** Returns the size of the first disk that has one. */
    private static OptionalLong size(GuestSettings settings, List<String> disks) {
        for (var disk : disks) {
            var size = SIZE.matcher(settings.property(disk, "size").orElse(""));
            if (size.matches()) {
                int exponent = size.group(2).isEmpty() ? 0 : 1 + "KMGT".indexOf(size.group(2));
                return OptionalLong.of((long) Math.scalb(Double.parseDouble(size.group(1)), 10 * exponent));
            }
        }
        return OptionalLong.empty();
    }
}
