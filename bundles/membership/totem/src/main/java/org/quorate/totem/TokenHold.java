package org.quorate.totem;

import org.quorate.totem.frame.Token;

/**
 * Decides whether this node keeps the token or forwards it. The token is <em>held</em> when the ring is idle ({@link IdleHold}). It
 * <em>lingers</em> for about a millisecond when another local message is expected ({@link SoleSender}). See {@code docs/design/scheduling.md}.
 */
final class TokenHold {
    private final OwnPackets own;
    private final IdleHold idle;
    private final SoleSender sender = new SoleSender();

    /** The ring is in recovery, or its services are synchronising. */
    private boolean busy;

    private boolean mayLinger;
    private boolean mayBeHeld;
    private Location location = Location.ELSEWHERE;

    private enum Location {
        ELSEWHERE,
        LINGERING,
        HELD
    }

    TokenHold(RingSettings settings, Peers peers, OwnPackets own) {
        this.own = own;
        this.idle = new IdleHold(settings, peers);
    }

    void use(RingSettings next) {
        idle.use(next);
    }

    // ---- state

    /** Returns whether the token may be stopped, here or elsewhere, so that a new message must release it. */
    boolean held() {
        return idle.needsCancel() || lingers();
    }

    /** Returns whether the token is at this node. */
    boolean atHand() {
        return location != Location.ELSEWHERE;
    }

    /** Returns whether the token is waiting here briefly for another message. */
    boolean lingers() {
        return location == Location.LINGERING;
    }

    /** Returns whether the token may be held before it returns, so that a delay does not indicate its loss. */
    boolean mayBeHeld() {
        return mayBeHeld;
    }

    // ---- events

    /** Records a message that was queued for the token. */
    void submitted() {
        sender.submitted();
    }

    /** Ends the idle state. */
    void wake() {
        idle.reset();
    }

    /** Counts consecutive visits without new packets; returns whether this visit is one of them. */
    boolean countUnchanged(Token token) {
        return idle.countUnchanged(token.seq());
    }

    /** Resets the state for a new ring. */
    void begin() {
        idle.reset();
        own.reset();
        sender.reset();
        leave();
    }

    /** Records a visit of the token during recovery. */
    void visitsRecovery() {
        busy = true;
        sender.interrupt();
        idle.release();
    }

    /**
     * Records a visit of the token in the operational phase.
     *
     * @param allKnow whether all members have received all packets, and know that
     */
    void visits(Token token, boolean allKnow, boolean synchronising, boolean representative) {
        busy = synchronising;
        if (busy) {
            sender.interrupt();
        } else {
            sender.visits(token.seq());
        }
        idle.visits(allKnow, own.isLast(token.seq()), representative);
    }

    /** Records the number of new packets that were sent during this visit. */
    void sends(int packets) {
        if (packets > 0) {
            idle.release();
        }
    }

    /**
     * Decides whether the token may linger, when the outgoing token is prepared.
     *
     * @param seq the highest sequence number on the ring
     * @param done whether no packet is missing or queued here
     */
    void passesOn(int seq, boolean done) {
        boolean single = sender.passesOn(seq) == 1;
        mayLinger = done && !busy && !own.isQueuedAwaited() && single && sender.isEstablished();
        own.passesOn();
    }

    /**
     * Decides whether the prepared token stays here.
     *
     * @param fast whether its last rotation was not delayed by a hold
     * @param early whether time to linger remains
     * @param needed whether this node needs the token again, to send or to learn that all members have its packets
     */
    void forwards(Token token, boolean fast, boolean early, boolean needed) {
        if (idle.holdsHere() && fast) {
            location = Location.HELD;
        } else if (early && mayLinger) {
            location = Location.LINGERING;
        } else {
            location = Location.ELSEWHERE;
        }
        mayBeHeld = atHand() || idle.isIdle(token.aru() == token.seq()) && !needed;
    }

    /** Records that the token has left this node. */
    void leave() {
        location = Location.ELSEWHERE;
    }
}
