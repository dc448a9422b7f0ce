package org.quorate.guest.migration.core;

/** An action on this node. Each can be repeated after a crash. */
public enum Step {
    /** Cancels the transfer of a live migration, and lets the guest's process continue. */
    RESUME,
    /** Ends the guest's process. */
    STOP,
    /** Starts a container that was shut down for the migration. */
    START,
    /** Removes the lock; on the source, also restores the volume IDs. */
    UNLOCK,
    /** Deletes the source's originals or the target's copies. */
    FREE,
    /** Exempts the target's copies from {@link #FREE}, because the originals may be lost. A copy still gives way to a replica. */
    SALVAGE,
    /** Reports that the source keeps its originals, because the target has not confirmed its copies. */
    KEEP,
    /** Marks the volumes that the source retains as replicas. */
    RETAIN_REPLICAS,
    /** Deletes the replicas that the target has set aside. */
    DROP_REPLICAS,
    /** Puts back the replicas that the target has set aside. */
    RESTORE_REPLICAS
}
