package org.quorate.guest.service;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;

/** Powers a guest off, whatever other operation holds its reservation. */
record ForcedStop(GuestHost host, GuestId guest) {
    private static final String OPERATION = "stop";

    /** These operations end the guest's process by themselves, or only look at it. */
    private static final Set<String> STOPS = Set.of(OPERATION, "HA stop", "HA monitor", "cleanup");

    /** How long another operation may take to finish before it is cancelled. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** How long a cancelled operation may take to roll back. */
    private static final Duration ROLLBACK = Duration.ofSeconds(6);

    private static final long POLL_MILLIS = 100;

    /** Returns whether the guest's lock belongs to a migration from this node, which the stop can cancel. */
    boolean isMigrating() throws GuestException {
        return host.reservations().isHeld(guest) && hasMigrationLock();
    }

    private boolean hasMigrationLock() throws GuestException {
        return host.files()
                .read(guest, host.files().node())
                .map(file -> file.settings().get("lock"))
                .equals(Optional.of("migrate"));
    }

    /** Cancels the operation that holds the guest, and returns whether there was one. */
    boolean cancel(Consumer<String> log) {
        var operation = host.reservations().cancel(guest, STOPS);
        operation.ifPresent(name -> log.accept("cancelling another operation (" + name + ")"));
        return operation.isPresent();
    }

    void perform(Consumer<String> log) throws GuestException, InterruptedException {
        boolean local = host.files().read(guest, host.files().node()).isPresent();
        if (host.reservations().tryAcquire(guest, OPERATION, GRACE) || takeOver(log)) {
            try (var reserved = new ReservedGuest(host, guest)) {
                reserved.shutdown(Duration.ZERO, true, log);
            }
        } else {
            log.accept("the other operation has not ended; stopping " + guest + " regardless");
            cancel(log);
            host.runtime(guest.type()).stop(guest.id()); // The monitor deactivates the volumes later.
            host.record(guest, "stopped", Severity.INFO, guest + " was stopped");
        }
        var owner = host.files().find(guest.id()).map(GuestFile::node);
        if (local && owner.isPresent() && !owner.get().equals(host.files().node())) {
            throw new GuestException(
                    Kind.CONFLICT, guest + " has just moved to node " + owner.get() + "; stop it there");
        }
    }

    /** Returns whether the guest is reserved. Lets a migration roll back first, because that resumes or restarts the guest. */
    private boolean takeOver(Consumer<String> log) throws GuestException, InterruptedException {
        long deadline = System.nanoTime() + ROLLBACK.toNanos();
        boolean cancelled = cancel(log);
        while (cancelled && hasMigrationLock() && deadline - System.nanoTime() > 0) {
            Thread.sleep(POLL_MILLIS);
        }
        return host.reservations().tryAcquire(guest, OPERATION, Duration.ofNanos(deadline - System.nanoTime()));
    }
}
