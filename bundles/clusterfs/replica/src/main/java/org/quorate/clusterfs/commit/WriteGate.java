package org.quorate.clusterfs.commit;

import org.quorate.clusterfs.replica.Mode;

/**
 * Decides when a node may send and acknowledge changes. A node that has just joined waits for the other ring members to join the
 * group, because they may have a newer copy. A group that lacks the copies of a majority does not write at all.
 */
public final class WriteGate {
    /** How long a node that has just joined waits for ring members that are not in the group. */
    public static final long MEMBER_TIMEOUT_SECONDS = 5;

    private boolean passed;

    /** What the host does next. */
    public enum Step {
        /** Keep holding changes, and call {@link WriteGate#timedOut} after {@link WriteGate#MEMBER_TIMEOUT_SECONDS}. */
        WAIT_FOR_MEMBERS,
        /** Keep holding changes until the next synchronisation. */
        HOLD,
        /** Send the held changes, and acknowledge those that are durable. */
        SEND
    }

    /** Returns whether a replica in this state must stop sending and acknowledging. */
    public static boolean closes(Mode mode, boolean lacksCopies) {
        return mode != Mode.SYNCED || lacksCopies;
    }

    /** Returns whether the wait for other members is over. */
    public boolean hasPassed() {
        return passed;
    }

    /**
     * Handles the end of a synchronisation.
     *
     * @param complete whether all ring members are in the group
     * @param lacksCopies whether the group lacks the copies of a majority
     */
    public Step synced(boolean complete, boolean lacksCopies) {
        return passed || complete ? timedOut(lacksCopies) : Step.WAIT_FOR_MEMBERS;
    }

    /** Ends the wait for other members. Call it only while the replica is synchronised and {@link #hasPassed} is false. */
    public Step timedOut(boolean lacksCopies) {
        passed = true;
        return lacksCopies ? Step.HOLD : Step.SEND;
    }

    /** Notes that the node has left the group. */
    public void left() {
        passed = false;
    }
}
