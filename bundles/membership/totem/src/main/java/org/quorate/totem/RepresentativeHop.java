package org.quorate.totem;

import org.quorate.totem.frame.Token;

/**
 * Keeps token retransmissions from making a corosync representative hold the token early. corosync counts a duplicate token as an idle
 * visit. The other corosync nodes do not see the duplicate, so they would not know of the hold, and would not cancel it to send.
 *
 * <p>A new packet or a hold cancel restarts the count on every node. If no new packet follows a duplicate, this node therefore sends a
 * hold cancel. It does so once, and then retransmits only as often as corosync does, so that a ring with frequent stalls still becomes
 * idle. See {@code docs/design/loss.md}.
 */
final class RepresentativeHop {
    private enum Count {
        IN_STEP,
        AHEAD,
        CORRECTED
    }

    private final Peers peers;
    private Count count = Count.IN_STEP;
    private boolean toCorosyncRepresentative;
    private int seq;

    RepresentativeHop(Peers peers) {
        this.peers = peers;
    }

    /**
     * Records the outgoing token, and returns whether a hold cancel must precede it. The cancel is never too late: the representative
     * decides on the hold when a token first arrives, so the duplicates of one rotation take effect in the next.
     */
    boolean forwards(Token token, int successor) {
        toCorosyncRepresentative = successor == token.ring().representative() && !peers.isOurs(successor);
        if (token.seq() != seq) {
            seq = token.seq();
            count = Count.IN_STEP;
        }
        if (count != Count.AHEAD) {
            return false;
        }
        count = Count.CORRECTED;
        return true;
    }

    /** Records a retransmission of the token in the operational phase. */
    void retransmitted() {
        if (toCorosyncRepresentative && count == Count.IN_STEP) {
            count = Count.AHEAD;
        }
    }

    /** Records a hold cancel of a node that needs the token. A duplicate may have overtaken it, and is then still to be corrected. */
    void cancelled() {
        if (count == Count.CORRECTED) {
            count = Count.IN_STEP;
        }
    }

    /** Returns whether the token may be retransmitted before {@code token_retransmit}. */
    boolean allowsEarlyRetransmission() {
        return count != Count.CORRECTED;
    }

    /** Resets the state when the ring ends. */
    void reset() {
        count = Count.IN_STEP;
    }
}
