package org.quorate.ha.manager;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;

/**
 * Where a service runs or is about to run, as far as it affects the placement of others.
 *
 * @param node its node, or its target while it moves; empty if it needs none
 * @param source the node that it is leaving; empty if it does not move
 * @param guest whether it is a guest
 * @param unfit the other nodes on which it has failed or cannot run
 */
record Position(String node, String source, boolean guest, Set<String> unfit) {
    static final Position NOWHERE = at("");

    Position {
        source = source.equals(node) ? "" : source;
    }

    static Position at(String node) {
        return new Position(node, "", false, Set.of());
    }

    /** Returns the position of a service under an assignment, which may be older than the world. */
    static Position of(World world, String service, Assignment assignment) {
        var unfit = new HashSet<>(assignment.tried());
        unfit.addAll(world.sites().obstacles(service).keySet());
        unfit.remove(assignment.node());
        var site = world.sites().guests().get(service);
        if (site != null) {
            return ofGuest(world, service, assignment, site.node(), unfit);
        }
        return switch (assignment.state()) {
            case STOPPED -> NOWHERE;
            case REQUEST_STOP, ERROR, IGNORED, FENCE, FREEZE -> at(assignment.node());
            case REQUEST_START, STARTED, RELOCATE, RECOVERY ->
                new Position(
                        assignment.node(),
                        world.holder(service).map(Claim::node).orElse(""),
                        false,
                        unfit);
        };
    }

    private static Position ofGuest(
            World world, String service, Assignment assignment, String here, Set<String> unfit) {
        var order = assignment.order();
        var resource = world.resources().get(service);
        boolean alive = world.report(here, service).filter(Report::isAlive).isPresent();
        if (order.kind() == Order.Kind.RECOVER) {
            return new Position(order.target(), "", true, unfit);
        }
        if (resource == null
                || resource.requested() != RequestedState.STARTED
                || assignment.state() == ServiceState.ERROR) {
            // A guest that is to stop counts until a plan has recorded that it has.
            boolean stopping = resource != null
                    && resource.requested() != RequestedState.IGNORED
                    && (!order.isOfGuest() || assignment.state() == ServiceState.REQUEST_STOP);
            return alive || stopping ? at(here) : NOWHERE;
        }
        // With rebalancing on start, a guest that is not running is not bound to the node of its configuration.
        boolean bound = alive || !world.scheduler().scheduling().rebalanceOnStart();
        if (!bound && isStarting(assignment)) {
            return NOWHERE;
        }
        var node = order.isPending() ? order.target() : order.source().equals(here) ? assignment.node() : here;
        return new Position(node, bound ? here : "", true, unfit);
    }

    /** Returns whether no node has been chosen since the service was requested to start. */
    static boolean isStarting(Assignment assignment) {
        return assignment.state() == ServiceState.STOPPED || assignment.state() == ServiceState.IGNORED;
    }

    Set<String> nodes() {
        return Stream.of(node, source).filter(name -> !name.isEmpty()).collect(Collectors.toSet());
    }
}
