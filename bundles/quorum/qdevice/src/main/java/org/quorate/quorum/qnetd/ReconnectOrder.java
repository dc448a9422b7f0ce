package org.quorate.quorum.qnetd;

import org.quorate.spi.quorum.DeviceVotes.Opinion;

/**
 * Lets the partition that had the vote reconnect first. A restarted QNetd server has forgotten that partition, and votes for the first
 * node that asks. This only delays a request, so it cannot lead to two quorate partitions.
 */
final class ReconnectOrder {
    private boolean hadVote;
    private boolean serverMayBeNew;

    /** Records a vote. An undecided server leaves the last decision in force. */
    void decided(Opinion opinion) {
        if (opinion == Opinion.FOR || opinion == Opinion.AGAINST) {
            hadVote = opinion == Opinion.FOR;
        }
    }

    /** Records that the server was unreachable, or has dropped the connection. */
    void lostServer() {
        serverMayBeNew = true;
    }

    /** Returns whether this node must wait, now that it has reached the server. It waits once for each loss of the server. */
    boolean mustWait(boolean quorate) {
        boolean waits = serverMayBeNew && !hadVote && !quorate;
        serverMayBeNew = false;
        return waits;
    }
}
