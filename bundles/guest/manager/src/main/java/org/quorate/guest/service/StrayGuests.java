package org.quorate.guest.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.support.StagedGuests;

/**
 * Pauses the guests that run on this node although they belong to another one, as a merge can reveal. The other node may run them too.
 * Pausing ends their writes at once and loses nothing, so the operator can decide which process survives.
 */
final class StrayGuests {
    private static final Logger LOG = System.getLogger(StrayGuests.class.getName());
    private static final long GATHER_MILLIS = 100;
    private static final long REPLAY_POLL_MILLIS = 200;

    /** During these operations, a guest has a process on two nodes, and the operation itself pauses one. */
    private static final Set<String> MOVES = Set.of("migration", "HA move");

    private final GuestHost host;
    private final ScheduledExecutorService timer;
    private final StagedGuests staged;
    private final AtomicBoolean scheduled = new AtomicBoolean();

    StrayGuests(GuestHost host, ScheduledExecutorService timer, StagedGuests staged) {
        this.host = host;
        this.timer = timer;
        this.staged = staged;
    }

    /** Schedules {@link #pauseAll}, after a change of the files. Does not block. */
    void changed() {
        checkAfter(GATHER_MILLIS);
    }

    private void checkAfter(long millis) {
        try {
            if (scheduled.compareAndSet(false, true)) {
                var _ = timer.schedule(this::pauseAll, millis, TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException _) {
            // the bundle is stopping
        }
    }

    /** Pauses each stray process. */
    void pauseAll() {
        scheduled.set(false);
        try {
            var guests = new HashSet<>(host.active().guests());
            guests.removeIf(guest ->
                    host.files().tree().has(guest.type().path(host.files().node(), guest.id())));
            // The cluster's guest with the ID of one that awaits its import is another guest, with other disks.
            guests.removeIf(guest -> staged.has(guest.type().path(host.files().node(), guest.id())));
            for (var guest : guests) {
                if (host.files().mayReturn(guest)) {
                    checkAfter(REPLAY_POLL_MILLIS); // the replay can end as a conflict, which changes no guest's file
                } else {
                    pause(guest);
                }
            }
        } catch (GuestException e) {
            LOG.log(Level.WARNING, "cannot check whether the running guests belong to this node: {0}", e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void pause(GuestId guest) throws InterruptedException {
        var reservations = host.reservations();
        boolean reserved = reservations.tryAcquire(guest, "pause");
        try {
            // A backup or a replication run can hold the guest for hours, so this does not wait for the reservation.
            var owner = host.files()
                    .find(guest.id())
                    .map(GuestFile::node)
                    .filter(node -> !node.equals(host.files().node()));
            if (owner.isEmpty()
                    || reservations.holder(guest).filter(MOVES::contains).isPresent()) {
                return;
            }
            if (NodeLifecycle.current()
                    .isRenaming()) { // after the read, because the owner may be this node's other name
                checkAfter(REPLAY_POLL_MILLIS);
                return;
            }
            var runtime = host.runtime(guest.type());
            if (runtime.activity(guest.id())
                    .filter(activity -> activity.state().equals("running"))
                    .isPresent()) {
                runtime.pause(guest.id(), true);
                var message =
                        guest + " was paused, because it belongs to node " + owner.get() + " and may run there too";
                LOG.log(Level.ERROR, "{0}; run {1} on this node", message, guest.command("stop"));
                host.record(guest, "suspended", Severity.ERROR, message);
            }
        } catch (GuestException e) {
            LOG.log(Level.ERROR, "{0} belongs to another node and cannot be paused: {1}", guest, e.getMessage());
        } finally {
            if (reserved) {
                reservations.release(guest);
            }
        }
    }
}
