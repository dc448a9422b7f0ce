package org.quorate.guest.qemu;

/** The monitor sockets of a VM. Each serves one client at a time, and each receives all events. */
public enum Monitor {
    /** For a few commands; close the connection at once. */
    CONTROL,
    /** Reserved for a migration. */
    MIGRATION,
    /** Reserved for the snapshot of a replication run or a backup. */
    REPLICATION
}
