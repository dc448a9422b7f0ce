package org.quorate.ha.control;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.events.EventTypes;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Duty;
import org.quorate.ha.manager.LocalState;
import org.quorate.ha.manager.LocalState.Condition;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Readiness;
import org.quorate.ha.manager.Report;
import org.quorate.ha.manager.Site;
import org.quorate.ha.manager.Sites;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.tree.TreeException;

/** The services on this node. Each has at most one agent call under way, and no method waits for one. Thread safe. */
final class LocalServices {
    /** A stopped service is probed this many times less often than a running one; an operator may start it by hand. */
    private static final int SELDOM = 6;

    /** After running this long, a service's earlier failures are forgotten. */
    private static final long SETTLED_NANOS = Duration.ofMinutes(1).toNanos();

    /** How long a guest may take to shut down, unless the operator says otherwise. */
    private static final long STOP_SECONDS = 60;

    private final Place self;
    private final HaStore store;
    private final Ports.Agents agents;
    private final Ports.Host host;
    private final long intervalNanos;
    private final LocalGuests guests;
    private final Runnable progress;

    /** Guarded by this. */
    private final Map<String, Known> services = new TreeMap<>();

    /** When the stopped guests were last queried together. Guarded by this. */
    private long queriedNanos;

    /** When the next call is due, as of the last {@link #follow}. Guarded by this. */
    private long dueNanos;

    /** Whether a service needs attention, or has changed its state since the last {@link #follow} began. Guarded by this. */
    private boolean unsettled = true;

    private static final class Known {
        LocalState state = LocalState.UNKNOWN;

        /** The call that is under way. */
        @Nullable
        Duty call;

        /** The options of this node's claim. They outlive a lost claim until the service has stopped. */
        @Nullable
        Map<String, String> claimed;

        /** Whether the service has run here since it was claimed, so that no other node can have started it. */
        boolean established;

        /** Whether the service is a guest. */
        boolean guest;

        /** Whether {@link #end} has begun to stop this service, so that it must not start. */
        boolean ending;

        /** Whether the call under way was aborted, so that its result says nothing. */
        boolean aborted;

        /** Whether a poll has skipped the service because of the call under way. */
        boolean skipped;

        /** The timeout of the guest's stop that is under way. */
        long stopSeconds;

        long sinceNanos;
        long calledNanos;
        long beganNanos;

        boolean mayRun() {
            return call == Duty.START || state.mayRun();
        }

        /** Returns whether this is a stopped guest whose state another probe with that result would not change. */
        boolean isIdleGuest() {
            return guest
                    && call == null
                    && state.condition() == Condition.STOPPED
                    && state.failures() == 0
                    && !state.refused();
        }
    }

    /** Probes running services at the given interval. {@code progress} runs after the duty for each service. */
    LocalServices(Place self, Ports ports, Duration interval, Runnable progress) {
        this.progress = progress;
        this.self = self;
        this.store = ports.store();
        this.agents = ports.agents();
        this.host = ports.host();
        this.intervalNanos = interval.toNanos();
        this.queriedNanos = host.nanos();
        this.guests = new LocalGuests(self, ports, this);
    }

    private Known known(String id) {
        return services.computeIfAbsent(id, _ -> {
            var known = new Known();
            known.sinceNanos = host.nanos();
            known.calledNanos = known.sinceNanos;
            return known;
        });
    }

    /** Returns the last question about each service that this node has answered. */
    synchronized Map<String, Long> answers() {
        var answers = new TreeMap<String, Long>();
        services.forEach((id, known) -> known.state.report().ifPresent(_ -> answers.put(id, known.state.answered())));
        return answers;
    }

    /** Returns the reports by service. */
    synchronized Map<String, Report> reports() {
        var reports = new TreeMap<String, Report>();
        services.forEach((id, known) -> known.state.report().ifPresent(report -> reports.put(id, report)));
        return reports;
    }

    /** Returns the services that may be running here. */
    synchronized Set<String> mayRun() {
        var ids = new TreeSet<>(services.keySet());
        ids.removeIf(id -> !known(id).mayRun());
        return ids;
    }

    /** Takes in the configured and the claimed services, and returns whether this node is responsible for any. */
    boolean track(Set<String> configured, Map<String, List<Claim>> claims) {
        var ids = new HashSet<>(configured);
        ids.addAll(claims.keySet());
        var located = agents.guests().locations(ids).keySet(); // asks a plugin, so the watchdog's lock is not held
        return track(configured, located, claims);
    }

    private synchronized boolean track(Set<String> configured, Set<String> located, Map<String, List<Claim>> claims) {
        configured.forEach(this::known);
        claims.keySet().forEach(this::known);
        services.forEach((id, known) -> {
            var own = own(claims.getOrDefault(id, List.of()));
            known.guest |= located.contains(id);
            if (own.isPresent()) {
                known.claimed = own.get().options();
            } else if (!known.mayRun()) {
                known.claimed = null;
                known.established = false;
            }
        });
        services.entrySet()
                .removeIf(service -> !configured.contains(service.getKey())
                        && !claims.containsKey(service.getKey())
                        && service.getValue().call == null);
        return services.values().stream().anyMatch(known -> known.claimed != null);
    }

    private Optional<Claim> own(List<Claim> claims) {
        return claims.stream().filter(claim -> claim.isOf(self)).findFirst();
    }

    /**
     * Performs or begins this node's duty for each service.
     *
     * @param mayStart false while the services are being stopped for the shutdown of the machine
     */
    void follow(
            Plan plan,
            Map<String, ResourceConfig> resources,
            Map<String, List<Claim>> claims,
            Sites sites,
            StartGate gate,
            boolean mayStart)
            throws TreeException, InterruptedException {
        var ids = new TreeSet<>(resources.keySet());
        ids.addAll(claims.keySet());
        synchronized (this) {
            unsettled = false;
        }
        guests.beginPass(ids);
        probeStoppedGuests();
        for (var id : ids) {
            var assignment = plan.services().get(id);
            var all = claims.getOrDefault(id, List.of());
            if (mayStart) {
                resume(id);
            }
            if (!isGuest(id) && (assignment == null || !assignment.order().isOfGuest())) {
                serve(id, plan, resources.get(id), all, gate);
            } else if (mayStart) {
                guests.serve(id, assignment, resources.get(id), sites.guests().get(id), all, gate);
            }
            progress.run();
        }
        noteQuiet();
    }

    private synchronized void noteQuiet() {
        long now = host.nanos();
        long left = SELDOM * intervalNanos;
        for (var service : services.entrySet()) {
            var known = service.getValue();
            boolean steady = known.state.report().orElse(null) instanceof Report.Running
                    || known.state.report().orElse(null) instanceof Report.Stopped;
            // A monitor that finds a change ends the quiet.
            if (known.call == Duty.NONE && steady) {
                left = Math.min(left, pause(service.getKey(), Duty.NONE, known.state));
            } else if (known.call == null && steady && (known.state.isRunning() || !known.state.mayRun())) {
                long pause = known.isIdleGuest()
                        ? (SELDOM - 1) * intervalNanos
                        : pause(service.getKey(), Duty.NONE, known.state);
                left = Math.min(left, pause - (now - known.calledNanos));
            } else {
                unsettled = true;
                return;
            }
        }
        dueNanos = now + left;
    }

    /** Returns whether no service has changed its state since the last {@link #follow}, and no call is due. */
    synchronized boolean isQuiet() {
        return !unsettled && host.nanos() - dueNanos < 0;
    }

    /**
     * Probes all stopped guests with one query, shortly before the first of them is due. A guest that the query does not confirm as stopped
     * gets its own probe, so only probes whose result would change nothing are skipped.
     */
    private void probeStoppedGuests() {
        long began = host.nanos();
        var stopped = new ArrayList<String>();
        synchronized (this) {
            if (began - queriedNanos < intervalNanos / 2
                    || services.values().stream()
                            .noneMatch(known ->
                                    known.isIdleGuest() && began - known.calledNanos >= (SELDOM - 1) * intervalNanos)) {
                return;
            }
            queriedNanos = began;
            services.forEach((id, known) -> {
                if (known.isIdleGuest()) {
                    stopped.add(id);
                }
            });
        }
        agents.guests().findStopped(stopped, confirmed -> postponeProbes(confirmed, began));
    }

    private synchronized void postponeProbes(Set<String> stopped, long sinceNanos) {
        for (var id : stopped) {
            var known = services.get(id);
            if (known != null && known.isIdleGuest() && sinceNanos - known.calledNanos > 0) {
                known.calledNanos = sinceNanos;
            }
        }
    }

    private synchronized boolean isGuest(String id) {
        return known(id).guest;
    }

    private synchronized void resume(String id) {
        known(id).ending = false;
    }

    /** Returns the last order for each guest that this node has completed. */
    Map<String, Site.Outcome> outcomes() {
        return guests.outcomes();
    }

    /** Returns whether this node could start the guests that wait. */
    Map<String, Readiness> readiness() {
        return guests.readiness();
    }

    /** Returns the guests that {@link #end} has stopped. */
    synchronized Set<String> endedGuests() {
        var ids = new TreeSet<>(services.keySet());
        ids.removeIf(id -> !known(id).guest
                || !known(id).ending
                || known(id).call != null
                || known(id).mayRun());
        return ids;
    }

    /** Forgets the state of an idle service, which then counts as possibly running until it is probed. */
    synchronized void forget(String id) {
        known(id).state = LocalState.UNKNOWN;
    }

    /** Releases the claim of a service that may keep running, also when this node is isolated. */
    void disown(String id) throws TreeException, InterruptedException {
        release(id);
        synchronized (this) {
            known(id).claimed = null;
        }
    }

    /**
     * Begins a move or a recovery, unless a call is under way. Afterwards the state of the guest is unknown.
     *
     * @param call receives what it has to run when it has ended
     */
    synchronized void occupy(String id, Consumer<Runnable> call) {
        var known = known(id);
        if (known.call == null && !known.ending) {
            known.call = Duty.START; // the guest may run until the call has ended
            known.established = false;
            call.accept(() -> vacate(known));
        }
    }

    private void vacate(Known known) {
        synchronized (this) {
            known.state = LocalState.UNKNOWN;
            known.call = null;
            known.aborted = false;
            unsettled = true;
        }
        host.wake();
    }

    /** Begins to stop a guest; a negative timeout stands for the default. */
    synchronized void stopGuest(String id, long seconds) {
        var known = known(id);
        if (occupies(id, Duty.STOP)) {
            known.stopSeconds = seconds < 0 ? STOP_SECONDS : seconds;
            agents.guests()
                    .stop(
                            id,
                            Duration.ofSeconds(known.stopSeconds),
                            answer -> ended(known, id, Duty.STOP, 0, answer, 1));
        }
    }

    /** Aborts a guest's stop that has another timeout, so that it begins again. A negative timeout changes nothing. */
    synchronized void changeStopTimeout(String id, long seconds) {
        var known = known(id);
        if (known.guest && known.call == Duty.STOP && seconds >= 0 && seconds != known.stopSeconds) {
            abort(id);
        }
    }

    private void abort(String id) {
        if (!known(id).aborted) {
            known(id).aborted = true;
            agents.guests().abort(id);
        }
    }

    private void serve(String id, Plan plan, @Nullable ResourceConfig resource, List<Claim> claims, StartGate gate)
            throws TreeException, InterruptedException {
        var configured = resource == null ? null : resource.options();
        var state = idle(id);
        if (state == null) {
            return;
        }
        var assignment = plan.services().get(id);
        if (resource != null && !resource.error().isEmpty() && assignment != null && assignment.isRunOn(self.node())) {
            assignment = null; // the master has not read the invalid section yet, or runs release 0.1.0
        }
        var duty = Duty.of(assignment, configured, claims, self, state);
        if (duty == Duty.STOP && Duty.isRestart(assignment, configured, claims, self, state) && restartsInPlace(id)) {
            duty = Duty.START;
        }
        if (duty == Duty.START && !mayStart(id, gate)) {
            duty = state.condition() == Condition.UNKNOWN ? Duty.RESUME : Duty.NONE;
        }
        if (duty == Duty.CLAIM && configured != null) {
            if (gate.hold().isEmpty() || state.mayRun()) {
                store.claim(id, self, configured);
            }
        } else if (duty == Duty.RELEASE) {
            release(id);
        } else {
            var options = own(claims).map(Claim::options).orElse(configured);
            if (options != null) {
                long question = assignment == null ? 0 : assignment.question();
                begin(id, duty, question, options, resource == null ? 1 : resource.maxRestart());
            }
        }
    }

    private synchronized boolean restartsInPlace(String id) {
        return known(id).established && agents.restartsInPlace(id);
    }

    synchronized boolean mayStart(String id, StartGate gate) {
        return known(id).established || gate.obstacle(id).isEmpty();
    }

    /** Returns null while a call is under way. */
    synchronized @Nullable LocalState idle(String id) {
        var known = known(id);
        known.skipped |= known.call != null;
        return known.call == null ? known.state : null;
    }

    /** Stops the services that this node is responsible for, guests by force, and returns whether any may still be running. */
    boolean end(Map<String, List<Claim>> claims) {
        return end(claims, true);
    }

    /**
     * Stops services that this node is responsible for, and returns whether any may still be running.
     *
     * @param force whether guests are stopped at once instead of shut down
     */
    synchronized boolean end(Map<String, List<Claim>> claims, boolean force) {
        unsettled = true;
        claims.forEach((id, each) -> own(each).ifPresent(claim -> known(id).claimed = claim.options()));
        boolean any = false;
        for (var id : List.copyOf(services.keySet())) {
            var known = known(id);
            known.established = false;
            var options = known.claimed;
            if (options != null && known.guest) {
                any |= endGuest(id, force);
            } else if (options != null) {
                known.ending = true;
                if (known.call != null || known.state.mayRun()) {
                    any = true;
                    begin(id, Duty.STOP, 0, options, 1);
                }
            }
        }
        return any;
    }

    /** A guest can be started without HA, so a probe that found it stopped is not enough. */
    private boolean endGuest(String id, boolean force) {
        var known = known(id);
        if (known.call != null) {
            if (known.call == Duty.START || known.call == Duty.STOP && known.stopSeconds > (force ? 0 : STOP_SECONDS)) {
                abort(id);
            }
            return true;
        }
        if (!known.ending) {
            known.ending = true;
            known.state = known.state.mayRun() ? known.state : LocalState.UNKNOWN;
        }
        if (known.state.mayRun()) {
            stopGuest(id, force ? 0 : STOP_SECONDS);
        }
        return known.mayRun();
    }

    /** Does the same as {@link #end}, and releases the claims of stopped services. */
    boolean leave(Map<String, List<Claim>> claims) throws TreeException, InterruptedException {
        boolean any = end(claims, false);
        for (var service : claims.entrySet()) {
            var state = idle(service.getKey());
            if (state != null && Duty.ofLeaving(service.getValue(), self, state) == Duty.RELEASE) {
                release(service.getKey());
            }
        }
        return any;
    }

    void release(String id) throws TreeException, InterruptedException {
        synchronized (this) {
            known(id).established = false; // the release may take effect even if the call fails
        }
        store.release(id, self);
        synchronized (this) {
            known(id).state = known(id).state.released();
        }
    }

    synchronized void begin(String id, Duty duty, long question, Map<String, String> options, int maxFailures) {
        var known = known(id);
        if (!(known.ending && duty == Duty.START) && occupies(id, duty)) {
            // Only the monitor of a running service recurs. Any other look is a probe.
            var call = duty == Duty.NONE && !known.state.isRunning() ? Duty.PROBE : duty;
            agents.begin(call, id, options, answer -> ended(known, id, duty, question, answer, maxFailures));
        }
    }

    /** Returns whether a call may begin now, and if so records that it is under way. */
    private boolean occupies(String id, Duty duty) {
        var known = known(id);
        if (known.call != null
                || agents.isAwaited(id)
                || host.nanos() - known.calledNanos < pause(id, duty, known.state)) {
            return false;
        }
        known.call = duty;
        known.beganNanos = host.nanos();
        return true;
    }

    /** Returns the minimum time since the last call. */
    private long pause(String id, Duty duty, LocalState state) {
        if (duty != Duty.NONE) {
            var report = state.report().orElse(null);
            return report instanceof Report.Unclear || report instanceof Report.NotStopped ? intervalNanos : 0;
        }
        if (agents.isMissing(id)) {
            return Long.MAX_VALUE; // nothing can probe it, so its state stays
        }
        return switch (state.condition()) {
            case RUNNING -> agents.monitorInterval(id).map(Duration::toNanos).orElse(intervalNanos);
            case STOPPED -> SELDOM * intervalNanos;
            case UNKNOWN, BROKEN, GIVEN_UP -> Long.MAX_VALUE;
        };
    }

    private void ended(Known known, String id, Duty duty, long question, ResourceAnswer answer, int maxFailures) {
        synchronized (this) {
            if (known.aborted) {
                vacate(known);
                return;
            }
            var before = known.state;
            known.state = switch (duty) {
                case START -> before.started(answer, maxFailures);
                case STOP -> before.stopped(answer);
                case RESUME -> before.resumed(answer);
                case NONE, PROBE, CLAIM, RELEASE ->
                    before.probed(answer, maxFailures).answering(question);
            };
            known.established |= (duty == Duty.START || duty == Duty.RESUME) && known.state.isRunning();
            known.call = null;
            known.calledNanos = host.nanos();
            ServiceEvents.of(id, duty, answer, before, known.state)
                    .ifPresent(event -> host.record(event.with("seq", host.version())
                            .with(EventTypes.DURATION, (known.calledNanos - known.beganNanos) / 1_000_000)));
            if (known.state.report().orElse(null) instanceof Report.NotStopped(var reason, int attempts)) {
                if (duty == Duty.STOP && attempts <= Report.NotStopped.MAX_ATTEMPTS) {
                    host.log(Level.ERROR, id + " could not be stopped (attempt " + attempts + "): " + reason);
                }
            } else if (known.state.condition() != before.condition()) {
                known.sinceNanos = known.calledNanos;
                log(id, duty, answer, known.state.condition());
            } else if (known.state.isRunning() && known.calledNanos - known.sinceNanos > SETTLED_NANOS) {
                known.state = known.state.settled();
            }
            // With hundreds of running services, a poll after each uneventful monitor would keep the thread busy.
            if (duty == Duty.NONE && known.state.equals(before) && !known.skipped) {
                return;
            }
            known.skipped = false;
            unsettled = true;
        }
        host.wake();
    }

    private void log(String id, Duty duty, ResourceAnswer answer, Condition now) {
        if (duty != Duty.PROBE || now != Condition.STOPPED) {
            boolean well = answer instanceof ResourceAnswer.Running || duty == Duty.STOP;
            var reason = answer instanceof ResourceAnswer.Failed(var why, var _) ? ": " + why : "";
            host.log(well ? Level.INFO : Level.WARNING, id + " " + word(now) + reason);
        }
    }

    private static String word(Condition condition) {
        return switch (condition) {
            case UNKNOWN -> "may run here";
            case RUNNING -> "runs here";
            case STOPPED -> "does not run here";
            case BROKEN -> "has failed and will be restarted if it stays on this node";
            case GIVEN_UP -> "cannot be started here";
        };
    }
}
