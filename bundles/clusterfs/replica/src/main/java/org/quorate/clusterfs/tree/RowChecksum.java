package org.quorate.clusterfs.tree;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * The checksum by which a store is known to have the rows that were written: the sum, modulo 2<sup>64</sup>, of a hash of each row. A
 * change moves it by the rows that it touches, so it is committed with every change. It finds damage, and is no defence against
 * somebody who may write the file. Stores have it on disk: the function cannot be changed.
 */
final class RowChecksum {
    /** The multipliers of SplitMix64's finaliser (Steele, Lea and Flood, 2014; Stafford's variant 13). */
    private static final long FIRST_MULTIPLIER = 0xBF58476D1CE4E5B9L;

    private static final long SECOND_MULTIPLIER = 0x94D049BB133111EBL;

    private RowChecksum() {}

    /** The term of one row. Each step is a bijection: a difference in one number, or in one bit of name or content, always shows. */
    static long of(Entry row) {
        var crc = new CRC32C();
        crc.update(Names.encode(row.name()));
        crc.update(row.content());
        long hash = mix(0, row.inode());
        hash = mix(hash, row.kind().code());
        hash = mix(hash, row.parent());
        hash = mix(hash, row.version());
        hash = mix(hash, row.writer());
        hash = mix(hash, row.mtimeSeconds());
        hash = mix(hash, row.size());
        return mix(hash, crc.getValue());
    }

    /** As it is stored: 8 bytes, little endian. */
    static byte[] bytes(long sum) {
        return ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(sum)
                .array();
    }

    private static long mix(long hash, long value) {
        long mixed = hash + value;
        mixed = (mixed ^ mixed >>> 30) * FIRST_MULTIPLIER;
        mixed = (mixed ^ mixed >>> 27) * SECOND_MULTIPLIER;
        return mixed ^ mixed >>> 31;
    }
}
