package org.quorate.guest.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.pve.formats.GuestType;
import org.quorate.threads.Supervised;

/**
 * Starts a VM that completes a shutdown after its backup has given up waiting, because a shutdown request cannot be withdrawn. Holds neither the
 * VM's reservation nor its turn in the journal while it waits. Thread safe.
 */
final class LateShutdowns {
    private static final Logger LOG = System.getLogger(LateShutdowns.class.getName());
    private static final Duration PERIOD = Duration.ofHours(2);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final int ATTEMPTS = 24;

    private final GuestHost host;
    private final Memberships memberships;
    private final BootRecord boot;
    private final Map<GuestId, Thread> watchers = new ConcurrentHashMap<>();
    private volatile boolean closed;

    LateShutdowns(GuestHost host, Memberships memberships, BootRecord boot) {
        this.host = host;
        this.memberships = memberships;
        this.boot = boot;
    }

    /** Continues the waits of an earlier process, each with a new period. */
    void recover() {
        boot.guests(BootRecord.Restart.LATE).forEach(id -> watch(new GuestId(GuestType.QEMU, id)));
    }

    /** Begins the period of a VM that is recorded as late. */
    void watch(GuestId guest) {
        // A start uses storage, on which a virtual thread would block its carrier.
        var thread = Thread.ofPlatform().daemon().name("quorate-late-shutdown").unstarted(Supervised.logged(() -> {
            try {
                await(guest);
            } catch (InterruptedException _) {
                // The next process continues.
            } finally {
                watchers.remove(guest, Thread.currentThread());
            }
        }));
        watchers.put(guest, thread);
        thread.start();
    }

    private void await(GuestId guest) throws InterruptedException {
        long start = System.nanoTime();
        int failures = 0;
        while (!closed && isWatching(guest)) {
            try {
                step(guest, System.nanoTime() - start > PERIOD.toNanos());
                failures = 0;
                Thread.sleep(POLL);
            } catch (GuestException e) {
                if (++failures == ATTEMPTS && isWatching(guest)) {
                    var message = guest + " may stay stopped after its backup: " + e.getMessage();
                    LOG.log(Level.ERROR, message);
                    host.record(guest, "failed", Severity.ERROR, message);
                    boot.settle(guest.id());
                }
                Thread.sleep(RETRY);
                ColdStart.awaitQuorum(host.files().tree(), Thread::sleep);
            }
        }
    }

    private void step(GuestId guest, boolean expired) throws GuestException, InterruptedException {
        if ((expired || host.activity(guest).isEmpty()) && host.reservations().tryAcquire(guest, "start")) {
            try (var reserved = new ReservedGuest(host, guest)) {
                startIfExited(guest, reserved, line -> LOG.log(Level.INFO, guest + ": " + line));
                if (expired && isWatching(guest)) {
                    boot.settle(guest.id());
                }
            }
        }
    }

    /** Leaves an HA resource to HA, which may have stopped it in order to move it, and otherwise starts it. */
    void startIfExited(GuestId guest, ReservedGuest reserved, Consumer<String> log)
            throws GuestException, InterruptedException {
        if (isLate(guest) && host.activity(guest).isEmpty()) {
            host.files().sync(guest);
            if (!memberships.isHaManaged(guest) && !memberships.isStoppedByHa(guest) && isLate(guest)) {
                if (host.files().read(guest, host.files().node()).isPresent()) {
                    reserved.startUnchanged(Map.of(), log);
                    log.accept("started again after the late shutdown for a backup");
                } else {
                    host.files().find(guest.id()).ifPresent(this::reportMoved);
                }
            }
            boot.settle(guest.id());
        }
    }

    /** The new node knows nothing of the request. */
    private void reportMoved(GuestFile file) {
        var guest = file.guest();
        var message = guest + " has moved to node " + file.node() + " before it completed the shutdown for a backup;"
                + " if it powers off, run " + guest.command("start") + " there";
        LOG.log(Level.WARNING, message);
        host.record(guest, "failed", Severity.WARNING, message);
    }

    private boolean isWatching(GuestId guest) {
        return Thread.currentThread().equals(watchers.get(guest)) && isLate(guest);
    }

    private boolean isLate(GuestId guest) {
        return boot.restart(guest.id()).equals(Optional.of(BootRecord.Restart.LATE));
    }

    void close() {
        closed = true;
        watchers.values().forEach(Thread::interrupt);
    }
}
