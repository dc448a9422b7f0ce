package org.quorate.guest.ha;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestHandle;

/** Waits for an interrupted migration to remove its lock, so that the lock does not use up a guest's start attempts. */
final class MigrationLock {
    private static final long POLL_MILLIS = 250;

    private MigrationLock() {}

    /** Reserves one guest. */
    interface Reservation {
        GuestHandle acquire(Duration timeout) throws GuestException, InterruptedException;
    }

    /**
     * Returns the reserved guest once it has no lock {@code migrate}, or the time is over. Between attempts the guest is not reserved,
     * because the migration service needs it to remove the lock.
     */
    static GuestHandle await(Reservation reservation, Duration timeout) throws GuestException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            var guest = reservation.acquire(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
            boolean ready = false;
            try {
                ready = !"migrate".equals(guest.settings().get("lock")) || System.nanoTime() - deadline >= 0;
            } finally {
                if (!ready) {
                    guest.close();
                }
            }
            if (ready) {
                return guest;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }
}
