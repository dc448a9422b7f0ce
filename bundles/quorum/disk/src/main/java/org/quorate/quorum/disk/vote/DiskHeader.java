package org.quorate.quorum.disk.vote;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.lease.LeaseProtocol;

/**
 * The first sector of the voting area, which follows SBD's sectors. The slots follow the header.
 *
 * <pre>
 * 0  "QUORDSK1"    8  id    24  label    88  cluster name    508  CRC-32C of bytes 0 to 507
 * </pre>
 */
record DiskHeader(UUID id, String label, String cluster) {
    static final int SECTOR = 512;
    static final int FIRST_SLOT = SECTOR + 1;
    static final int END = FIRST_SLOT + LeaseProtocol.SECTORS;

    /** Marks a disk that no cluster uses any more. */
    static final DiskHeader RELEASED = new DiskHeader(new UUID(0, 0), "", "");

    private static final byte[] MAGIC = "QUORDSK1".getBytes(US_ASCII);
    private static final int LABEL_AT = 24;
    private static final int CLUSTER_AT = 88;
    private static final int CHECKSUM_AT = 508;

    static Optional<DiskHeader> read(BlockDevice device) throws IOException {
        return device.sectors() < END ? Optional.empty() : decode(device.read(SECTOR, 1));
    }

    static Optional<DiskHeader> decode(byte[] sector) {
        var buffer = ByteBuffer.wrap(sector);
        if (!Arrays.equals(sector, 0, MAGIC.length, MAGIC, 0, MAGIC.length)
                || buffer.getInt(CHECKSUM_AT) != checksum(sector)) {
            return Optional.empty();
        }
        return Optional.of(new DiskHeader(
                new UUID(buffer.getLong(8), buffer.getLong(16)),
                text(sector, LABEL_AT, CLUSTER_AT),
                text(sector, CLUSTER_AT, CHECKSUM_AT)));
    }

    void write(BlockDevice device) throws IOException {
        var name = cluster.getBytes(UTF_8);
        if (name.length > CHECKSUM_AT - CLUSTER_AT) {
            throw new IOException("the cluster name is too long for a quorum disk; shorten totem.cluster_name");
        }
        var buffer = ByteBuffer.allocate(device.sectorBytes())
                .put(MAGIC)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .put(LABEL_AT, label.getBytes(US_ASCII))
                .put(CLUSTER_AT, name);
        device.write(
                SECTOR, buffer.putInt(CHECKSUM_AT, checksum(buffer.array())).array());
    }

    private static String text(byte[] sector, int from, int to) {
        int end = from;
        while (end < to && sector[end] != 0) {
            end++;
        }
        return new String(sector, from, end - from, UTF_8);
    }

    private static int checksum(byte[] sector) {
        var crc = new CRC32C();
        crc.update(sector, 0, CHECKSUM_AT);
        return (int) crc.getValue();
    }
}
