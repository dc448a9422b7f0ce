package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.quorate.access.UserConfig;
import org.quorate.guest.GuestException;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.demand.NodeStart;
import org.quorate.tasks.Cancellation;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Starts the {@code onboot} guests once per boot of the machine, as soon as the node is quorate, knows that its files are current, and has their storage.
 *
 * @param waits receives the current reasons why guests wait
 */
record ColdStart(GuestHost host, BulkRequests bulk, Consumer<List<Finding>> waits) {
    private static final Logger LOG = System.getLogger(ColdStart.class.getName());
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration STORAGE_POLL = Duration.ofSeconds(3);
    private static final int MAX_PLUGIN_POLLS = 60;
    private static final String STORAGE_REMEDY = "make the storage available; the start then continues";
    private static final String NODES_REMEDY =
            "the start then continues; 'pvenode startall' does not wait, and can corrupt the disks of a guest that runs elsewhere";
    private static final Pattern DELAY = Pattern.compile("(?m)^startall-onboot-delay:[ \\t]*([0-9]{1,6})\\s*$");

    /** Blocks until the task has been started or is not needed. If the node stops first, its next run continues. */
    void run() {
        var boot = bulk.boot();
        try {
            if (boot.isDue() && host.proxmox().startsGuests()) {
                LOG.log(Level.INFO, "onboot guests are left to Proxmox VE's pve-guests.service");
                boot.finish();
            }
            if (!boot.isDue()) {
                return;
            }
            NodeStart.await();
            awaitQuorum(host.files().tree(), bulk.pause());
            if (bulk.startable(false, id -> !boot.isSettled(id), _ -> {}).isEmpty()) {
                boot.finish();
            } else {
                bulk.tasks().run(BulkRequests.START_ALL, "", UserConfig.AUTOMATIC, log -> {
                    try (var _ = Cancellation.interruptible()) {
                        startGuests(log);
                    } finally {
                        if (Cancellation.isRequested()) {
                            boot.finish(); // A restart of the node's process must not undo the operator's decision.
                        }

                        waits.accept(List.of());
                    }
                });
            }
        } catch (GuestException e) {
            LOG.log(Level.ERROR, "onboot guests are not started: {0}", e.getMessage());
        } catch (InterruptedException _) {
            // the bundle is stopping
        }
    }

    private void startGuests(Consumer<String> log) throws GuestException, InterruptedException {
        var boot = bulk.boot();
        awaitGate(log);
        var delay = DELAY.matcher(
                new String(host.files().bytes("nodes/" + host.files().node() + "/config"), UTF_8));
        if (delay.find()) {
            log.accept("waiting " + delay.group(1) + " s (startall-onboot-delay)");
            bulk.pause().sleep(Duration.ofSeconds(Long.parseLong(delay.group(1))));
        }
        var guests = bulk.startable(false, id -> !boot.isSettled(id), log);
        for (int poll = 0; poll < MAX_PLUGIN_POLLS && !hasPlugins(guests); poll++) {
            bulk.pause().sleep(POLL);
        }
        var failed = startAsStorageAppears(guests, log);
        // A node that stops loses these services first. Its next run starts the remaining guests.
        if (failed.isEmpty() || hasPlugins(guests)) {
            boot.finish();
        }
        BulkRequests.requireSuccess(failed, "start");
    }

    private void awaitGate(Consumer<String> log) throws InterruptedException {
        var obstacle = host.gate().obstacle();
        obstacle.ifPresent(reason -> report("the onboot guests wait: " + reason, log));
        while (obstacle.isPresent()) {
            waits.accept(List.of(finding("the onboot guests wait: " + obstacle.get(), STORAGE_REMEDY)));
            bulk.pause().sleep(POLL);
            obstacle = host.gate().obstacle();
        }
        waits.accept(List.of());
    }

    /** Goes through the startup order repeatedly, each time with the guests that had to wait. Names those that failed. */
    private List<String> startAsStorageAppears(List<GuestFile> all, Consumer<String> log)
            throws GuestException, InterruptedException {
        var failures = new ArrayList<String>();
        var waiting = new HashMap<Long, Finding>();
        var guests = all;
        while (true) {
            var check = new StorageCheck(host);
            failures.addAll(bulk.start(
                    guests, log, guest -> admit(guest, check, waiting, log), (guest, _) -> start(guest, log)));
            if (waiting.isEmpty()) {
                return failures;
            }
            waits.accept(waiting.values().stream()
                    .distinct()
                    .sorted(Comparator.comparing(Finding::toString))
                    .toList());
            bulk.pause().sleep(STORAGE_POLL);
            guests = bulk.startable(
                    false, id -> waiting.containsKey(id) && !bulk.boot().isSettled(id), _ -> {});
            waiting.keySet()
                    .retainAll(guests.stream().map(file -> file.guest().id()).toList());
        }
    }

    /** Returns whether a guest may start now. Keeps the reasons of the waiting guests, and logs each new one. */
    private boolean admit(GuestId guest, StorageCheck check, Map<Long, Finding> waiting, Consumer<String> log)
            throws GuestException, InterruptedException {
        var file = host.files().read(guest, host.files().node());
        var outage = file.isPresent() ? check.outage(file.get()) : Optional.<String>empty();
        if (outage.isPresent()) {
            var reason = " waits for its storage: " + outage.get();
            return hold(
                    guest, reason, finding("the onboot guest " + guest.id() + reason, STORAGE_REMEDY), waiting, log);
        }
        var obstacle = staleCopy(guest);
        if (obstacle.isPresent() && !waiting.containsKey(guest.id())) {
            awaitQuorum(host.files().tree(), bulk.pause()); // a change of the membership must not upset the order
            obstacle = staleCopy(guest);
        }
        if (obstacle.isPresent()) {
            return hold(
                    guest,
                    " waits: " + obstacle.get(),
                    finding("onboot guests wait: " + obstacle.get(), NODES_REMEDY),
                    waiting,
                    log);
        }
        waiting.remove(guest.id());
        return true;
    }

    private Optional<String> staleCopy(GuestId guest) throws GuestException {
        var file = host.files().read(guest, host.files().node());
        return file.isEmpty() || bulk.boot().isSettled(guest.id())
                ? Optional.empty()
                : new StaleCopyGuard(host, bulk.memberships().ha()).obstacle(file.get());
    }

    private static boolean hold(
            GuestId guest, String reason, Finding finding, Map<Long, Finding> waiting, Consumer<String> log) {
        if (!finding.equals(waiting.put(guest.id(), finding))) {
            report(guest + reason, log);
        }
        return false;
    }

    private static Finding finding(String reason, String remedy) {
        return Finding.ofNode(Severity.WARNING, reason, remedy);
    }

    private static void report(String message, Consumer<String> log) {
        LOG.log(Level.INFO, message);
        log.accept(message);
    }

    /** The bundles of the runtimes and of storage may start after this one. */
    private boolean hasPlugins(List<GuestFile> guests) {
        return host.storage().get().isPresent()
                && guests.stream()
                        .allMatch(file ->
                                host.runtimes().apply(file.guest().type()).isPresent());
    }

    private void start(GuestId guest, Consumer<String> log) throws GuestException, InterruptedException {
        awaitQuorum(host.files().tree(), bulk.pause());
        while (staleCopy(guest).isPresent()) { // the quorum was lost after the guest had been admitted
            bulk.pause().sleep(POLL);
        }
        try (var reserved = host.reserve(guest, "start", GuestHost.BUSY_TIMEOUT)) {
            if (bulk.boot().isSettled(guest.id()) || bulk.memberships().isHaManaged(guest)) {
                log.accept("skipping " + guest + ", which has been stopped or added to HA in the meantime");
                return;
            }
            if (host.files().read(guest, host.files().node()).isEmpty()) {
                log.accept("skipping " + guest + ", which has moved to another node in the meantime");
                return;
            }
            if ("backup".equals(reserved.settings().get("lock"))) {
                log.accept(guest + ": removing the lock of a backup that the reboot ended");
                reserved.update(Map.of("lock", ""));
            }
            reserved.start(line -> log.accept(guest + ": " + line));
            bulk.boot().settle(guest.id());
        }
    }

    /** Waits until the node is quorate, has caught up and has replayed its own changes, so that it lists the guests that are here now. */
    static void awaitQuorum(ClusterTree tree, BulkRequests.Pause pause) throws InterruptedException {
        while (true) {
            try {
                if (tree.status().quorate()) {
                    ClusterTree.await(tree.sync());
                    if (!new GuestConflicts(tree).isMerging()) {
                        return;
                    }
                }
            } catch (TreeException _) {
                // the membership is changing
            }
            pause.sleep(POLL);
        }
    }
}
