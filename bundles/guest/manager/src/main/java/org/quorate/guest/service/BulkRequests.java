package org.quorate.guest.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.order.Startup;
import org.quorate.guest.order.StartupOrder;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.Values;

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

    String startAll(Caller caller, Map<String, String> request) throws GuestException {
        var parameters = new Parameters(START_ALL, request);
        var selected = select(caller, parameters);
        boolean force = parameters.flag("force", false);
        parameters.requireNoOthers();
        return tasks.run(START_ALL, "", caller.getName(), log -> {
            var guests = startable(force, selected, log);
            start(guests, log, (guest, _) -> {
                try (var reserved = host.reserve(guest, "start", GuestHost.BUSY_TIMEOUT)) {
                    reserved.start(line -> log.accept(guest + ": " + line));
                }
            });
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

    void start(List<GuestFile> guests, Consumer<String> log, Step step) throws GuestException, InterruptedException {
        run(guests, true, log, step);
    }

    String stopAll(Caller caller, Map<String, String> request) throws GuestException {
        var parameters = new Parameters("stopall", request);
        var selected = select(caller, parameters);
        var timeout = parameters.seconds("timeout", STOP_TIMEOUT);
        boolean force = parameters.flag("force-stop", true);
        parameters.requireNoOthers();
        return tasks.run("stopall", "", caller.getName(), log -> {
            if (Values.list(request.getOrDefault("vms", "")).isEmpty()) {
                boot.finish();
                tasks.abort(START_ALL, "", "stopall");
            }
            var guests = new ArrayList<GuestFile>();
            for (var file : host.files().readAll(host.files().node())) {
                if (selected.test(file.guest().id())) {
                    boot.settle(file.guest().id());
                    if (mayRun(file.guest()) && !isLeftToHa(file.guest(), log)) {
                        guests.add(file);
                    }
                }
            }
            run(guests, false, log, (guest, startup) -> {
                var down = startup.down().orElse(timeout);
                try (var reserved = host.reserve(guest, "shutdown", down.plus(GuestHost.BUSY_TIMEOUT))) {
                    // A machine that powers off must also shut down its locked guests.
                    if (!caller.isRoot()) {
                        host.files().anywhere(guest).requireUnlocked();
                    }
                    reserved.shutdown(down, force, log);
                }
            });
        });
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

    private void run(List<GuestFile> files, boolean starting, Consumer<String> log, Step step)
            throws GuestException, InterruptedException {
        var startups = new HashMap<GuestId, Startup>();
        for (var file : files) {
            var startup = Startup.parse(file.settings().getOrDefault("startup", ""));
            if (startup.isEmpty()) {
                log.accept(file.guest() + ": startup is invalid and is ignored; use order=N,up=SECONDS,down=SECONDS");
            }
            startups.put(file.guest(), startup.orElse(Startup.NONE));
        }
        var order = new StartupOrder<>(startups, Comparator.comparingLong(GuestId::id));
        var workers = new Workers(maxWorkers(), log);
        int remaining = files.size();
        try {
            for (var group : starting ? order.start() : order.stop()) {
                for (var guest : group) {
                    var startup = startups.getOrDefault(guest, Startup.NONE);
                    workers.launch(
                            guest, (starting ? "starting " : "stopping ") + guest, () -> step.run(guest, startup));
                    if (starting && --remaining > 0) {
                        pauseAfter(guest, startup, workers, log);
                    }
                }
                workers.awaitAll();
            }
        } finally {
            workers.interrupt();
        }
        if (!workers.failed().isEmpty()) {
            throw new GuestException(
                    Kind.FAILED,
                    String.join(", ", workers.failed()) + " did not " + (starting ? "start" : "stop")
                            + "; see the log of this task");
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
        var configured = DatacenterConfig.parse(host.files().bytes(DatacenterConfig.FILE))
                .options()
                .getOrDefault("max_workers", "");
        return configured.matches("[1-9][0-9]{0,8}")
                ? Integer.parseInt(configured)
                : Math.clamp(Runtime.getRuntime().availableProcessors() - 1L, 1, MAX_DEFAULT_WORKERS);
    }
}
