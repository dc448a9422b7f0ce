package org.quorate.netcheck.probe;

/**
 * Finds the path MTU, including IP headers, by bisection. Each size is tried three times.
 *
 * <p>There is no timeout, because either node may stall. A size is too large only if the peer has received a later
 * packet but none of the tries. If a try arrives after that, the search continues above it.
 */
final class PathSize {
    /** The smallest size that is tried. Every host accepts it (RFC 791). */
    private static final int MIN_BYTES = 576;

    private static final int TRIES = 3;

    /** A packet that is sent within this time after a try may overtake it. */
    private static final long REORDER_NANOS = 50_000_000;

    /** The largest size that the local system may accept. */
    private int ceiling;

    private int known;
    private int low;
    private int high;

    /** Starts at the interface's MTU, which is nearly always the result. */
    private int trying;

    private int tries;
    private long lastTryNanos;

    PathSize(int interfaceBytes) {
        ceiling = interfaceBytes;
        low = Math.min(MIN_BYTES, interfaceBytes) - 1;
        high = interfaceBytes;
        trying = high;
    }

    /** Returns the largest size that is known to arrive, or 0. It is only a lower bound until {@link #found}. */
    int known() {
        return known;
    }

    boolean found() {
        return low >= high;
    }

    /** Returns the size to send now, or 0 for none. */
    int next(long nowNanos) {
        if (found() || tries == TRIES) {
            return 0;
        }
        tries++;
        lastTryNanos = nowNanos;
        return trying;
    }

    /**
     * Processes a report of the peer.
     *
     * @param largestBytes the largest packet that the peer has received
     * @param echoNanos the send time of the latest packet that the peer has received, by the local clock
     */
    void reported(int largestBytes, long echoNanos) {
        known = Math.max(known, largestBytes);
        if (largestBytes > low) {
            low = largestBytes;
            if (low > high) {
                high = ceiling;
            }
            halve();
        } else if (tries == TRIES && echoNanos - lastTryNanos >= REORDER_NANOS) {
            high = trying - 1;
            halve();
        }
    }

    /** Records that the local system refuses to send this size. */
    void refused(int bytes) {
        if (bytes <= high && bytes > low) {
            ceiling = bytes - 1;
            high = ceiling;
            halve();
        }
    }

    private void halve() {
        trying = (low + high + 1) / 2;
        tries = 0;
    }
}
