package org.quorate.simulator;

/** What must always hold, or hold again once faults have ended. The numbers are those of the product's requirements. */
public enum Invariant {
    /** No defect: no exception or assertion of a core. */
    DEFECT("no core throws an unexpected exception"),
    /** Safety of quorum. */
    I1("at most one partition is quorate, and the members of a ring agree on quorum"),
    /** Extended virtual synchrony. */
    I2("ring members deliver the same messages in the same order, in the ring in which they were sent"),
    /** Stability. */
    I3("every member has each packet that the token marks as stable"),
    /** Durability. */
    I4("an acknowledged write is not lost while a majority survives with its disks"),
    /** Linearizability. */
    I5("a write is ordered after all previously acknowledged writes, and a visible acknowledged write stays visible"),
    /** Agreement of replicas. */
    I6("synchronized replicas apply the same change at each version"),
    /** Writes need quorum. */
    I7("a node applies no write while it is not quorate"),
    /** Guests. */
    I8("no replica has two configuration files for one guest"),
    /** Mutual exclusion. */
    I9("a lock has at most one holder while a majority of its replicas survives, and lock versions increase"),
    /** Versions. */
    I12("file system and configuration versions never decrease"),
    /** Authenticity. */
    I13("malformed, forged and replayed frames change nothing"),
    /** Storage. */
    I14("a corrupt database is rejected"),
    /** Liveness of membership. */
    I16("connected nodes with quorum form one ring within 5 token timeouts + 2 s"),
    /** Liveness of phases. */
    I18("synchronization and replication complete once the faults have ended"),
    /** Stability of membership. */
    I19("no fault causes a storm of membership changes"),
    /** Old copies. */
    I21("a node with an outdated replica does not vote before it has caught up"),
    /** Merging. */
    I23("a write that was acknowledged without a majority is merged when the partitions rejoin"),
    /** Old copies. */
    I24("an entry that a majority has deleted does not return with an older copy"),
    /** Locks. */
    I25("a released lock does not stay after it has returned with another copy"),
    /** Temporary files. */
    I26("a temporary file that has lost acknowledged content never gets its final name"),
    /** Isolation of faults. */
    PROGRESS("a healthy majority acknowledges writes within 5 token timeouts + 2 s, whatever the other nodes do"),
    /** Clones. */
    IDENTITY("a clone of a running node joins no ring, and the original never gives way to it");

    private final String text;

    Invariant(String text) {
        this.text = text;
    }

    /** In words. */
    public String text() {
        return text;
    }
}
