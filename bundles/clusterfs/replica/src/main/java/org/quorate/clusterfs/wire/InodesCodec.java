package org.quorate.clusterfs.wire;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Tree;

/**
 * The inodes of a tree, ascending. Most take one byte.
 * <pre>
 * | inodes u32 | for each but the root's, which is 0: by how much it is above the one before, as unsigned LEB128 |
 * </pre>
 */
final class InodesCodec {
    /** More than any tree has, also if all members have made its last entry at once. */
    private static final int MAX_INODES = 2 * Tree.MAX_ENTRIES;

    private static final int DIGIT_BITS = 7;
    private static final int MORE = 1 << DIGIT_BITS;

    private InodesCodec() {}

    static ByteBuffer encode(long[] inodes) {
        var out = new ByteArrayOutputStream(Integer.BYTES + inodes.length);
        var count = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        out.writeBytes(count.putInt(inodes.length).array());
        for (int i = 1; i < inodes.length; i++) {
            long step = inodes[i] - inodes[i - 1];
            for (; step >= MORE; step >>>= DIGIT_BITS) {
                out.write((int) step | MORE);
            }
            out.write((int) step);
        }
        return ByteBuffer.wrap(out.toByteArray());
    }

    static long[] decode(ByteBuffer in) throws MalformedException {
        int count = in.remaining() < Integer.BYTES ? 0 : in.getInt();
        if (count < 1 || count - 1 > in.remaining() || count > MAX_INODES) {
            throw new MalformedException("list of " + count + " inodes in " + in.remaining() + " bytes");
        }
        var inodes = new long[count];
        for (int i = 1; i < count; i++) {
            inodes[i] = inodes[i - 1] + step(in);
            if (inodes[i] <= inodes[i - 1]) {
                throw new MalformedException("list of inodes is not ascending at entry " + i);
            }
        }
        return inodes;
    }

    private static long step(ByteBuffer in) throws MalformedException {
        long step = 0;
        for (int shift = 0; shift < Long.SIZE - 1 && in.hasRemaining(); shift += DIGIT_BITS) {
            int digit = Byte.toUnsignedInt(in.get());
            step |= (long) (digit % MORE) << shift;
            if (digit < MORE) {
                return step;
            }
        }
        throw new MalformedException("list of inodes has a number without end");
    }
}
