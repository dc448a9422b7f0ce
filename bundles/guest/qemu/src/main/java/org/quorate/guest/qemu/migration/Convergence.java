package org.quorate.guest.qemu.migration;

import java.io.IOException;

/**
 * Decides how long a guest may pause while its memory changes faster than it is sent, and when to give up. It counts rounds: progress
 * reports with a new pass over the memory. QEMU's auto-converge reaches its maximum within about 12 rounds.
 */
final class Convergence {
    private static final long MAX_DOWNTIME_MILLIS = 2000;
    private static final int ROUNDS_PER_DOUBLING = 4;
    private static final int MAX_ROUNDS = 30;

    private final long maximumMillis;
    private long downtimeMillis;
    private long pass;
    private int rounds;

    /** Starts with the configured limit, which is kept if it exceeds the maximum. */
    Convergence(long downtimeMillis) {
        this.downtimeMillis = downtimeMillis;
        maximumMillis = Math.max(downtimeMillis, MAX_DOWNTIME_MILLIS);
    }

    long downtimeMillis() {
        return downtimeMillis;
    }

    /** Records a progress report, and returns whether the downtime limit has grown. */
    boolean advance(long currentPass) throws IOException {
        if (currentPass == pass) {
            return false;
        }
        pass = currentPass;
        if (++rounds > MAX_ROUNDS) {
            throw new IOException(
                    "the guest changes its memory faster than it can be sent, even with a downtime limit of "
                            + downtimeMillis
                            + " ms; raise bwlimit, migrate_speed or migrate_downtime, or suspend the VM first");
        }
        if (rounds % ROUNDS_PER_DOUBLING != 0 || downtimeMillis == maximumMillis) {
            return false;
        }
        downtimeMillis = Math.min(2 * downtimeMillis, maximumMillis);
        return true;
    }
}
