package org.quorate.quorum.disk.vote;

import java.io.IOException;
import java.util.Arrays;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.lease.LeaseProtocol;
import org.quorate.quorum.disk.sbd.SbdHeader;
import org.quorate.spi.command.Table;

/** Formats the voting area of a device, and preserves SBD's area. */
final class DiskFormat {
    /** File systems, partition tables, LVM, RAID and DRBD have their signatures this close to either end. */
    private static final int INSPECTED_BYTES = 4 << 20;

    private DiskFormat() {}

    /** Writes the header last, so that an interrupted call leaves none. */
    static void format(BlockDevice device, DiskHeader header, boolean force) throws IOException {
        if (device.sectors() < DiskHeader.END) {
            throw new IOException("%s has %d sectors, but a quorum disk needs %d; use a device of at least 4 MiB"
                    .formatted(device.name(), device.sectors(), DiskHeader.END));
        }
        boolean sbd = SbdHeader.read(device).isPresent();
        if (!force) {
            checkUnused(device, sbd);
        } else if (!sbd) {
            device.write(0, new byte[DiskHeader.SECTOR * device.sectorBytes()]); // old signatures
        }
        device.write(DiskHeader.SECTOR, new byte[(1 + LeaseProtocol.SECTORS) * device.sectorBytes()]);
        header.write(device);
    }

    private static void checkUnused(BlockDevice device, boolean sbd) throws IOException {
        var old = DiskHeader.read(device);
        if (old.isPresent() && !old.get().equals(DiskHeader.RELEASED)) {
            throw new IOException(device.name() + " is a quorum disk of the cluster "
                    + Table.printable(old.get().cluster()) + "; if that cluster no longer uses it, add --force");
        }
        long inspected = Math.min(device.sectors(), INSPECTED_BYTES / device.sectorBytes());
        if (!isZero(device, sbd ? SbdHeader.SECTORS : 0, DiskHeader.SECTOR)
                || !isZero(device, old.isPresent() ? DiskHeader.END : DiskHeader.SECTOR, inspected)
                || !isZero(device, Math.max(inspected, device.sectors() - inspected), device.sectors())) {
            throw new IOException(device.name() + " holds data; check the path, or add --force to overwrite it");
        }
    }

    private static boolean isZero(BlockDevice device, long from, long to) throws IOException {
        if (from >= to) {
            return true;
        }
        var data = device.read(from, (int) (to - from));
        return Arrays.equals(data, new byte[data.length]);
    }
}
