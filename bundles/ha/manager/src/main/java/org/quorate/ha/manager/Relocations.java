package org.quorate.ha.manager;

import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import org.quorate.ha.RequestedState;

/** Explains why the next plan would not follow a request to relocate a service. */
public final class Relocations {
    private Relocations() {}

    /** Returns the reason; empty if the service would move. */
    public static Optional<String> refusal(World world, Plan plan, Request.Relocate request) {
        var next = Manager.plan(world, request.in(plan));
        var assignment = next.services().getOrDefault(request.service(), plan.of(request.service()));
        return assignment.isRunOn(request.node())
                ? Optional.empty()
                : Optional.of(reason(world, next, request.service(), request.node()));
    }

    private static String reason(World world, Plan next, String service, String node) {
        if (!world.holdOf(service).isEmpty()) {
            return world.holdOf(service);
        }
        var resource = world.resources().get(service);
        if (resource == null) {
            return "it is no longer configured";
        }
        if (!resource.error().isEmpty()) {
            return resource.error();
        }
        if (resource.requested() != RequestedState.STARTED) {
            return "its requested state is " + word(resource.requested()) + "; run 'ha:set " + service
                    + " state=started' first";
        }
        if (!world.node(node).isOnline()) {
            return node + " is offline or does not run HA";
        }
        if (!world.node(node).isReady()) {
            return node + " is shutting down or has no valid HA configuration";
        }
        if (next.maintenance().contains(node)) {
            return node + " is in maintenance; run 'ha:maintenance disable " + node + "' first";
        }
        var usable = new TreeSet<>(world.ready());
        usable.removeAll(next.maintenance());
        var assignment = next.of(service);
        return new Placement(world.rules(), usable, next)
                .objection(service, node, resource.failback())
                .orElse("its state is " + word(assignment.state())
                        + (assignment.problem().isEmpty() ? "" : ": " + assignment.problem()));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
