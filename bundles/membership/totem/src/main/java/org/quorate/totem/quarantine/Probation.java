package org.quorate.totem.quarantine;

import org.jspecify.annotations.Nullable;
import org.quorate.totem.frame.QuarantineFrame;
import org.quorate.totem.quarantine.Quarantined.Cause;

/**
 * Collects the proof that a quarantined node keeps up. The node must answer occasional large probes without interruption, and at the end
 * pass a {@link ProbeSeries}. Any failure restarts the probation.
 */
final class Probation {
    /** A longer time without a large echo is an interruption. */
    private static final int MAX_GAP_TICKS = 16;

    /** A node that is silent for a minute is off, removed, or runs software that does not answer probes. */
    private static final int ABSENT_TICKS = 60 * Quarantine.TICKS_PER_SECOND;

    /** Large packets are lost if so many small probes in a row are answered, and no large one. */
    private static final int ONLY_SMALL_ECHOES = 20;

    private final int node;
    private final Prober prober;
    private final int requiredTicks;
    private int ticks;
    private int startTick;
    private int lastEchoTick;
    private int lastLargeEchoTick;
    private int smallEchoes;
    private Cause cause;
    private @Nullable ProbeSeries series;

    Probation(int node, Cause cause, Prober prober, int seconds) {
        this.cause = cause;
        this.node = node;
        this.prober = prober;
        this.requiredTicks = seconds * Quarantine.TICKS_PER_SECOND - ProbeSeries.TICKS;
    }

    /** Sends the probes that are due, and returns whether the quarantine is over. */
    boolean tick() {
        ticks++;
        if (series != null) {
            series.tick();
            if (!series.isFinished()) {
                return false;
            }
            var result = series.result();
            cause = result == ProbeSeries.Result.SLOW ? Cause.SLOW : cause;
            series = null;
            startTick = ticks;
            return result == ProbeSeries.Result.HEALTHY;
        }
        if (ticks - lastLargeEchoTick > MAX_GAP_TICKS) {
            startTick = ticks;
        }
        if (ticks - startTick >= requiredTicks) {
            series = new ProbeSeries(node, prober, ProbeSeries.BYTES_PER_TICK);
        } else if (ticks % 2 == 0) {
            prober.sendLarge(node, 0, 0);
        } else {
            prober.sendSmall(node, 0, 0);
        }
        return ticks - lastEchoTick > ABSENT_TICKS;
    }

    /** Returns why the node is kept out: the latest finding of the probes, or else the cause of the eviction. */
    Cause cause() {
        return cause;
    }

    void echoed(QuarantineFrame echo) {
        lastEchoTick = ticks;
        if (Prober.isLarge(echo)) {
            lastLargeEchoTick = ticks;
            smallEchoes = 0;
        } else if (++smallEchoes == ONLY_SMALL_ECHOES) {
            cause = Cause.LARGE_PACKETS;
        }
        if (series != null) {
            series.echoed(echo);
        }
    }
}
