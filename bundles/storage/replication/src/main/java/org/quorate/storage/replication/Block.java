package org.quorate.storage.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.quorate.spi.guest.DiskSnapshot;
import org.quorate.support.Sha256;

/** A range of a disk. It has the same form, with a checksum, on the connection and in a staging file. */
record Block(String volume, long offset, ByteBuffer data) {
    static final int BYTES = DiskSnapshot.BLOCK_BYTES;

    private static final int PAGE_BYTES = 4096;
    private static final byte[] ZEROS = new byte[BYTES];

    /** Reports data that does not match its checksum. */
    static final class CorruptException extends IOException {
        private static final long serialVersionUID = 1L;

        CorruptException() {
            super("a block does not match its checksum");
        }
    }

    /** Splits the data of a range. */
    static List<Block> split(String volume, long offset, byte[] data) {
        var blocks = new ArrayList<Block>();
        for (int start = 0; start < data.length; start += BYTES) {
            var bytes = Arrays.copyOfRange(data, start, Math.min(data.length, start + BYTES));
            blocks.add(new Block(volume, offset + start, ByteBuffer.wrap(bytes)));
        }
        return blocks;
    }

    static Block read(DataInput in) throws IOException {
        var volume = in.readUTF();
        long offset = in.readLong();
        int length = in.readInt();
        int zeros = in.readUnsignedByte();
        if (length < 0 || length > BYTES || zeros > 1) {
            throw new CorruptException();
        }
        var block = new Block(volume, offset, ByteBuffer.allocate(length));
        if (zeros == 0) {
            in.readFully(block.bytes());
        }
        if (in.readLong() != block.checksum()) {
            throw new CorruptException();
        }
        return block;
    }

    /** Returns the number of data bytes written, which is 0 for zeros. */
    int write(DataOutput out) throws IOException {
        boolean zeros = isZeros();
        out.writeUTF(volume);
        out.writeLong(offset);
        out.writeInt(bytes().length);
        out.writeBoolean(zeros);
        int length = zeros ? 0 : bytes().length;
        out.write(bytes(), 0, length);
        out.writeLong(checksum());
        return length;
    }

    byte[] bytes() {
        return data.array();
    }

    /** Returns the SHA-256 digest of the data; empty text for zeros. */
    String digest() {
        return isZeros() ? "" : Sha256.hex(bytes());
    }

    /** Returns whether data has a page of zeros, for which a storage may have no space allocated. */
    static boolean mayHaveHole(byte[] data) {
        for (int start = 0; start < data.length; start += PAGE_BYTES) {
            int end = Math.min(data.length, start + PAGE_BYTES);
            if (Arrays.equals(data, start, end, ZEROS, 0, end - start)) {
                return true;
            }
        }
        return false;
    }

    boolean isZeros() {
        return Arrays.equals(bytes(), 0, bytes().length, ZEROS, 0, bytes().length);
    }

    private long checksum() {
        var crc = new CRC32C();
        crc.update((volume + " " + offset).getBytes(UTF_8));
        crc.update(bytes());
        return crc.getValue();
    }
}
