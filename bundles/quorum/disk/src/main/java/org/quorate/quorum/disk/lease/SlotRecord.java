package org.quorate.quorum.disk.lease;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The content of a heartbeat or claim sector. Numbers are big-endian.
 *
 * <pre>
 *  0  "QSL1"        16  sequence              36  slots of the members   48  role
 *  4  node id       24  ring representative   40  votes of the members   49  fitness
 *  8  incarnation   28  ring sequence         44  lease in ms            60  CRC-32C of bytes 0 to 59
 * </pre>
 */
record SlotRecord(
        int node, Stamp stamp, Ring ring, int members, int votes, int leaseMillis, Role role, Fitness fitness) {
    static final int BYTES = 64;

    private static final int MAGIC = 0x51534c31;
    private static final int CHECKSUM_AT = BYTES - Integer.BYTES;

    byte[] encode() {
        var buffer = ByteBuffer.allocate(BYTES)
                .putInt(MAGIC)
                .putInt(node)
                .putLong(stamp.incarnation())
                .putLong(stamp.sequence())
                .putInt(ring.representative())
                .putLong(ring.sequence())
                .putInt(members)
                .putInt(votes)
                .putInt(leaseMillis)
                .put(code(role))
                .put(code(fitness));
        return buffer.putInt(CHECKSUM_AT, checksum(buffer.array())).array();
    }

    /** Returns empty for an unused or corrupt sector. */
    static Optional<SlotRecord> decode(byte[] bytes) {
        var buffer = ByteBuffer.wrap(bytes);
        int role = Byte.toUnsignedInt(bytes[48]);
        int fitness = Byte.toUnsignedInt(bytes[49]);
        if (buffer.getInt() != MAGIC
                || buffer.getInt(CHECKSUM_AT) != checksum(bytes)
                || role >= Role.values().length
                || fitness >= Fitness.values().length) {
            return Optional.empty();
        }
        return Optional.of(new SlotRecord(
                buffer.getInt(),
                new Stamp(buffer.getLong(), buffer.getLong()),
                new Ring(buffer.getInt(), buffer.getLong()),
                buffer.getInt(),
                buffer.getInt(),
                buffer.getInt(),
                Role.values()[role],
                Fitness.values()[fitness]));
    }

    @SuppressWarnings("EnumOrdinal") // both enums document that their order is stored
    private static byte code(Enum<?> value) {
        return (byte) value.ordinal();
    }

    private static int checksum(byte[] bytes) {
        var crc = new CRC32C();
        crc.update(bytes, 0, CHECKSUM_AT);
        return (int) crc.getValue();
    }
}
