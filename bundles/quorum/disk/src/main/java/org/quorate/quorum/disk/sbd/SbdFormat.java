package org.quorate.quorum.disk.sbd;

import java.io.IOException;
import java.util.Arrays;
import org.quorate.quorum.disk.io.BlockDevice;

/** Checks that formatting a device for SBD destroys nothing. */
public final class SbdFormat {
    /** RAID and DRBD have their signatures this close to the end. Most other signatures are in SBD's own sectors. */
    private static final int TAIL_BYTES = 128 << 10;

    private SbdFormat() {}

    /** Fails if the device has an SBD header or other data. The voting area of a quorum disk is not inspected. */
    public static void checkUnused(BlockDevice device) throws IOException {
        if (SbdHeader.read(device).isPresent()) {
            throw new IOException(
                    device.name() + " is already an SBD device; use it as it is, or add --force to erase its slots");
        }
        long head = Math.min(SbdHeader.SECTORS, device.sectors());
        long tail = Math.max(head, device.sectors() - TAIL_BYTES / device.sectorBytes());
        if (!isZero(device, 0, head) || !isZero(device, tail, device.sectors())) {
            throw new IOException(device.name() + " holds data; check the path, or add --force to overwrite it");
        }
    }

    private static boolean isZero(BlockDevice device, long from, long to) throws IOException {
        if (from >= to) return true;
        var data = device.read(from, (int) (to - from));
        return Arrays.equals(data, new byte[data.length]);
    }
}
