package org.quorate.ha.control;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Plan;

/** Derives events from the plans that this node writes as master. Not thread safe. */
final class PlanEvents {
    /** The services that have left a node and have no other one yet. */
    private final Map<String, Origin> origins = new HashMap<>();

    /**
     * The node that a service had.
     *
     * @param awaitsFence whether the service has waited for that node to be fenced
     * @param proof the version of the proof that released the service; 0 if there is none
     */
    private record Origin(String node, long sinceNanos, boolean awaitsFence, long proof) {}

    /**
     * Returns the events of a change of the plan.
     *
     * @param proofs returns the version of the proof that a node is fenced and has not run since; otherwise 0
     */
    List<Occurrence> changed(Plan before, Plan next, ToLongFunction<String> proofs, long nanos) {
        var events = new ArrayList<Occurrence>();
        origins.keySet().retainAll(next.services().keySet());
        next.services().forEach((service, now) -> {
            var last = before.services().get(service);
            if (last != null) {
                leave(service, last, now, proofs, nanos);
            }
            if (now.state() == ServiceState.ERROR && (last == null || last.state() != ServiceState.ERROR)) {
                events.add(Occurrence.of(EventTypes.HA_ERROR, Severity.ERROR, service + " is in the error state")
                        .withReason(now.problem())
                        .with("service", service));
            }
            switch (now.state()) {
                case REQUEST_START, STARTED, RELOCATE ->
                    arrive(service, now, nanos).ifPresent(events::add);
                case REQUEST_STOP, STOPPED, ERROR, IGNORED -> origins.remove(service);
                case FENCE, RECOVERY, FREEZE -> {}
            }
        });
        return events;
    }

    private void leave(String service, Assignment last, Assignment now, ToLongFunction<String> proofs, long nanos) {
        var known = origins.get(service);
        long since = known != null && known.awaitsFence() ? known.sinceNanos() : nanos;
        if (now.state() == ServiceState.FENCE) {
            origins.put(service, new Origin(now.node(), since, true, 0));
        } else if (last.state() == ServiceState.FENCE) {
            origins.put(service, new Origin(last.node(), since, true, proofs.applyAsLong(last.node())));
        } else if (!last.node().isEmpty() && (known == null || last.state() != ServiceState.RECOVERY)) {
            origins.put(service, new Origin(last.node(), nanos, false, 0));
        }
    }

    private Optional<Occurrence> arrive(String service, Assignment now, long nanos) {
        var origin = origins.remove(service);
        if (origin == null || (origin.proof() == 0 && origin.node().equals(now.node()))) {
            return Optional.empty();
        }
        var route = " from " + origin.node() + " to " + now.node();
        var what = origin.proof() == 0
                ? Occurrence.of(EventTypes.HA_MOVED, Severity.INFO, service + " is moved" + route)
                : Occurrence.of(EventTypes.HA_RECOVERED, Severity.WARNING, service + " is recovered" + route)
                        .with("proof", origin.proof())
                        .with(EventTypes.DURATION, (nanos - origin.sinceNanos()) / 1_000_000);
        return Optional.of(what.withReason(now.problem())
                .with("service", service)
                .with("from", origin.node())
                .with("to", now.node()));
    }

    /** Forgets what it knew, because another master has written plans. */
    void reset() {
        origins.clear();
    }
}
