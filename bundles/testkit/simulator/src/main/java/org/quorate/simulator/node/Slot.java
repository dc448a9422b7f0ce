package org.quorate.simulator.node;

import org.quorate.totem.RingTimer;

/** What a node waits for: the ring's timers by their ordinals, then these. */
final class Slot {
    /** The ring thread waits for the fsync of its ring number. Never armed, because no timer runs meanwhile. */
    static final int PERSIST = 8;
    /** Of the votes. */
    static final int VOTE_WINDOW = 9;
    /** The thread of the tree has events. */
    static final int APPLY = 10;
    /** The disk has written. */
    static final int COMMIT = 11;
    /** The replica joins the group again. */
    static final int REJOIN = 12;
    /** A fresh replica waits for company no longer. */
    static final int COMPANY = 13;
    /** Of the replica. */
    static final int REPLICA_SYNC = 14;
    /** Of the replica. */
    static final int REPLICA_VERIFY = 15;
    /** Rows that nobody waits for have waited long enough. */
    static final int WRITE = 16;
    /** The node starts. */
    static final int START = 18;

    /** The disk has stored the reserved ring sequence number. */
    static final int RESERVE = 19;

    /** The replica checks the progress of its store. */
    static final int REPLICA_STORE = 20;

    /** The replica waits for replies to its change. */
    static final int REPLICA_REPLIES = 21;

    static final int COUNT = 22;

    static {
        assert RingTimer.values().length <= PERSIST : "the timer slots do not match RingTimer";
    }

    private Slot() {}

    /** Returns whether a slot stands for an operation of the disk. */
    static boolean isOfDisk(int slot) {
        return slot == COMMIT || slot == RESERVE;
    }
}
