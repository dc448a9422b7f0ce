package org.quorate.quorum.disk.sbd;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.quorate.quorum.disk.io.BlockDevice;

/**
 * Sector 0 of an SBD device. Numbers are big-endian.
 *
 * <pre>
 *  0  "SBD_SBD_"        12  sector size, 32 bits       24  loop interval, 32 bits
 *  8  version = 2       16  watchdog timeout, 32 bits  28  msgwait, 32 bits
 *  9  number of slots   20  allocate timeout, 32 bits  32  minor version = 1;  33  UUID, 128 bits
 * </pre>
 *
 * @param uuid identifies this formatting of the device; all zero in version 2.0
 * @param watchdogSeconds the time within which a node must read its mailbox or be reset
 * @param allocateSeconds how long a node waits before it verifies a slot that it has claimed
 * @param loopSeconds the interval between two reads of the mailbox
 * @param msgwaitSeconds how long a sender waits until it considers a message acted on
 */
public record SbdHeader(
        UUID uuid,
        int slots,
        int sectorBytes,
        int watchdogSeconds,
        int allocateSeconds,
        int loopSeconds,
        int msgwaitSeconds) {
    /** The number of sectors that belong to SBD: the header and 255 pairs of slot and mailbox. */
    public static final int SECTORS = 511;

    public static final int DEFAULT_WATCHDOG_SECONDS = 15;
    public static final int DEFAULT_MSGWAIT_SECONDS = 30;

    private static final int MAX_SLOTS = 255;
    private static final int MAX_SECONDS = 3600;
    private static final byte VERSION = 2;
    private static final byte[] MAGIC = "SBD_SBD_".getBytes(US_ASCII);

    /** Creates a header with a random UUID and the default timeouts. */
    public static SbdHeader create(int sectorBytes) {
        return create(sectorBytes, DEFAULT_WATCHDOG_SECONDS, DEFAULT_MSGWAIT_SECONDS);
    }

    /**
     * Creates a header with a random UUID.
     *
     * @throws IllegalArgumentException if a timeout is out of range, or msgwait is below twice the watchdog timeout
     */
    public static SbdHeader create(int sectorBytes, int watchdogSeconds, int msgwaitSeconds) {
        if (watchdogSeconds < 2 || watchdogSeconds > MAX_SECONDS / 2) {
            throw new IllegalArgumentException(
                    "the SBD watchdog timeout is %d s; use 2 to %d s".formatted(watchdogSeconds, MAX_SECONDS / 2));
        }
        if (msgwaitSeconds < 2 * watchdogSeconds || msgwaitSeconds > MAX_SECONDS) {
            throw new IllegalArgumentException("msgwait is %d s; use %d s (twice the watchdog timeout) to %d s"
                    .formatted(msgwaitSeconds, 2 * watchdogSeconds, MAX_SECONDS));
        }
        return new SbdHeader(UUID.randomUUID(), MAX_SLOTS, sectorBytes, watchdogSeconds, 2, 1, msgwaitSeconds);
    }

    /**
     * Reads the header. Returns nothing if the device has no SBD signature.
     *
     * @throws IOException if the device cannot be read, or has the signature but an unusable header
     */
    public static Optional<SbdHeader> read(BlockDevice device) throws IOException {
        var sector = ByteBuffer.wrap(device.read(0, 1));
        if (!Arrays.equals(sector.array(), 0, MAGIC.length, MAGIC, 0, MAGIC.length)) return Optional.empty();
        if (sector.get(8) != VERSION) throw invalid(device, "version " + sector.get(8) + " instead of 2");
        var header = new SbdHeader(
                sector.get(32) > 0 ? new UUID(sector.getLong(33), sector.getLong(41)) : new UUID(0, 0),
                Byte.toUnsignedInt(sector.get(9)),
                sector.getInt(12),
                sector.getInt(16),
                sector.getInt(20),
                sector.getInt(24),
                sector.getInt(28));
        if (header.sectorBytes != device.sectorBytes()) {
            throw invalid(device, "sector size " + header.sectorBytes + " instead of " + device.sectorBytes());
        }
        if (header.slots == 0) throw invalid(device, "no slots");
        for (int offset = 16; offset <= 28; offset += Integer.BYTES) {
            long seconds = Integer.toUnsignedLong(sector.getInt(offset));
            if (seconds > MAX_SECONDS) throw invalid(device, "a timeout of " + seconds + " s");
        }
        return Optional.of(header);
    }

    /**
     * Erases all slots and mailboxes and writes this header. The old header is erased first and the new one is written
     * last, so an interrupted call leaves no header. Sectors from {@link #SECTORS} on are not changed.
     */
    public void format(BlockDevice device) throws IOException {
        if (sectorBytes != device.sectorBytes()) {
            throw new IllegalArgumentException(device.name() + " does not have " + sectorBytes + "-byte sectors");
        }
        if (device.sectors() < SECTORS) {
            throw new IOException("%s has %d sectors, but SBD requires %d; use a larger device"
                    .formatted(device.name(), device.sectors(), SECTORS));
        }
        device.write(0, new byte[sectorBytes]);
        device.write(1, new byte[(SECTORS - 1) * sectorBytes]);
        device.write(0, encode());
    }

    private byte[] encode() {
        return ByteBuffer.allocate(sectorBytes)
                .put(MAGIC)
                .put(VERSION)
                .put((byte) slots)
                .putShort((short) 0)
                .putInt(sectorBytes)
                .putInt(watchdogSeconds)
                .putInt(allocateSeconds)
                .putInt(loopSeconds)
                .putInt(msgwaitSeconds)
                .put((byte) 1)
                .putLong(uuid.getMostSignificantBits())
                .putLong(uuid.getLeastSignificantBits())
                .array();
    }

    private static IOException invalid(BlockDevice device, String problem) {
        return new IOException(
                "the SBD header of %s has %s; check the path, or format the device".formatted(device.name(), problem));
    }
}
