package org.quorate.quorum.disk.lease;

import java.util.Arrays;
import java.util.Optional;

/** What this node last read in one sector, and for how long that content is known to have been there. */
final class Sighting {
    private static final byte[] UNUSED = new byte[SlotRecord.BYTES];

    private byte[] content = UNUSED;
    private Optional<SlotRecord> decoded = Optional.empty();
    private boolean used;
    private boolean advanced;
    private long firstSeen;
    private long unchangedNanos;

    /**
     * Records a read. The content was written before the first read that returned it finished, and was still there
     * after the last one started; only the time in between counts.
     */
    void update(byte[] area, int offset, long started, long finished) {
        advanced = false;
        if (Arrays.equals(content, 0, SlotRecord.BYTES, area, offset, offset + SlotRecord.BYTES)) {
            unchangedNanos = Math.max(0, started - firstSeen);
            return;
        }
        var before = decoded;
        content = Arrays.copyOfRange(area, offset, offset + SlotRecord.BYTES);
        decoded = SlotRecord.decode(content);
        advanced = before.isPresent()
                && decoded.isPresent()
                && decoded.get().stamp().isAtLeast(before.get().stamp());
        used = true;
        firstSeen = finished;
        unchangedNanos = 0;
    }

    Optional<SlotRecord> record() {
        return decoded;
    }

    /** Returns whether the last read found a later write of the same process. */
    boolean hasAdvanced() {
        return advanced;
    }

    long unchangedMillis() {
        return unchangedNanos / 1_000_000;
    }

    /** Returns whether the sector may have been written within this time. */
    boolean isYoungerThan(long millis) {
        return used && unchangedMillis() <= millis;
    }
}
