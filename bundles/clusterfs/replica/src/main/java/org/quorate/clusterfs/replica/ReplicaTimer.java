package org.quorate.clusterfs.replica;

/** The timers of a replica. */
public enum ReplicaTimer {
    /** Limits the wait for the members' states, updates or confirmations. */
    SYNC,
    /** Starts the next verification. */
    VERIFY,
    /** Checks whether the local store makes progress. */
    STORE,

    /** Limits the wait for replies that confirm a change of this node. */
    REPLIES
}
