package org.quorate.guest.service;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Component;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;

/** Lets one operation at a time use a guest on this node. Has no references, so it outlives the replacement of other bundles. */
@Component(service = Reservations.class, immediate = true)
public final class Reservations {
    private final Map<Long, String> operations = new HashMap<>();

    synchronized void acquire(GuestId guest, String operation, Duration timeout)
            throws GuestException, InterruptedException {
        long start = System.nanoTime();
        while (!tryAcquire(guest, operation)) {
            long remaining = TimeUnit.NANOSECONDS.convert(timeout) - (System.nanoTime() - start);
            if (remaining <= 0) {
                throw new GuestException(
                        Kind.CONFLICT,
                        guest + " is in use by another operation (" + operations.get(guest.id())
                                + "); try again when it has ended");
            }
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
    }

    synchronized boolean tryAcquire(GuestId guest, String operation) {
        return operations.putIfAbsent(guest.id(), operation) == null;
    }

    synchronized boolean isHeld(GuestId guest) {
        return operations.containsKey(guest.id());
    }

    synchronized void release(GuestId guest) {
        operations.remove(guest.id());
        notifyAll();
    }
}
