package org.quorate.quorum.disk.sbd;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * What a node guarantees to the senders of messages. It is stored in a part of the slot sector that {@code sbd} ignores.
 *
 * <pre>
 * 128  "QUORSBD1"    136  timeout, 32 bits    140  cluster    156  boot    172  executed    180  CRC-32C
 * 184  outage, 32 bits    188  CRC-32C
 * </pre>
 *
 * <p>Release 0.2.0 reads only the first line, and waits for twice the timeout. The stored timeout therefore includes half of the outage.
 *
 * @param cluster derived from the name of the node's cluster
 * @param boot the kernel's boot id
 * @param watchdogSeconds the timeout of the running watchdog, which is fed only after a read of the mailbox that shows
 *     no new poison pill; 0 if the node guarantees nothing
 * @param outageSeconds for how long after that read the watchdog is also fed while the node is in a ring with a majority; even
 * @param executed the id of the poison pill that was in the mailbox when the machine had booted; 0 if there was none
 */
public record ReaderRecord(UUID cluster, UUID boot, int watchdogSeconds, int outageSeconds, long executed) {
    /** Keeps {@link #resetTime} below the ten minutes for which a fence agent may wait. */
    public static final int MAX_WATCHDOG_SECONDS = 290;

    private static final int OFFSET = 128;
    private static final int CHECKED_BYTES = 52;
    private static final int OUTAGE = OFFSET + CHECKED_BYTES + 4;
    private static final long MAGIC =
            ByteBuffer.wrap("QUORSBD1".getBytes(US_ASCII)).getLong();

    /** Creates the record of a reader that tolerates no outage. */
    public ReaderRecord(UUID cluster, UUID boot, int watchdogSeconds, long executed) {
        this(cluster, boot, watchdogSeconds, 0, executed);
    }

    /** Returns the value of {@link #cluster} for a cluster name. */
    public static UUID clusterId(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(UTF_8));
    }

    /** Returns whether a poison pill stops the machine within {@link #resetTime}. */
    public boolean armed() {
        return watchdogSeconds > 0;
    }

    /**
     * Returns the maximum time from the write of a poison pill to the reset of a node that has no majority. A reader that stalls after
     * reading an empty mailbox can feed once more, just before the watchdog expires, so the timeout counts twice.
     */
    public Duration resetTime() {
        return Duration.ofSeconds(2L * watchdogSeconds);
    }

    /** Returns by how much a node with a majority can delay its reset. */
    public Duration outage() {
        return Duration.ofSeconds(outageSeconds);
    }

    /** Returns a copy with another timeout, and as much of the outage as {@link #MAX_WATCHDOG_SECONDS} leaves room for. */
    public ReaderRecord withWatchdog(int seconds, Duration outage) {
        int half = (int) Math.min(Math.ceilDiv(outage.toSeconds(), 2), MAX_WATCHDOG_SECONDS - seconds);
        return new ReaderRecord(cluster, boot, seconds, 2 * half, executed);
    }

    /** Returns whether a message is a poison pill that the machine has yet to obey. */
    public boolean mustObey(SbdMessage message) {
        return message.isPill() && (message.id() == 0 || message.id() != executed);
    }

    static Optional<ReaderRecord> decode(ByteBuffer sector) {
        var fields = sector.slice(OFFSET, CHECKED_BYTES);
        if (fields.getLong() != MAGIC
                || sector.getInt(OFFSET + CHECKED_BYTES) != checksum(sector, OFFSET + CHECKED_BYTES)) {
            return Optional.empty();
        }
        int seconds = fields.getInt();
        var cluster = new UUID(fields.getLong(), fields.getLong());
        var boot = new UUID(fields.getLong(), fields.getLong());
        int outage = sector.getInt(OUTAGE + 4) == checksum(sector, OUTAGE + 4) ? sector.getInt(OUTAGE) : 0;
        return Optional.of(new ReaderRecord(cluster, boot, seconds - outage / 2, outage, fields.getLong()));
    }

    void encode(ByteBuffer sector) {
        sector.slice(OFFSET, CHECKED_BYTES)
                .putLong(MAGIC)
                .putInt(watchdogSeconds + outageSeconds / 2)
                .putLong(cluster.getMostSignificantBits())
                .putLong(cluster.getLeastSignificantBits())
                .putLong(boot.getMostSignificantBits())
                .putLong(boot.getLeastSignificantBits())
                .putLong(executed);
        sector.putInt(OFFSET + CHECKED_BYTES, checksum(sector, OFFSET + CHECKED_BYTES));
        sector.putInt(OUTAGE, outageSeconds);
        sector.putInt(OUTAGE + 4, checksum(sector, OUTAGE + 4));
    }

    private static int checksum(ByteBuffer sector, int end) {
        var crc = new CRC32C();
        crc.update(sector.slice(OFFSET, end - OFFSET));
        return (int) crc.getValue();
    }
}
