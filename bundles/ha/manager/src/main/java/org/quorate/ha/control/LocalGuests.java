package org.quorate.ha.control;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.control.StartChecks.Purpose;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Duty;
import org.quorate.ha.manager.GuestDuty;
import org.quorate.ha.manager.LocalState.Condition;
import org.quorate.ha.manager.Order;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Readiness;
import org.quorate.ha.manager.Site;
import org.quorate.tree.TreeException;

/** Performs this node's {@link GuestDuty}. {@link LocalServices} keeps the state of each guest. Used by the polling thread. */
final class LocalGuests {
    /** How long a move waits for the target to claim the guest, and for older claims to end. */
    private static final long READY_NANOS = Duration.ofSeconds(30).toNanos();

    private static final long RETRY_NANOS = Duration.ofSeconds(10).toNanos();

    /** A guest that is ignored for this long leaves the watchdog's care, as with Proxmox VE. */
    private static final long IGNORED_NANOS = Duration.ofMinutes(10).toNanos();

    /** Each claim is a write. Without a limit, a guest that is to run would wait for the claims of hundreds that are not. */
    private static final int IDLE_CLAIMS_PER_PASS = 16;

    private final Place self;
    private final Ports ports;
    private final LocalServices local;
    private final StartChecks checks;
    private final Map<String, Phase> phases = new TreeMap<>();
    private final Map<String, Site.Outcome> outcomes = new ConcurrentHashMap<>();

    private int idleClaims;

    /** What the plan and the location were, and since when. */
    private record Phase(String node, boolean suspended, long order, long sinceNanos) {}

    LocalGuests(Place self, Ports ports, LocalServices local) {
        this.self = self;
        this.ports = ports;
        this.local = local;
        this.checks = new StartChecks(ports);
    }

    /** Begins a pass over these services, and forgets all others. */
    void beginPass(Set<String> services) {
        idleClaims = 0;
        phases.keySet().retainAll(services);
        outcomes.keySet().retainAll(services);
        checks.retain(services);
    }

    /** Returns whether this node could start the guests that wait. Thread safe. */
    Map<String, Readiness> readiness() {
        return checks.results();
    }

    /** Returns the last order for each guest that this node has completed. */
    Map<String, Site.Outcome> outcomes() {
        return outcomes;
    }

    /**
     * Performs or begins the duty for a guest.
     *
     * @param resource null if the guest was removed from HA; it then keeps running
     * @param site null while this node has no runtime for the guest
     */
    void serve(
            String id,
            @Nullable Assignment assignment,
            @Nullable ResourceConfig resource,
            @Nullable Site site,
            List<Claim> claims,
            StartGate gate)
            throws TreeException, InterruptedException {
        if (assignment != null) {
            local.changeStopTimeout(id, assignment.order().stopSeconds());
        }
        var state = local.idle(id);
        if (state == null) {
            return;
        }
        boolean own = claims.stream().anyMatch(claim -> claim.isOf(self));
        if (resource == null) {
            if (own) {
                local.release(id);
            }
        } else if (assignment == null || site == null) {
            call(id, state.condition() == Condition.UNKNOWN ? Duty.PROBE : Duty.NONE, assignment, resource);
        } else if (age(id, assignment, site) > IGNORED_NANOS && own && assignment.state() == ServiceState.IGNORED) {
            local.disown(id);
        } else {
            perform(id, assignment, resource, site, claims, gate);
        }
    }

    /** Returns for how long nothing has changed. A guest that has moved, or was in the operator's hands, is probed again. */
    private long age(String id, Assignment assignment, Site site) {
        boolean suspended = assignment.state() == ServiceState.IGNORED || assignment.state() == ServiceState.FREEZE;
        long now = ports.host().nanos();
        var next = new Phase(site.node(), suspended, assignment.order().id(), now);
        var last = phases.get(id);
        if (last != null && new Phase(last.node(), last.suspended(), last.order(), now).equals(next)) {
            return now - last.sinceNanos();
        }
        if (last != null && (!last.node().equals(site.node()) || last.suspended() && !suspended)) {
            local.forget(id);
        }
        phases.put(id, next);
        return 0;
    }

    private void perform(
            String id, Assignment assignment, ResourceConfig resource, Site site, List<Claim> claims, StartGate gate)
            throws TreeException, InterruptedException {
        var order = assignment.order();
        var last = outcomes.get(id);
        var state = Objects.requireNonNull(local.idle(id));
        boolean completed = last != null && last.id() == order.id();
        var duty = GuestDuty.of(assignment, resource.requested(), site, claims, self, state, completed);
        tendCheck(id, duty, site, order);
        switch (duty) {
            case NONE -> call(id, Duty.NONE, assignment, resource);
            case PROBE -> call(id, Duty.PROBE, assignment, resource);
            case CLAIM -> {
                // The claims that are written trigger the next pass.
                boolean urgent = resource.requested() == RequestedState.STARTED || state.mayRun();
                if ((gate.hold().isEmpty() || state.mayRun()) && (urgent || idleClaims++ < IDLE_CLAIMS_PER_PASS)) {
                    ports.store().claim(id, self, resource.options());
                }
            }
            case START -> {
                boolean starts = local.mayStart(id, gate) && checks.passes(id, Purpose.START);
                if (starts) {
                    checks.forget(id);
                }
                call(id, starts ? Duty.START : Duty.NONE, assignment, resource);
            }
            case STOP -> local.stopGuest(id, order.stopSeconds());
            case KILL -> local.stopGuest(id, 0);
            case RELEASE -> local.release(id);
            case RECEIVE -> {
                // Otherwise the guest would lose its storage, or its protection.
                if (ports.devices().unfencing().isEmpty()
                        && gate.watchdogProblem().isEmpty()
                        && (completed || checks.passes(id, Purpose.RECEIVE))) {
                    checks.forget(id);
                    complete(id, order);
                }
            }
            case CONFIRM -> complete(id, order);
            case MOVE -> move(id, assignment, site, claims, gate);
            case RECOVER -> {
                boolean failedBefore = last != null && !last.problem().isEmpty();
                if (gate.hold().isEmpty() && (!failedBefore || age(id, assignment, site) > RETRY_NANOS)) {
                    execute(
                            id,
                            order,
                            "is recovered from " + order.source(),
                            done -> guests().recover(id, order.source(), done));
                }
            }
        }
    }

    /** Continues or ends the check of a guest that this node is not about to start or receive. */
    private void tendCheck(String id, GuestDuty duty, Site site, Order order) {
        if (duty == GuestDuty.START || duty == GuestDuty.RECEIVE) {
            return;
        }
        if (!site.node().equals(self.node())) {
            if (site.readinessOf(site.node()).seeksNode()) {
                checks.passes(id, Purpose.OFFER);
            } else {
                checks.follow(id);
            }
        } else if (order.kind() == Order.Kind.MOVE) {
            checks.restartWait(id); // This delays the next move if this one fails.
        } else {
            checks.forget(id);
        }
    }

    private void complete(String id, Order order) {
        local.forget(id);
        outcomes.put(id, new Site.Outcome(order.id(), ""));
    }

    private void move(String id, Assignment assignment, Site site, List<Claim> claims, StartGate gate) {
        var order = assignment.order();
        var obstacle = !claims.getFirst().isOf(self)
                ? claims.getFirst().node() + " still has a claim on it"
                : site.hasCompleted(order.target(), order)
                        ? gate.hold()
                        : site.obstacles().getOrDefault(order.target(), order.target() + " does not respond");
        if (obstacle.isEmpty()) {
            execute(
                    id,
                    order,
                    "moves to " + order.target(),
                    done -> guests().move(id, order.target(), !order.restart(), done));
        } else if (!site.readinessOf(order.target()).isReady() || age(id, assignment, site) > READY_NANOS) {
            outcomes.put(id, new Site.Outcome(order.id(), obstacle));
        }
    }

    private void execute(String id, Order order, String what, Consumer<Consumer<String>> call) {
        local.occupy(id, release -> {
            ports.host().log(Level.INFO, id + " " + what);
            call.accept(problem -> {
                if (!problem.isEmpty()) {
                    ports.host().log(Level.WARNING, id + " could not be moved to " + order.target() + ": " + problem);
                }
                outcomes.put(id, new Site.Outcome(order.id(), problem));
                release.run();
            });
        });
    }

    /** A master of release 0.1.0 asks every node whether it runs the guest. */
    private void call(String id, Duty duty, @Nullable Assignment assignment, ResourceConfig resource) {
        long question = assignment == null ? 0 : assignment.question();
        var state = local.idle(id);
        boolean asked = duty == Duty.NONE && question != 0 && state != null && state.answered() != question;
        local.begin(id, asked ? Duty.PROBE : duty, question, resource.options(), resource.maxRestart());
    }

    private Ports.Guests guests() {
        return ports.agents().guests();
    }
}
