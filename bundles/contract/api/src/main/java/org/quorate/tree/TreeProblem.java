package org.quorate.tree;

/**
 * A condition of one node's replica that needs an administrator's attention.
 *
 * @param nodeId the affected node, unsigned
 * @param node the name of that node
 * @param kind a stable identifier for programs, such as {@link #STORE_FAILED}; later releases may add kinds
 * @param message the cause and the remedy, in one line
 * @param blocksWrites whether the node cannot store changes, so that the other nodes cannot rely on its vote for writes
 */
public record TreeProblem(int nodeId, String node, String kind, String message, boolean blocksWrites) {
    /** The node cannot write its database and retries. */
    public static final String STORE_FAILED = "store-failed";

    /** A write to the node's database has not returned for several seconds. */
    public static final String STORE_STALLED = "store-stalled";

    /** The node's database is damaged, and the node waits for a copy from the other nodes. */
    public static final String STORE_DAMAGED = "store-damaged";

    /** A merge has left conflicts that no administrator has acknowledged. Each node reports this under its own id. */
    public static final String MERGE_CONFLICT = "merge-conflict";

    /** The node votes, but its replica is not in the group and the node reports no reason. */
    public static final String REPLICA_ABSENT = "replica-absent";
}
