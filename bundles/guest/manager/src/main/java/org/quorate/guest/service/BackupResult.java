package org.quorate.guest.service;

import java.nio.file.Path;

/** The outcome of one guest's backup. */
sealed interface BackupResult {
    GuestId guest();

    /**
     * A complete and durable archive.
     *
     * @param name its volume ID, or its path if it is on no storage
     */
    record Saved(GuestId guest, Path file, String name) implements BackupResult {}

    /**
     * A backup that has left no archive, or none with the requested protection.
     *
     * @param reason names the guest
     * @param cancelled whether another operation of the guest has ended the backup
     */
    record Failed(GuestId guest, String reason, boolean cancelled) implements BackupResult {}
}
