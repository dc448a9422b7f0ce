package org.quorate.totem.quarantine;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.quorate.totem.frame.QuarantineFrame;

/**
 * Sends large probes to one node, and judges the node by its echoes. Time is counted in ticks, so that a pause of this node is not blamed
 * on the other.
 *
 * <p>Each tick sends a small probe and a batch of large ones. Only one batch more than fits into the shortest round trip may be outstanding.
 * Otherwise the token would wait behind the probes on a node that is short of processor time.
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

    /** If the timers of both nodes were late by more than this in total, a low rate says nothing about the network. */
    private static final int STARVED_MILLIS = 250;

    enum Result {
        HEALTHY,
        /** The node has fallen silent, or its result is between the thresholds. */
        INCONCLUSIVE,
        /** The echoes were late, but one of the two nodes was paused or short of processor time. */
        STARVED,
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
    private boolean resumed;
    private boolean anyLarge;

    /** The ticks in which a batch was sent, and the latest tick whose batch has left all queues. */
    private final BitSet batches = new BitSet();

    private int drainedTick = -1;

    /** The shortest round trip of a small probe; 0 until the first echo. */
    private int roundTripTicks;

    /** The batches that a healthy node must return. Those that wait for the first echo do not count. */
    private int expectedBatches = SENDING_TICKS;

    /** The delay counters of this node at the start, and of the other node in its first and its latest echo. */
    private final int ownStartMillis;

    private @Nullable Integer peerStartMillis;
    private int peerMillis;

    /** The large echoes in the current tick, and their maximum in any tick. */
    private int burst;

    private int maxBurst;

    ProbeSeries(int node, Prober prober, int bytesPerTick) {
        this.node = node;
        this.prober = prober;
        this.series = prober.nextSeries();
        this.probesPerTick = Math.ceilDiv(bytesPerTick, prober.largeBytes());
        this.ownStartMillis = prober.delayMillis();
    }

    void tick() {
        wasSilent |= ticks - lastEchoTick > DEADLINE_TICKS;
        prober.sendSmall(node, series, ticks);
        if (ticks < SENDING_TICKS && !(anyLarge && isStarved())) {
            offerBatch();
        }
        ticks++;
        burst = 0;
    }

    private void offerBatch() {
        int outstanding = batches.get(drainedTick + 1, SENDING_TICKS).cardinality();
        if (outstanding <= Math.max(1, roundTripTicks)) {
            batches.set(ticks);
            for (int i = 0; i < probesPerTick; i++) {
                prober.sendLarge(node, series, ticks * probesPerTick + i);
            }
        } else if (roundTripTicks == 0) {
            expectedBatches--;
        }
    }

    void echoed(QuarantineFrame echo) {
        resumed |= ticks - lastEchoTick > DEADLINE_TICKS;
        lastEchoTick = ticks;
        peerMillis = echo.time();
        if (peerStartMillis == null) {
            peerStartMillis = peerMillis;
        }
        int index = Prober.index(echo);
        if (Prober.series(echo) != series || index < 0) {
            return;
        }
        if (!Prober.isLarge(echo) && index < ticks) {
            drainedTick = Math.max(drainedTick, index - 1);
            roundTripTicks = roundTripTicks == 0 ? ticks - index : Math.min(roundTripTicks, ticks - index);
        } else if (Prober.isLarge(echo) && batches.get(index / probesPerTick)) {
            drainedTick = Math.max(drainedTick, (index + 1) / probesPerTick - 1);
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
        if (!anyLarge && !wasSilent) {
            return Result.LOSES_LARGE_PACKETS;
        }
        boolean starved = isStarved();
        int percent =
                100 * timely.cardinality() / (probesPerTick * (starved ? batches.cardinality() : expectedBatches));
        if (percent >= HEALTHY_PERCENT && !wasSilent) {
            return Result.HEALTHY;
        }
        if (starved) {
            return Result.STARVED;
        }
        boolean alive = !wasSilent || resumed || isTrickling();
        return percent < SICK_PERCENT && alive ? Result.SLOW : Result.INCONCLUSIVE;
    }

    private boolean isStarved() {
        int peerDelay = peerStartMillis == null ? 0 : peerMillis - peerStartMillis;
        return prober.delayMillis() - ownStartMillis + peerDelay > STARVED_MILLIS;
    }

    /** A very narrow port is silent while probes fill its queue. Its echoes arrive one by one; those of a paused node come in bursts. */
    private boolean isTrickling() {
        return anyLarge && TRICKLE_DIVISOR * maxBurst <= probesPerTick;
    }
}
