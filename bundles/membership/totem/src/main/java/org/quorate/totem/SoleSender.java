package org.quorate.totem;

/** Detects that this node is the only sender. The token may then wait for its next message without delaying other members. */
final class SoleSender {
    /** Uninterrupted messages after which the token may wait. A lower value would delay members that send in turn. */
    private static final int THRESHOLD = 3;

    private int passedOnSeq;

    /** No other member sent during the last rotation. */
    private boolean alone;

    /** Local messages since the token was last prepared. */
    private int submitted;

    /** Local messages since another member last sent. */
    private int streak;

    /** Returns whether this node has been the only sender for long enough. */
    boolean isEstablished() {
        return streak > THRESHOLD;
    }

    void submitted() {
        submitted++;
    }

    /** Records the arrival of the token with the highest sequence number on the ring. */
    void visits(int seq) {
        alone = seq == passedOnSeq;
    }

    /** Ends the streak, for a visit during recovery or synchronisation. */
    void interrupt() {
        alone = false;
    }

    /** Records the outgoing token; returns the number of local messages since the previous one. */
    int passesOn(int seq) {
        int messages = submitted;
        streak = alone ? streak + messages : 0;
        submitted = 0;
        passedOnSeq = seq;
        return messages;
    }

    /** Resets the state for a new ring. */
    void reset() {
        alone = false;
        passedOnSeq = 0;
    }
}
