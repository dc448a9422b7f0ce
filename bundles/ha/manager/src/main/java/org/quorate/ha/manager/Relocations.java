package org.quorate.ha.manager;

import java.util.Locale;
import java.util.Optional;
import org.quorate.ha.RequestedState;

/** Applies requests to whole sets, and explains why a service cannot be moved. */
public final class Relocations {
    private Relocations() {}

    /** Returns the plan with a request. A move applies to all services that belong together with the named one. */
    public static Plan apply(World world, Plan plan, Request request) {
        if (!(request instanceof Request.Relocate(var service, var node, boolean live))) {
            return request.in(plan);
        }
        var next = plan;
        for (var member : Placement.of(world, plan).sets().setOf(service)) {
            next = new Request.Relocate(member, node, live).in(next);
        }
        return next;
    }

    /** Returns the reason; empty if the service would move, and the running members of its set with it. */
    public static Optional<String> refusal(World world, Plan plan, Request.Relocate request) {
        var placement = Placement.of(world, plan);
        var service = request.service();
        var node = request.node();
        var next = Manager.plan(world, apply(world, plan, request));
        var objection = plan.of(service).isRunOn(node) ? Optional.<String>empty() : placement.objection(service, node);
        if (objection.isPresent() || !next.of(service).isRunOn(node)) {
            return Optional.of(reason(world, next, service, node, objection));
        }
        return placement.sets().setOf(service).stream()
                .filter(member -> plan.of(member).isRunOn(plan.of(member).node())
                        && !next.of(member).isRunOn(node))
                .findFirst()
                .map(member -> "it belongs together with " + member + ", which cannot follow: "
                        + world.sites()
                                .obstacles(member)
                                .getOrDefault(node, reason(world, next, member, node, Optional.empty())));
    }

    private static String reason(World world, Plan next, String service, String node, Optional<String> objection) {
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
        if (world.node(node).lacksWatchdog()) {
            return "the watchdog of " + node + " is unusable: "
                    + world.node(node).watchdogProblem();
        }
        if (resource.requested() != RequestedState.STARTED) {
            return "its requested state is " + word(resource.requested()) + "; run 'quorate ha set " + service
                    + " state=started' first";
        }
        if (!world.node(node).isOnline()) {
            return node + " is offline or does not run HA";
        }
        if (!world.node(node).isReady()) {
            return node + " is shutting down or has no valid HA configuration";
        }
        if (world.maintenance(next).contains(node)) {
            return node + " is in maintenance; run 'quorate ha maintenance disable " + node + "' first";
        }
        var assignment = next.of(service);
        return objection.orElse("its state is " + word(assignment.state())
                + (assignment.problem().isEmpty() ? "" : ": " + assignment.problem()));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
