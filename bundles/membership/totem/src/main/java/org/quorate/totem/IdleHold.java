package org.quorate.totem;

/**
 * Holds the token of an idle ring. The last sender holds it, because that node is the most likely next sender. If it does not, as a
 * corosync node may not, the representative does.
 */
final class IdleHold {
    /** Additional idle visits during which a sequence gap may be filled before the token is held regardless. */
    private static final int GAP_VISITS = 30;

    /**
     * Idle rotations before the hold if all members run Quorate; more would take processor time from the next sender. A corosync node
     * does not cancel a hold that begins before {@code seqno_unchanged_const} rotations.
     */
    private static final int IDLE_ROTATIONS = 3;

    /** Additional visits that the representative waits, so that the last sender can hold the token first. */
    private static final int REPRESENTATIVE_DELAY = 2;

    private final Peers peers;
    private int seqnoUnchangedConst;

    /** Consecutive visits without new packets. */
    private int unchanged;

    private int lastSeq;
    private boolean needsCancel;
    private boolean holdsHere;

    IdleHold(RingSettings settings, Peers peers) {
        this.peers = peers;
        use(settings);
    }

    void use(RingSettings next) {
        seqnoUnchangedConst = next.seqnoUnchangedConst();
    }

    /** Returns whether some member may be holding the token. */
    boolean needsCancel() {
        return needsCancel;
    }

    /** Returns whether this node should hold the token. */
    boolean holdsHere() {
        return holdsHere;
    }

    /**
     * Returns whether the ring has been idle long enough for a hold.
     *
     * @param complete whether all members have all packets
     */
    boolean isIdle(boolean complete) {
        return needsCancel && unchanged >= visitsUntilHold(complete);
    }

    /** Counts consecutive visits without new packets; returns whether this visit is one of them. */
    boolean countUnchanged(int seq) {
        boolean same = seq == lastSeq;
        unchanged = same ? unchanged + 1 : 0;
        lastSeq = seq;
        return same;
    }

    /**
     * Decides on the hold when the token arrives.
     *
     * @param allKnow whether all members have received all packets, and know that
     */
    void visits(boolean allKnow, boolean lastSender, boolean representative) {
        // A corosync representative counts retransmitted tokens as visits, so it may begin its hold early.
        needsCancel = unchanged >= idleVisits() - idleVisits() / 4;
        int threshold = visitsUntilHold(allKnow) + (lastSender ? 0 : REPRESENTATIVE_DELAY);
        holdsHere = needsCancel && (lastSender || representative) && unchanged > threshold;
    }

    /** Withdraws the decision of this visit. */
    void release() {
        needsCancel = false;
        holdsHere = false;
    }

    /** Releases the token and restarts the count of idle visits. */
    void reset() {
        unchanged = 0;
        release();
    }

    private int idleVisits() {
        return peers.areAllOurs() ? Math.min(IDLE_ROTATIONS, seqnoUnchangedConst) : seqnoUnchangedConst;
    }

    private int visitsUntilHold(boolean complete) {
        return idleVisits() + (complete ? 0 : GAP_VISITS);
    }
}
