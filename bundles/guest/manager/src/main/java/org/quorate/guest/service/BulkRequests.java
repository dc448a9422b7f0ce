package org.quorate.guest.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.order.Startup;
import org.quorate.guest.order.StartupOrder;
import org.quorate.ha.HighAvailability;
import org.quorate.pve.formats.Values;
import org.quorate.support.Overlapping;
import org.quorate.tasks.Cancellation;

/** Starts or stops the guests of this node in their {@code startup} order. The failure of one guest does not end a run. */
record BulkRequests(GuestHost host, Memberships memberships, GuestTasks tasks, BootRecord boot, Pause pause) {
    static final String START_ALL = "startall";

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(180);
    private static final Duration VM_DELAY = Duration.ofSeconds(3);
    private static final int MAX_DEFAULT_WORKERS = 8;

    /** Waits; tests replace it. */
    @FunctionalInterface
    interface Pause {
        void sleep(Duration duration) throws InterruptedException;
    }

    /** What a run does with one guest. */
    @FunctionalInterface
    interface Step {
        void run(GuestId guest, Startup startup) throws GuestException, InterruptedException;
    }

    /** Decides at a guest's turn whether a start takes it. */
    @FunctionalInterface
    interface Admission {
        boolean admits(GuestId guest) throws GuestException, InterruptedException;
    }

    String startAll(Caller caller, Map<String, String> request) throws GuestException {
        var parameters = new Parameters(START_ALL, request);
        var selected = select(caller, parameters);
        boolean force = parameters.flag("force", false);
        parameters.requireNoOthers();
        return tasks.run(START_ALL, "", caller.getName(), log -> {
            var guests = startable(force, selected, log);
            var failed = start(guests, log, _ -> true, (guest, _) -> {
                try (var reserved = host.reserve(guest, "start", GuestHost.BUSY_TIMEOUT)) {
                    StaleCopyGuard.warn(host, host.files().local(guest), log);
                    reserved.start(line -> log.accept(guest + ": " + line));
                    boot.settle(guest.id());
                }
            });
            requireSuccess(failed, "start");
        });
    }

    /** Lists the guests that a start-all takes. */
    List<GuestFile> startable(boolean force, LongPredicate selected, Consumer<String> log) throws GuestException {
        var guests = new ArrayList<GuestFile>();
        for (var file : host.files().readAll(host.files().node())) {
            if (selected.test(file.guest().id())
                    && (force || file.isSet("onboot"))
                    && !file.isSet("template")
                    && !isLeftToHa(file.guest(), log)) {
                guests.add(file);
            }
        }
        return guests;
    }

    /** Starts guests, and names those that failed. */
    List<String> start(List<GuestFile> guests, Consumer<String> log, Admission admission, Step step)
            throws GuestException, InterruptedException {
        var startups = startups(guests, log);
        var workers = new Workers(maxWorkers(), log, this::outage);
        int remaining = guests.size();
        try (var _ = Cancellation.interruptible()) {
            for (var group : order(startups).start()) {
                for (var guest : group) {
                    remaining--;
                    if (admission.admits(guest)) {
                        var startup = startups.getOrDefault(guest, Startup.NONE);
                        workers.launch(guest, "starting " + guest, () -> step.run(guest, startup));
                        if (remaining > 0) {
                            pauseAfter(guest, startup, workers, log);
                        }
                    }
                }
                workers.awaitTurns();
            }
            workers.awaitAll();
        } finally {
            if (Cancellation.isRequested()) {
                workers.awaitRest(); // A start that has begun is completed.
            }
            workers.interrupt();
        }
        return workers.failed();
    }

    String stopAll(Caller caller, Map<String, String> request) throws GuestException {
        var parameters = new Parameters("stopall", request);
        var selected = select(caller, parameters);
        var timeout = parameters.seconds("timeout", STOP_TIMEOUT);
        boolean force = parameters.flag("force-stop", true);
        parameters.requireNoOthers();
        boolean all = Values.list(request.getOrDefault("vms", "")).isEmpty();
        return tasks.run("stopall", "", caller.getName(), log -> {
            if (all) {
                boot.finish();
                tasks.abort(START_ALL, "", "stopall");
            }
            Step shutdown = (guest, startup) -> {
                var down = startup.down().orElse(timeout);
                try (var reserved = host.reserve(guest, "shutdown", down.plus(GuestHost.BUSY_TIMEOUT))) {
                    // A machine that powers off must also shut down its locked guests.
                    if (!caller.isRoot()) {
                        host.files().anywhere(guest).requireUnlocked();
                    }
                    reserved.shutdown(down, force, log);
                }
            };
            // At a shutdown of the machine, the storage services stop as soon as this task has ended.
            Runnable haServices =
                    () -> memberships.ha().get().filter(_ -> all).ifPresent(HighAvailability::followMachineShutdown);
            stop(stoppable(selected, log), log, shutdown, haServices);
        });
    }

    private List<GuestFile> stoppable(LongPredicate selected, Consumer<String> log)
            throws GuestException, InterruptedException {
        var files = host.files().readAll(host.files().node()).stream()
                .filter(file -> selected.test(file.guest().id()))
                .toList();
        boot.settle(files.stream().map(file -> file.guest().id()).toList());
        // The reservations are read first, because a start that ends in between must be found by its process.
        var candidates = files.stream()
                .map(GuestFile::guest)
                .filter(host.reservations()::isHeld)
                .collect(Collectors.toCollection(HashSet::new));
        for (var type :
                files.stream().map(file -> file.guest().type()).distinct().toList()) {
            try {
                host.runtime(type).running().forEach(id -> candidates.add(new GuestId(type, id)));
            } catch (GuestException _) {
                files.stream()
                        .map(GuestFile::guest)
                        .filter(guest -> guest.type() == type)
                        .forEach(candidates::add);
            }
        }
        var queried =
                files.stream().filter(file -> candidates.contains(file.guest())).toList();
        var running = Overlapping.map(queried, file -> mayRun(file.guest()));
        var guests = new ArrayList<GuestFile>();
        for (int i = 0; i < queried.size(); i++) {
            if (running.get(i) && !isLeftToHa(queried.get(i).guest(), log)) {
                guests.add(queried.get(i));
            }
        }
        return guests;
    }

    /** A reserved guest may be about to start. If the state is unknown, the guest's own step reports why. */
    private boolean mayRun(GuestId guest) throws InterruptedException {
        try {
            return host.reservations().isHeld(guest)
                    || host.runtime(guest.type()).activity(guest.id()).isPresent();
        } catch (GuestException _) {
            return true;
        }
    }

    private boolean isLeftToHa(GuestId guest, Consumer<String> log) throws GuestException {
        boolean managed = memberships.isHaManaged(guest);
        if (managed) {
            log.accept("skipping " + guest + ", which HA manages");
        }
        return managed;
    }

    private static LongPredicate select(Caller caller, Parameters parameters) throws GuestException {
        var ids = new TreeSet<Long>();
        for (var id : parameters.list("vms")) {
            if (!id.matches("[0-9]{1,9}")) {
                throw parameters.invalid("vms must be a list of guest IDs");
            }
            ids.add(Long.valueOf(id));
        }
        if (ids.isEmpty()) {
            Privileges.require(caller, "/", "VM.PowerMgmt");
        }
        for (long id : caller.may("VM.PowerMgmt", "/") ? Set.<Long>of() : ids) {
            Privileges.require(caller, "/vms/" + id, "VM.PowerMgmt");
        }
        return id -> ids.isEmpty() || ids.contains(id);
    }

    /** Stops guests, and runs {@code next} as soon as only those with missing storage remain. */
    private void stop(List<GuestFile> guests, Consumer<String> log, Step step, Runnable next)
            throws GuestException, InterruptedException {
        var startups = startups(guests, log);
        var workers = new Workers(maxWorkers(), log, this::outage);
        try (var _ = Cancellation.interruptible()) {
            for (var group : order(startups).stop()) {
                for (var guest : group) {
                    workers.launch(
                            guest,
                            "stopping " + guest,
                            () -> step.run(guest, startups.getOrDefault(guest, Startup.NONE)));
                }
                workers.awaitTurns();
            }
            next.run();
            workers.awaitAll();
        } finally {
            workers.interrupt();
            if (Cancellation.isRequested()) {
                workers.awaitRest();
            }
        }
        requireSuccess(workers.failed(), "stop");
    }

    private Optional<String> outage(GuestId guest) throws InterruptedException {
        try {
            return new StorageCheck(host).outage(host.files().anywhere(guest));
        } catch (GuestException _) {
            return Optional.empty(); // The guest's own step reports it.
        }
    }

    private static Map<GuestId, Startup> startups(List<GuestFile> files, Consumer<String> log) {
        var startups = new HashMap<GuestId, Startup>();
        for (var file : files) {
            var startup = Startup.parse(file.settings().getOrDefault("startup", ""));
            if (startup.isEmpty()) {
                log.accept(file.guest() + ": startup is invalid and is ignored; use order=N,up=SECONDS,down=SECONDS");
            }
            startups.put(file.guest(), startup.orElse(Startup.NONE));
        }
        return startups;
    }

    private static StartupOrder<GuestId> order(Map<GuestId, Startup> startups) {
        return new StartupOrder<>(startups, Comparator.comparingLong(GuestId::id));
    }

    static void requireSuccess(List<String> failed, String action) throws GuestException {
        if (!failed.isEmpty()) {
            throw new GuestException(
                    Kind.FAILED, String.join(", ", failed) + " did not " + action + "; see the log of this task");
        }
    }

    /** An explicit delay counts from the moment at which the guest runs. The default one only spreads the load. */
    private void pauseAfter(GuestId guest, Startup startup, Workers workers, Consumer<String> log)
            throws InterruptedException {
        if (startup.up().isEmpty()) {
            pause.sleep(guest.isVm() ? VM_DELAY : Duration.ZERO);
        } else if (workers.await(guest)) {
            log.accept("waiting " + startup.up().get().toSeconds() + " s after " + guest);
            pause.sleep(startup.up().get());
        }
    }

    private int maxWorkers() throws GuestException {
        var configured = host.files().view().datacenter().options().getOrDefault("max_workers", "");
        return configured.matches("[1-9][0-9]{0,8}")
                ? Integer.parseInt(configured)
                : Math.clamp(Runtime.getRuntime().availableProcessors() - 1L, 1, MAX_DEFAULT_WORKERS);
    }
}
