package org.quorate.ha.control;

import org.quorate.ha.HaRefusedException;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Manager;
import org.quorate.ha.manager.Order;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Relocations;
import org.quorate.ha.manager.Request;
import org.quorate.ha.manager.World;

/** Refuses a request that the next plan would not follow. Like the master, it applies the pending requests first. */
final class RequestCheck {
    private final HaStore store;
    private final World world;
    private final Plan stored;
    private final Plan plan;

    RequestCheck(HaStore store, World world) {
        this.store = store;
        this.world = world;
        var pending = store.requests().values(); // first, because the master deletes them after it has planned
        this.stored = store.plan();
        var next = stored;
        for (var request : pending) {
            next = Relocations.apply(world, next, request);
        }
        this.plan = next;
    }

    void check(Request request) throws HaRefusedException {
        switch (request) {
            case Request.Relocate relocate -> checkMove(relocate);
            case Request.Maintenance maintenance -> requireNode(maintenance.node());
            case Request.Stop stop -> requireService(stop.service());
            case Request.Arming arming -> checkArming(arming);
        }
    }

    private void requireNode(String node) throws HaRefusedException {
        if (!world.nodes().containsKey(node)) {
            throw new HaRefusedException("there is no node " + node + "; the nodes are "
                    + String.join(", ", world.nodes().keySet()));
        }
    }

    private Assignment requireService(String service) throws HaRefusedException {
        var assignment = plan.services().get(service);
        if (assignment == null) {
            throw new HaRefusedException("there is no service " + service + "; 'quorate ha status' lists them");
        }
        return assignment;
    }

    private void checkMove(Request.Relocate request) throws HaRefusedException {
        requireNode(request.node());
        var assignment = requireService(request.service());
        var refusal = guestRefusal(request, assignment);
        if (plan.disarm().isPresent()) {
            refusal = "HA is disarmed; run 'quorate ha arm' first";
        } else if (stored.isDisarmed()) { // suspended guests ignore a move
            refusal = "HA is being armed; repeat the command in a few seconds";
        } else if (refusal.isEmpty() && !movesStopped(request)) {
            refusal = Relocations.refusal(world, plan, request).orElse("");
        }
        if (!refusal.isEmpty()) {
            throw new HaRefusedException(request.service() + " cannot go to " + request.node() + ": " + refusal);
        }
    }

    private String guestRefusal(Request.Relocate request, Assignment assignment) {
        var site = world.sites().guests().get(request.service());
        if (site == null) {
            return "";
        }
        if (!assignment.order().isOfGuest()) {
            return "the HA master " + store.master() + " does not support guests; upgrade it";
        }
        if (assignment.order().kind() == Order.Kind.MOVE) {
            return "it is moving to " + assignment.order().target() + "; wait until that has ended";
        }
        if (assignment.state() == ServiceState.REQUEST_STOP) {
            return "it is being stopped; wait until that has ended";
        }
        return site.obstacles().getOrDefault(request.node(), "");
    }

    /** Returns whether the request concerns a stopped guest that is on that node or will go there. */
    private boolean movesStopped(Request.Relocate request) {
        var resource = world.resources().get(request.service());
        var next = Manager.plan(world, Relocations.apply(world, plan, request))
                .services()
                .get(request.service());
        return resource != null
                && resource.requested() != RequestedState.STARTED
                && next != null
                && next.order().isOfGuest()
                && next.node().equals(request.node())
                && (next.state() == ServiceState.RELOCATE || next.state() == ServiceState.STOPPED);
    }

    private void checkArming(Request.Arming request) throws HaRefusedException {
        boolean disarmed = plan.disarm().isPresent();
        if (request.disarm().isEmpty()) {
            if (!disarmed) {
                throw new HaRefusedException("HA is not disarmed");
            }
            return;
        }
        if (disarmed) {
            throw new HaRefusedException("HA is already disarmed; to change the mode, run 'quorate ha arm' first");
        }
        if (world.resources().isEmpty()) {
            throw new HaRefusedException("HA has no services, so no watchdog is armed and no node is fenced");
        }
        for (var node : world.nodes().keySet()) {
            if (store.node(node)
                    .filter(status -> status.guests().mode() == GuestStatus.Mode.UNSUPPORTED)
                    .isPresent()) {
                throw new HaRefusedException(
                        "HA cannot be disarmed, because " + node + " runs release 0.1.0; upgrade it");
            }
        }
    }
}
