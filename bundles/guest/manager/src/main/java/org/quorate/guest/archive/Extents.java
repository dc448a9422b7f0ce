package org.quorate.guest.archive;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import org.quorate.spi.guest.DiskImage;

/** Encodes a disk without its zeros, as records of a 64-bit offset, a 32-bit length and the data. A record of length 0 ends the disk. */
public final class Extents {
    private static final int MAX_BYTES = 4 << 20;
    private static final byte[] ZEROS = new byte[64 << 10];

    private Extents() {}

    /** Encodes a whole disk, without reading the holes that it reports. */
    public static void encode(DiskImage disk, OutputStream stream, Transfer transfer)
            throws IOException, InterruptedException {
        var out = new DataOutputStream(stream);
        for (long offset = nextBlock(disk, 0); offset < disk.size(); offset = nextBlock(disk, offset + MAX_BYTES)) {
            var data = disk.read(offset, (int) Math.min(MAX_BYTES, disk.size() - offset));
            for (int start = skip(data, 0, true); start < data.length; ) {
                int end = skip(data, start, false);
                out.writeLong(offset + start);
                out.writeInt(end - start);
                out.write(data, start, end - start);
                transfer.count(end - start);
                start = skip(data, end, true);
            }
            transfer.reach(offset + data.length, disk.size());
        }
        out.writeLong(disk.size());
        out.writeInt(0);
    }

    /** Returns the start of the first block that may hold data, or the size of the disk. */
    private static long nextBlock(DiskImage disk, long offset) throws IOException {
        long data = offset < disk.size() ? disk.nextData(offset) : offset;
        return data < disk.size() ? data - data % ZEROS.length : disk.size();
    }

    /** Returns the end of a run of blocks that are all zero, or all not zero. */
    private static int skip(byte[] data, int start, boolean zero) {
        int position = start;
        while (position < data.length) {
            int length = Math.min(ZEROS.length, data.length - position);
            if (Arrays.equals(data, position, position + length, ZEROS, 0, length) != zero) {
                break;
            }
            position += length;
        }
        return position;
    }

    /** Writes the records durably to a disk that reads as zeros. */
    public static void decode(InputStream stream, DiskImage disk, Transfer transfer)
            throws IOException, InterruptedException {
        var in = new DataInputStream(stream);
        long end = 0;
        while (true) {
            long offset = in.readLong();
            int length = in.readInt();
            if (offset < end || length < 0 || length > MAX_BYTES || offset > disk.size() - length) {
                throw ArchiveReader.damaged("the extent after byte " + end, "is invalid");
            }
            if (length == 0) {
                disk.flush();
                return;
            }
            var data = new byte[length];
            in.readFully(data);
            disk.write(offset, data);
            end = offset + length;
            transfer.count(length);
            transfer.reach(end, disk.size());
        }
    }
}
