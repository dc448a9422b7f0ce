package org.quorate.totem.quarantine;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.quorate.totem.frame.RingId;
import org.quorate.totem.frame.Token;

/** Infers from the tokens whether the ring is stalled or slow. It needs no timer, so a healthy ring pays nothing for it. */
final class ProgressWatch {
    /** A sequence gap that lasts this long, or for {@link #STALLED_VISITS}, is a stall. */
    static final long STALLED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int STALLED_VISITS = 200;
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A ring is slow if it carries messages half of the time, and its rotations take longer than this on average. */
    private static final long SLOW_ROTATION_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    enum Progress {
        NORMAL,
        SLOW,
        STALLED
    }

    private Token last = new Token(0, 0, 0, 0, 0, RingId.NONE, 0, 0, false, List.of());
    private long lastNanos;
    private boolean busy;
    private long gapSinceNanos;
    private int gapVisits;
    private long windowStartNanos;
    private long busyNanos;
    private int visits;

    /** Records a token that the ring has accepted. */
    Progress visited(Token token, long now) {
        boolean sameRing = token.ring().equals(last.ring());
        boolean gap = token.aru() != token.seq();
        if (!sameRing || !gap || token.aru() != last.aru()) {
            gapSinceNanos = now;
            gapVisits = 0;
        }
        if (!sameRing) {
            beginWindow(now);
        } else if (busy) {
            busyNanos += now - lastNanos;
        }
        busy = gap || token.seq() != last.seq();
        last = token;
        lastNanos = now;
        visits++;
        if (++gapVisits > STALLED_VISITS || now - gapSinceNanos >= STALLED_NANOS) {
            return Progress.STALLED;
        }
        long elapsed = now - windowStartNanos;
        if (elapsed < WINDOW_NANOS) {
            return Progress.NORMAL;
        }
        boolean slow = 2 * busyNanos >= elapsed && elapsed > visits * SLOW_ROTATION_NANOS;
        beginWindow(now);
        return slow ? Progress.SLOW : Progress.NORMAL;
    }

    private void beginWindow(long now) {
        windowStartNanos = now;
        busyNanos = 0;
        visits = 0;
    }
}
