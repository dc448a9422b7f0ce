package org.quorate.guest.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.view.GuestEntry;
import org.quorate.support.Overlapping;

/** Polls the runtimes: publishes measurements, cleans up after guests that have exited, and collects findings. One thread polls. */
final class GuestMonitor {
    private static final Logger LOG = System.getLogger(GuestMonitor.class.getName());

    private final GuestHost host;
    private final GuestMeasurements measurements;
    private final Executor cleaner;
    private final HaltedGuests halted;

    /** The guests that were running when they were last polled or released. */
    private final Set<GuestId> running = new HashSet<>();

    private final Map<GuestId, Finding> failedCleanups = new ConcurrentHashMap<>();
    private Set<GuestId> strays = Set.of();
    private volatile List<Finding> findings = List.of();

    /** Takes an executor for cleanups, which can block on storage. */
    GuestMonitor(GuestHost host, GuestMeasurements measurements, HaltedGuests halted, Executor cleaner) {
        this.halted = halted;
        this.host = host;
        this.measurements = measurements;
        this.cleaner = cleaner;
    }

    List<Finding> findings() {
        return findings;
    }

    /** Polls a guest whose reservation has just ended. */
    void poll(GuestId guest) {
        if (isRenaming()) {
            return;
        }
        try {
            running.remove(guest);
            var activity = host.runtime(guest.type()).activity(guest.id());
            GuestClaims.restore(host, activity.isPresent() ? List.of(guest) : List.of());
            observe(guest, activity, host.active().guests());
        } catch (GuestException e) {
            LOG.log(Level.DEBUG, "cannot poll {0}: {1}", guest, e.getMessage()); // the next round reports it
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Until the files have moved, every running guest would look like that of another node. */
    private static boolean isRenaming() {
        return NodeLifecycle.current().isRenaming();
    }

    void pollAll() {
        if (isRenaming()) {
            return;
        }
        var found = new ArrayList<Finding>();
        var newStrays = new HashSet<GuestId>();
        var local = host.files().entries(host.files().node()).toList();
        measurements.beginRound();
        for (var type : GuestType.values()) {
            try {
                poll(type, local.stream().filter(guest -> guest.type() == type).toList(), found, newStrays);
            } catch (GuestException e) {
                found.add(Finding.ofNode(
                        Severity.WARNING,
                        "the state of the " + type.id() + " guests is unknown",
                        String.valueOf(e.getMessage())));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
        GuestClaims.dropUnused(host);
        measurements.endRound();
        found.addAll(failedCleanups.values());
        strays = newStrays;
        findings = List.copyOf(found);
    }

    private void poll(GuestType type, List<GuestEntry> local, List<Finding> found, Set<GuestId> newStrays)
            throws GuestException, InterruptedException {
        // Each guest that this node has started or received has a record, so a node without guests calls no runtime.
        var recorded = Set.copyOf(host.active().guests());
        var guests = Stream.concat(recorded.stream(), running.stream())
                .filter(guest -> guest.type() == type)
                .collect(Collectors.toCollection(HashSet::new));
        if (guests.isEmpty() && local.isEmpty()) {
            return;
        }
        var runtime = host.runtime(type);
        if (!local.isEmpty() && !host.proxmox().startsGuests()) {
            runtime.unavailable()
                    .ifPresent(problem -> found.add(Finding.ofNode(
                            Severity.WARNING,
                            "this node cannot run "
                                    + new GuestId(type, local.getFirst().id())
                                    + (local.size() > 1 ? " and " + (local.size() - 1) + " more" : ""),
                            problem)));
        }
        var processes = runtime.running();
        processes.forEach(id -> guests.add(new GuestId(type, id)));
        host.proxmox().mayRun(type).forEach(id -> guests.add(new GuestId(type, id)));
        GuestClaims.restore(
                host,
                recorded.stream()
                        .filter(guest -> guest.type() == type && processes.contains(guest.id()))
                        .toList());
        var active =
                guests.stream().filter(guest -> processes.contains(guest.id())).toList();
        var activities = Overlapping.map(active, guest -> activity(runtime, guest));
        for (int i = 0; i < active.size(); i++) {
            var guest = active.get(i);
            var activity = activities.get(i);
            var file = observe(guest, activity, recorded);
            if (file.isPresent() && activity.isPresent()) {
                halted.observe(file.get(), activity.get()).ifPresent(found::add);
            }
            // During a migration, both nodes have a process for a moment. Only a process that stays is reported.
            if (activity.isPresent()
                    && file.isEmpty()
                    && !host.files().mayReturn(guest)
                    && !host.reservations().isHeld(guest)) {
                newStrays.add(guest);
                if (strays.contains(guest)) {
                    found.add(stray(guest));
                }
            }
        }
        for (var guest : guests) {
            if (!processes.contains(guest.id())) {
                observe(guest, Optional.empty(), recorded);
            }
        }
        local.forEach(entry -> pollIdle(entry, guests, found));
    }

    /** A guest that is not among the observed ones is stopped, which takes no call, file or thread to confirm. */
    private void pollIdle(GuestEntry entry, Set<GuestId> observed, List<Finding> found) {
        var guest = new GuestId(entry.type(), entry.id());
        if (!observed.contains(guest)) {
            measurements.keepStopped(entry);
        }
        if (GuestFile.isClaim(entry.config()) && isAbandoned(guest)) {
            found.add(Finding.ofNode(
                    Severity.WARNING,
                    guest + " is incomplete, because its creation was interrupted",
                    "run " + guest.command("destroy", "--skiplock 1") + " on this node, and create it again"));
        }
    }

    /** One process whose state cannot be read must not hide the others. */
    private static Optional<GuestActivity> activity(ContainedRuntime runtime, GuestId guest)
            throws InterruptedException {
        try {
            return runtime.activity(guest.id());
        } catch (GuestException _) {
            return Optional.of(new GuestActivity(0, "unknown", Map.of()));
        }
    }

    private Finding stray(GuestId guest) {
        var file = host.files().find(guest.id());
        var locked = file.isPresent() && file.get().settings().containsKey("lock");
        return Finding.ofNode(
                Severity.CRITICAL,
                guest + " has a process on this node, but "
                        + file.map(other -> "belongs to node " + other.node()).orElse("has no configuration"),
                "two processes can corrupt shared disks; run " + guest.command("stop", locked ? "--skiplock 1" : "")
                        + " on this node");
    }

    /** Reads the file again, because the creation may just have ended. Proxmox VE creates its guests without a reservation. */
    private boolean isAbandoned(GuestId guest) {
        return !host.proxmox().startsGuests()
                && !host.reservations().isHeld(guest)
                && host.files()
                        .read(guest, host.files().node())
                        .filter(GuestFile::isClaim)
                        .isPresent();
    }

    /** Returns the guest's file, if it belongs to this node. */
    private Optional<GuestFile> observe(GuestId guest, Optional<GuestActivity> activity, Collection<GuestId> recorded)
            throws GuestException {
        if (activity.isPresent()) {
            running.add(guest);
        } else if ((running.contains(guest) || recorded.contains(guest))
                && host.reservations().tryAcquire(guest, "cleanup")) {
            boolean exited = running.remove(guest);
            cleaner.execute(() -> cleanUp(guest, exited));
        }
        var file = host.files().read(guest, host.files().node());
        if (file.isPresent()) {
            measurements.publish(
                    file.get(),
                    activity,
                    activity.isEmpty() && host.proxmox().activity(guest).isPresent());
        }
        return file;
    }

    /** Runs with the reservation, and releases it without another poll. */
    private void cleanUp(GuestId guest, boolean exited) {
        try {
            // An operation may have started or stopped the guest since the poll.
            if (host.activity(guest).isEmpty()) {
                if (exited && host.active().guests().contains(guest)) {
                    host.record(guest, "exited", org.quorate.events.Severity.INFO, guest + " stopped by itself");
                    new Snippets(host, guest).runHook("post-stop", _ -> {});
                }
                new ReservedGuest(host, guest).cleanUp(_ -> {});
            }
            failedCleanups.remove(guest);
        } catch (GuestException e) {
            failedCleanups.put(
                    guest,
                    Finding.ofNode(Severity.WARNING, "cannot clean up after " + guest, String.valueOf(e.getMessage())));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            host.reservations().release(guest);
        }
    }
}
