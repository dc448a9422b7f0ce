package org.quorate.simulator.node;

import java.util.Arrays;
import org.quorate.simulator.world.World;

/** The additional time that a sick disk takes for each operation. A change also applies to the operations that are under way. */
public final class DiskLatency {
    /** The latency of a disk that completes nothing. */
    public static final long FROZEN = Long.MAX_VALUE;

    /** The interval at which a delayed operation is polled. */
    static final long POLL_NANOS = 100 * World.MILLISECOND;

    private static final long IDLE = -1;

    /** By {@link Slot}: since when its operation is delayed. */
    private final long[] since = new long[Slot.COUNT];

    private long nanos;

    DiskLatency() {
        cancelAll();
    }

    /** Sets the latency; 0 for a healthy disk. */
    public void set(long newNanos) {
        nanos = newNanos;
    }

    /** Returns whether the operation of a slot, which a healthy disk would have completed by now, is still under way. */
    boolean delays(int slot, long now) {
        long begun = since[slot] == IDLE ? now : since[slot];
        since[slot] = now - begun < nanos ? begun : IDLE;
        return since[slot] != IDLE;
    }

    void cancel(int slot) {
        since[slot] = IDLE;
    }

    void cancelAll() {
        Arrays.fill(since, IDLE);
    }

    /** Returns whether an operation takes at least this long. */
    boolean exceeds(long limitNanos) {
        return nanos >= limitNanos;
    }
}
