package org.quorate.quorum.disk.sbd.reader;

import java.util.Locale;

/**
 * The state of this node's mailbox reader.
 *
 * @param detail describes the state, and for a problem its remedy
 * @param risk why the program {@code sbd} must not fence this node; empty if it may
 */
public record ReaderStatus(State state, String detail, String risk) {
    /** The states of a reader. */
    public enum State {
        STARTING,
        /** The watchdog runs, and is fed after each read of the mailbox. */
        ARMED,
        /** Armed, but the poison pill that reset the machine has not been cleared. */
        FENCED,
        /** The watchdog runs, but the last access to the disk failed. */
        FAILING,
        /** SBD cannot fence this node. */
        UNARMED,
        /** A poison pill has arrived, and the watchdog is no longer fed. */
        RESETTING;

        /** Returns the name for output. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
