package org.quorate.totem.quarantine;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.quorate.totem.quarantine.PacketLoss.Direction;

/**
 * Decides which half of a ring evicts the other when large packets are lost between them, and how long it may wait for the quorum device.
 *
 * <p>Each half finds the other sick. Both therefore count their consecutive diagnoses, and the half with the better claim needs fewer. The
 * other half acts later instead of never, because the first may be unable to act.
 *
 * <p>Safety does not depend on this order. An eviction only splits the ring, and the device votes for at most one half. If both halves
 * evict at the same time, each ignores the other's notices, and the device chooses.
 */
final class HalfContest {
    /** The diagnoses that a half needs. An inconclusive diagnosis of the better half must not reverse the order. */
    private static final int AT_ONCE = 1;

    private static final int WITH_LOWEST_ID = 2;
    private static final int WITHOUT_LOWEST_ID = 4;
    private static final int AS_FAULTY_RECEIVER = 6;
    private static final int EXTRA_AS_NEWCOMER = 2;

    /** Findings that are further apart are not consecutive. */
    private static final long MAX_GAP_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The time that a merge may take if nothing reports its state transfer, as under pmxcfs. */
    private static final long MERGE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Exceeds the time that a QNetd server needs to drop a silent client and to decide. */
    private static final int DEVICE_TIMEOUT_TICKS = 30 * Quarantine.TICKS_PER_SECOND;

    private enum Standing {
        EQUAL,
        /** This half had the device's vote until a merge that is not complete. The other half may have an old copy. */
        INCUMBENT,
        /** This node was not quorate until such a merge. */
        NEWCOMER
    }

    private Standing standing = Standing.EQUAL;
    private long mergedAtNanos = Long.MAX_VALUE;
    private int findings;
    private long foundNanos;
    private int ticksWithoutVote;

    /** Records that nodes have joined, with the state of the previous ring. */
    void merging(boolean hadMajority, DeviceBacking backing) {
        mergedAtNanos = Long.MAX_VALUE;
        standing = switch (backing) {
            case UNCOUNTED -> standing; // the previous ring has changed nothing
            case VOTING -> hadMajority ? Standing.EQUAL : Standing.INCUMBENT;
            case NONE, MISSING -> hadMajority ? Standing.EQUAL : Standing.NEWCOMER;
        };
    }

    void synchronised(long now) {
        mergedAtNanos = Math.min(mergedAtNanos, now + MERGE_NANOS);
    }

    /** The merge is complete with the next token that shows that every member has received the state. */
    void stateTransferred(long now) {
        mergedAtNanos = now;
    }

    /** Records a token without a sequence gap. */
    void progressed(long now) {
        if (now >= mergedAtNanos) {
            standing = Standing.EQUAL;
        }
    }

    /** Records a diagnosis that gives this half no reason or no right to evict. */
    void reset() {
        findings = 0;
    }

    /**
     * Records a diagnosis that has found these losses, and returns whether this half evicts now.
     *
     * @param contested whether the other members could be quorate with the device too
     * @param hasLowestId whether this half contains the member with the lowest id
     */
    boolean isWon(List<PacketLoss> losses, boolean contested, boolean hasLowestId, long now) {
        assert !losses.isEmpty() : "a half evicts only for a loss of large packets";
        findings = findings > 0 && now - foundNanos <= MAX_GAP_NANOS ? findings + 1 : 1;
        foundNanos = now;
        return findings >= (contested ? required(losses, hasLowestId) : AT_ONCE);
    }

    private int required(List<PacketLoss> losses, boolean hasLowestId) {
        return switch (standing) {
            case INCUMBENT -> AT_ONCE;
            case EQUAL -> requiredByEvidence(losses, hasLowestId);
            case NEWCOMER -> requiredByEvidence(losses, hasLowestId) + EXTRA_AS_NEWCOMER;
        };
    }

    private static int requiredByEvidence(List<PacketLoss> losses, boolean hasLowestId) {
        if (allAre(losses, Direction.OUTBOUND)) {
            return AT_ONCE;
        }
        if (allAre(losses, Direction.INBOUND)) {
            return AS_FAULTY_RECEIVER;
        }
        return hasLowestId ? WITH_LOWEST_ID : WITHOUT_LOWEST_ID;
    }

    private static boolean allAre(List<PacketLoss> losses, Direction direction) {
        return losses.stream().allMatch(loss -> loss.direction() == direction);
    }

    /**
     * Returns whether a half may keep its quarantines for another tick. The evicted nodes do not ask for the vote meanwhile, so a half that
     * does not get it must release them.
     */
    boolean keepsQuarantines(DeviceBacking backing) {
        boolean waits = backing == DeviceBacking.UNCOUNTED || backing == DeviceBacking.MISSING;
        ticksWithoutVote = waits && ticksWithoutVote < DEVICE_TIMEOUT_TICKS ? ticksWithoutVote + 1 : 0;
        return backing == DeviceBacking.VOTING || ticksWithoutVote > 0;
    }
}
