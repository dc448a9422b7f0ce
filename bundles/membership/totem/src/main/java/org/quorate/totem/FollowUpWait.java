package org.quorate.totem;

/**
 * Lets the token wait for a message that the sender has announced, such as the content of a file that was just created. Backs off when
 * announced messages do not arrive.
 */
final class FollowUpWait {
    /** Announcements that are ignored after two consecutive waits have expired. */
    private static final int BACKOFF = 16;

    private boolean announced;
    private boolean expected;

    /** The previous wait expired. A single expiry usually means that the sender was preempted. */
    private boolean expiredBefore;

    private int toIgnore;

    /** Returns whether the last submitted message announced another one. */
    boolean isAnnounced() {
        return announced;
    }

    /** Returns whether the prepared token may wait for the announced message. */
    boolean isExpected() {
        return expected;
    }

    /**
     * Records a queued message.
     *
     * @param followed whether it announces another one
     * @param waiting whether the token was waiting for it
     */
    void submitted(boolean followed, boolean waiting) {
        if (waiting && !followed) {
            expiredBefore = false;
        }
        announced = followed && toIgnore == 0;
        if (followed && toIgnore > 0) {
            toIgnore--;
        }
    }

    /** Consumes the announcement when the outgoing token is prepared. */
    void passesOn(boolean mayLinger) {
        expected = mayLinger && announced;
        announced = false;
    }

    /** Records that the token lingered and no message arrived. */
    void expired() {
        if (expected) {
            toIgnore = expiredBefore ? BACKOFF : 0;
            expiredBefore = true;
        }
    }
}
