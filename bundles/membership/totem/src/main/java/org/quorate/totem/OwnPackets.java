package org.quorate.totem;

/** Tracks the last packet that this node sent, and whether a local caller waits until all members have received it. */
final class OwnPackets {
    private boolean sentAny;
    private int lastSeq;

    /** A caller waits for a message that is still queued. */
    private boolean queuedAwaited;

    /** A caller waits for the packets up to {@link #awaitedSeq}. */
    private boolean awaited;

    private int awaitedSeq;

    /** Returns whether this sequence number is that of the last packet from this node. */
    boolean isLast(int seq) {
        return sentAny && lastSeq == seq;
    }

    /** Returns whether this node has sent a packet with a higher sequence number. */
    boolean hasSentAfter(int seq) {
        return sentAny && Sequences.less(seq, lastSeq);
    }

    /** Returns whether a caller waits for a message that leaves with the next token. */
    boolean isQueuedAwaited() {
        return queuedAwaited;
    }

    /** Records the first transmission of a packet. */
    void sent(int seq) {
        sentAny = true;
        lastSeq = seq;
    }

    /**
     * Records that a caller waits for the last submitted message.
     *
     * @param sent whether that message has left the queue
     */
    void awaited(boolean sent) {
        queuedAwaited = !sent;
        if (sent) {
            awaitLast();
        }
    }

    /** Records that a caller waits for the packets up to this sequence number; returns whether that extends the wait. */
    boolean awaitedUpTo(int seq) {
        boolean known = !sentAny || awaited && Sequences.atMost(seq, awaitedSeq);
        if (!known) {
            awaitLast();
        }
        return !known;
    }

    /** Records that the queued messages leave with the token. */
    void passesOn() {
        if (queuedAwaited) {
            awaitLast();
        }
        queuedAwaited = false;
    }

    /** Resets the state for a new ring. */
    void reset() {
        sentAny = false;
        awaited = false;
    }

    private void awaitLast() {
        awaited = true;
        awaitedSeq = lastSeq;
    }
}
