package org.quorate.guest.service;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.storage.VolumeClaim;
import org.quorate.storage.Volumes;

/** Lets one operation at a time use a guest on this node. Has no references, so it outlives the replacement of other bundles. */
@Component(service = Reservations.class)
public final class Reservations {
    private final Map<Long, Holder> holders = new HashMap<>();

    /** By guest: the volumes that the current operation has claimed. */
    private final Map<Long, VolumeClaim> claims = new HashMap<>();

    /** The threads whose last reservation was cancelled. */
    private final Set<Thread> cancelled = Collections.newSetFromMap(new WeakHashMap<>());

    /**
     * By guest: the lock that keeps a reservation with its thread during an interrupt. Interrupting a thread that is blocked in a file
     * channel waits for that file system, so it must not hold this object's monitor.
     */
    private final Map<Long, Object> interrupts = new ConcurrentHashMap<>();

    /** An operation, and the thread that last used its reservation; null while the reservation is being passed to another thread. */
    private record Holder(String operation, @Nullable Thread thread, boolean cancelled) {}

    synchronized void acquire(GuestId guest, String operation, Duration timeout)
            throws GuestException, InterruptedException {
        if (!tryAcquire(guest, operation, timeout)) {
            throw new GuestException(
                    Kind.CONFLICT,
                    guest + " is in use by another operation (" + holder(guest).orElse("")
                            + "); try again when it has ended");
        }
    }

    synchronized boolean tryAcquire(GuestId guest, String operation, Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        while (!tryAcquire(guest, operation)) {
            long remaining = TimeUnit.NANOSECONDS.convert(timeout) - (System.nanoTime() - start);
            if (remaining <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
        return true;
    }

    synchronized boolean tryAcquire(GuestId guest, String operation) {
        cancelled.remove(Thread.currentThread());
        return holders.putIfAbsent(guest.id(), new Holder(operation, Thread.currentThread(), false)) == null;
    }

    /** Describes the reservations for an operator, ordered by guest. */
    synchronized List<String> describe() {
        return new TreeMap<>(holders)
                .entrySet().stream()
                        .map(held -> "guest " + held.getKey() + " is in use ("
                                + held.getValue().operation() + ")")
                        .toList();
    }

    synchronized boolean isHeld(GuestId guest) {
        return holders.containsKey(guest.id());
    }

    synchronized Optional<String> holder(GuestId guest) {
        return Optional.ofNullable(holders.get(guest.id())).map(Holder::operation);
    }

    /** Returns the volume claims of the operation that holds a guest. They end with the reservation. */
    synchronized VolumeClaim claim(GuestId guest, Volumes volumes) {
        var operation = holder(guest).orElseThrow(() -> new IllegalStateException(guest + " is not reserved"));
        return claims.computeIfAbsent(guest.id(), id -> volumes.claim(id, operation));
    }

    synchronized Optional<VolumeClaim> existingClaim(GuestId guest) {
        return Optional.ofNullable(claims.get(guest.id()));
    }

    /** Records which thread a cancellation interrupts. */
    void passTo(GuestId guest, @Nullable Thread thread) {
        synchronized (interruptLock(guest)) {
            synchronized (this) {
                holders.computeIfPresent(
                        guest.id(), (_, held) -> new Holder(held.operation(), thread, held.cancelled()));
            }
        }
    }

    private Object interruptLock(GuestId guest) {
        return interrupts.computeIfAbsent(guest.id(), _ -> new Object());
    }

    /** Interrupts the operation that holds a guest, unless it is exempt, and returns its name. */
    Optional<String> cancel(GuestId guest, Set<String> exempt) {
        return cancel(guest, operation -> !exempt.contains(operation));
    }

    /** Interrupts the operation that holds a guest if its name matches, and returns that name. */
    Optional<String> cancel(GuestId guest, Predicate<String> selected) {
        synchronized (interruptLock(guest)) {
            var held = markCancelled(guest, selected);
            held.map(Holder::thread).ifPresent(Thread::interrupt);
            return held.map(Holder::operation);
        }
    }

    private synchronized Optional<Holder> markCancelled(GuestId guest, Predicate<String> selected) {
        var held = holders.get(guest.id());
        if (held == null || !selected.test(held.operation())) {
            return Optional.empty();
        }
        holders.put(guest.id(), new Holder(held.operation(), held.thread(), true));
        return Optional.of(held);
    }

    synchronized boolean isCancelled(GuestId guest) {
        var held = holders.get(guest.id());
        return held != null && held.cancelled();
    }

    void release(GuestId guest) {
        synchronized (interruptLock(guest)) {
            remove(guest);
        }
    }

    private synchronized void remove(GuestId guest) {
        Optional.ofNullable(claims.remove(guest.id())).ifPresent(VolumeClaim::close);
        var held = holders.remove(guest.id());
        if (held != null && held.cancelled() && Thread.currentThread().equals(held.thread())) {
            Thread.interrupted(); // The cancellation must not reach the thread's next job.
            cancelled.add(Thread.currentThread());
        }
        notifyAll();
    }

    /** Implements {@link org.quorate.guest.GuestControl#cancellation}. */
    synchronized GuestException cancellation(InterruptedException interrupt) throws InterruptedException {
        if (!cancelled.remove(Thread.currentThread())) {
            throw interrupt;
        }
        return new GuestException(Kind.CONFLICT, "cancelled by a stop request", interrupt);
    }
}
