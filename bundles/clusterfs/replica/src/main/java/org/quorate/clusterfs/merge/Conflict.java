package org.quorate.clusterfs.merge;

/**
 * A path where the changes of two partitions could not both be applied.
 *
 * @param kept the content that is not in effect
 */
public record Conflict(String path, Reason reason, Content kept) {
    /** Why a change is not in effect. The order of the constants is part of the stored format. */
    public enum Reason {
        /** Both sides wrote different content. */
        BOTH_CHANGED("changed on both sides"),
        /** The losing side deleted what the winning side changed. */
        DELETED("deleted on the losing side, changed on the winning side"),
        /** The winning side deleted what the losing side changed. */
        DELETED_BY_OTHERS("changed on the losing side, deleted on the winning side"),
        /** The winning side removed the parent directory. */
        NO_PARENT("its directory no longer exists"),
        /** The winning side has entries in a directory that the losing side deleted. */
        NOT_EMPTY("deleted on the losing side, but not empty on the winning side"),
        /** The winning side has, or had, the guest somewhere else. */
        GUEST_ID("the winning side uses, changed or deleted this guest id"),
        /** A write between planning and delivery of the replayed change was replaced by it. */
        OVERWRITTEN("written during the merge and overwritten by it"),
        /** The whole copy was replaced, because it did not belong to this cluster. */
        FOREIGN_COPY(
                "the node's files were not from this cluster and were replaced; see 'quorate file snapshots' on that node"),
        /** The replaced copy had changes that a majority had not stored. */
        UNACKNOWLEDGED(
                "the node had stored changes that the cluster does not have; see 'quorate file snapshots' on that node");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }
}
