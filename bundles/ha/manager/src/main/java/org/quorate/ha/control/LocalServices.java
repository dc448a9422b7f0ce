package org.quorate.ha.control;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.events.EventTypes;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Duty;
import org.quorate.ha.manager.LocalState;
import org.quorate.ha.manager.LocalState.Condition;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Report;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.tree.TreeException;

/** The services on this node. Each has at most one agent call under way, and no method waits for one. Thread safe. */
final class LocalServices {
    /** A stopped service is probed this many times less often than a running one; an operator may start it by hand. */
    private static final int SELDOM = 6;

    /** After running this long, a service's earlier failures are forgotten. */
    private static final long SETTLED_NANOS = Duration.ofMinutes(1).toNanos();

    private final Place self;
    private final HaStore store;
    private final Ports.Agents agents;
    private final Ports.Host host;
    private final long intervalNanos;

    /** Guarded by this. */
    private final Map<String, Known> services = new TreeMap<>();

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

        long sinceNanos;
        long calledNanos;
        long beganNanos;

        boolean mayRun() {
            return call == Duty.START || state.mayRun();
        }
    }

    /** Probes running services at the given interval. */
    LocalServices(Place self, Ports ports, Duration interval) {
        this.self = self;
        this.store = ports.store();
        this.agents = ports.agents();
        this.host = ports.host();
        this.intervalNanos = interval.toNanos();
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
    synchronized boolean track(Set<String> configured, Map<String, List<Claim>> claims) {
        configured.forEach(this::known);
        claims.keySet().forEach(this::known);
        services.forEach((id, known) -> {
            var own = own(claims.getOrDefault(id, List.of()));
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

    /** Performs or begins this node's duty for each service. */
    void follow(Plan plan, Map<String, ResourceConfig> resources, Map<String, List<Claim>> claims, StartGate gate)
            throws TreeException, InterruptedException {
        var ids = new TreeSet<>(resources.keySet());
        ids.addAll(claims.keySet());
        for (var id : ids) {
            serve(id, plan, resources.get(id), claims.getOrDefault(id, List.of()), gate);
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

    private synchronized boolean mayStart(String id, StartGate gate) {
        return known(id).established || gate.obstacle(id).isEmpty();
    }

    /** Returns null while a call is under way. */
    private synchronized @Nullable LocalState idle(String id) {
        var known = known(id);
        return known.call == null ? known.state : null;
    }

    /** Stops the services that this node is responsible for, and returns whether any may still be running. */
    synchronized boolean end(Map<String, List<Claim>> claims) {
        claims.forEach((id, all) -> own(all).ifPresent(claim -> known(id).claimed = claim.options()));
        boolean any = false;
        for (var id : List.copyOf(services.keySet())) {
            var known = known(id);
            known.established = false;
            var options = known.claimed;
            if (options != null && (known.call != null || known.state.mayRun())) {
                any = true;
                begin(id, Duty.STOP, 0, options, 1);
            }
        }
        return any;
    }

    /** Does the same as {@link #end}, and releases the claims of stopped services. */
    boolean leave(Map<String, List<Claim>> claims) throws TreeException, InterruptedException {
        boolean any = end(claims);
        for (var service : claims.entrySet()) {
            var state = idle(service.getKey());
            if (state != null && Duty.ofLeaving(service.getValue(), self, state) == Duty.RELEASE) {
                release(service.getKey());
            }
        }
        return any;
    }

    private void release(String id) throws TreeException, InterruptedException {
        synchronized (this) {
            known(id).established = false; // the release may take effect even if the call fails
        }
        store.release(id, self);
        synchronized (this) {
            known(id).state = known(id).state.released();
        }
    }

    private synchronized void begin(String id, Duty duty, long question, Map<String, String> options, int maxFailures) {
        var known = known(id);
        if (known.call != null
                || agents.isAwaited(id)
                || host.nanos() - known.calledNanos < pause(id, duty, known.state)) {
            return;
        }
        known.call = duty;
        known.beganNanos = host.nanos();
        agents.begin(duty, id, options, answer -> ended(known, id, duty, question, answer, maxFailures));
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
            case RUNNING -> intervalNanos;
            case STOPPED -> SELDOM * intervalNanos;
            case UNKNOWN, BROKEN, GIVEN_UP -> Long.MAX_VALUE;
        };
    }

    private void ended(Known known, String id, Duty duty, long question, ResourceAnswer answer, int maxFailures) {
        synchronized (this) {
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
