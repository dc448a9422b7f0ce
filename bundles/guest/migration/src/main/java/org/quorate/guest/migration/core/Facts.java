package org.quorate.guest.migration.core;

/**
 * What a node has observed.
 *
 * @param owner read after a sync of the cluster file system, which orders it after every rename that this node has sent
 * @param expected on the source: the file is unchanged since {@link Phase#COMMITTING} began. On the target: it has the migration's lock,
 *     and the source made the last change. This distinguishes the commit from a move by HA or by an operator.
 * @param running whether the guest executes on this node
 */
public record Facts(Owner owner, boolean expected, boolean running, Answer answer) {
    /** The node whose directory has the configuration. */
    public enum Owner {
        /** The observer. */
        SELF,
        /** The other node of the migration. */
        PEER,
        /** A third node, or none because the guest was destroyed. */
        OTHER,
        /** The observer has no quorum. */
        UNKNOWN
    }
}
