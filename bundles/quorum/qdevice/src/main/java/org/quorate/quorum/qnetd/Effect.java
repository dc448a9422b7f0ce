package org.quorate.quorum.qnetd;

import org.quorate.ring.RingId;
import org.quorate.spi.quorum.DeviceVotes.Opinion;

/** What a conversation asks of its host, in this order. */
sealed interface Effect {
    /** To the QNetd server. */
    record Send(Message message) implements Effect {}

    /** To whoever counts the votes. */
    record Say(Opinion opinion, RingId ring) implements Effect {}

    /** The QNetd server is ready for what was counted. */
    record Accepted() implements Effect {}

    /** Cancels the heuristics in progress and runs them again; the results go to {@link QnetdSession#checked}. */
    record RunHeuristics() implements Effect {}

    /**
     * It is over.
     *
     * @param again whether another attempt may succeed
     */
    record End(String why, boolean again) implements Effect {}
}
