package org.quorate.totem.quarantine;

import java.util.BitSet;
import org.quorate.totem.frame.QuarantineFrame;

/**
 * Sends large probes to one node at a steady rate, and judges the node by its echoes. Time is counted in ticks, so that a pause of this
 * node is not blamed on the other.
 */
final class ProbeSeries {
    /** The full rate: 2.7 Mbit/s. */
    static final int BYTES_PER_TICK = 17_000;

    private static final int SENDING_TICKS = 24;

    /** A later echo does not count. */
    private static final int DEADLINE_TICKS = 8;

    static final int TICKS = SENDING_TICKS + DEADLINE_TICKS;

    /** The distance between the two thresholds keeps random loss on all links from singling out one node. */
    private static final int HEALTHY_PERCENT = 80;

    private static final int SICK_PERCENT = 50;

    /** A node trickles if it never returns more than this part of one tick's probes in one tick. */
    private static final int TRICKLE_DIVISOR = 4;

    enum Result {
        HEALTHY,
        /** The node was silent for a while, or its result is between the thresholds. */
        INCONCLUSIVE,
        LOSES_LARGE_PACKETS,
        SLOW
    }

    private final int node;
    private final Prober prober;
    private final int series;
    private final int probesPerTick;
    private final BitSet timely = new BitSet();
    private int ticks;
    private int lastEchoTick;
    private boolean wasSilent;
    private boolean anyLarge;

    /** The large echoes in the current tick, and their maximum in any tick. */
    private int burst;

    private int maxBurst;

    ProbeSeries(int node, Prober prober, int bytesPerTick) {
        this.node = node;
        this.prober = prober;
        this.series = prober.nextSeries();
        this.probesPerTick = Math.ceilDiv(bytesPerTick, prober.largeBytes());
    }

    void tick() {
        wasSilent |= ticks - lastEchoTick > DEADLINE_TICKS;
        prober.sendSmall(node);
        for (int i = 0; ticks < SENDING_TICKS && i < probesPerTick; i++) {
            prober.sendLarge(node, series, ticks * probesPerTick + i);
        }
        ticks++;
        burst = 0;
    }

    void echoed(QuarantineFrame echo) {
        lastEchoTick = ticks;
        int index = Prober.index(echo);
        if (Prober.series(echo) == series && index >= 0 && index < SENDING_TICKS * probesPerTick) {
            anyLarge = true;
            maxBurst = Math.max(maxBurst, ++burst);
            if (ticks - index / probesPerTick <= DEADLINE_TICKS) {
                timely.set(index);
            }
        }
    }

    boolean isFinished() {
        return ticks >= TICKS;
    }

    /** A node that is dead or paused is left to the failure detection, whose timeouts the operator may have raised. */
    Result result() {
        int percent = 100 * timely.cardinality() / (SENDING_TICKS * probesPerTick);
        if (wasSilent && !isTrickling()) {
            return Result.INCONCLUSIVE;
        }
        if (percent < SICK_PERCENT) {
            return anyLarge ? Result.SLOW : Result.LOSES_LARGE_PACKETS;
        }
        return percent >= HEALTHY_PERCENT ? Result.HEALTHY : Result.INCONCLUSIVE;
    }

    /** A very narrow port is silent while probes fill its queue. Its echoes arrive one by one; those of a paused node come in bursts. */
    private boolean isTrickling() {
        return anyLarge && TRICKLE_DIVISOR * maxBurst <= probesPerTick;
    }
}
