package org.quorate.simulator.world;

/** The network interface of one node, and its limits. */
public final class Port {
    /** The result for a frame that is dropped. */
    static final long DROPPED = -1;

    /** The headers of Ethernet, IP and UDP. */
    private static final int OVERHEAD_BYTES = 42;

    private static final long MAX_QUEUE_NANOS = World.SECOND;

    private int maxBytes = Integer.MAX_VALUE;
    private long bitsPerSecond;
    private long sendsUntil;
    private long receivesUntil;

    Port() {}

    /** Drops larger incoming packets. */
    public void limitSize(int bytes) {
        maxBytes = bytes;
    }

    /** Limits each direction. Frames wait in a queue, and are dropped if that holds more than one second of traffic. */
    public void limitRate(long newBitsPerSecond) {
        bitsPerSecond = newBitsPerSecond;
    }

    /** Removes both limits. */
    public void repair() {
        maxBytes = Integer.MAX_VALUE;
        bitsPerSecond = 0;
    }

    boolean isLimited() {
        return bitsPerSecond > 0 || maxBytes < Integer.MAX_VALUE;
    }

    /** Returns when a frame has left, or {@link #DROPPED}. */
    long send(long at, int bytes) {
        if (bitsPerSecond == 0) {
            return at;
        }
        if (sendsUntil - at > MAX_QUEUE_NANOS) {
            return DROPPED;
        }
        sendsUntil = Math.max(sendsUntil, at) + nanosFor(bytes);
        return sendsUntil;
    }

    /** Returns when a frame has entered, or {@link #DROPPED}. */
    long receive(long at, int bytes) {
        if (at == DROPPED || bytes + OVERHEAD_BYTES > maxBytes) {
            return DROPPED;
        }
        if (bitsPerSecond == 0) {
            return at;
        }
        if (receivesUntil - at > MAX_QUEUE_NANOS) {
            return DROPPED;
        }
        receivesUntil = Math.max(receivesUntil, at) + nanosFor(bytes);
        return receivesUntil;
    }

    private long nanosFor(int bytes) {
        return (bytes + OVERHEAD_BYTES) * Byte.SIZE * World.SECOND / bitsPerSecond;
    }
}
