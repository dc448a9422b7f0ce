package org.quorate.ha.manager;

import java.util.List;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.LocalState.Condition;
import org.quorate.ha.manager.Order.Kind;

/**
 * What a node has to do next for a guest. A node starts a guest only if it has both the configuration and the oldest claim. It also
 * claims a stopped or incoming guest, so that its watchdog covers every guest that it may have to give up.
 */
public enum GuestDuty {
    /** Nothing but the recurring monitor. */
    NONE,
    /** To find out whether it runs. */
    PROBE,
    /** To make a claim. */
    CLAIM,
    /** To start it. */
    START,
    /** To shut it down. */
    STOP,
    /** To end a process whose configuration is on another node. */
    KILL,
    /** To take the claim back. */
    RELEASE,
    /** To move it to the target, once that is ready. */
    MOVE,
    /** To report that this node is ready for it, and to leave it alone. */
    RECEIVE,
    /** To take its configuration from a node that runs it no more. */
    RECOVER,
    /** To report that nothing is left to do for the order. */
    CONFIRM;

    /**
     * Returns the duty of a node for a configured guest.
     *
     * @param claims of the guest, the oldest first
     * @param completed whether this node has completed the assignment's order
     */
    public static GuestDuty of(
            Assignment assignment,
            RequestedState requested,
            Site site,
            List<Claim> claims,
            Place self,
            LocalState state,
            boolean completed) {
        boolean own = claims.stream().anyMatch(claim -> claim.isOf(self));
        boolean here = site.node().equals(self.node());
        boolean unknown = state.condition() == Condition.UNKNOWN;
        var order = assignment.order();
        if (order.kind() == Kind.MOVE && order.target().equals(self.node())) {
            // The source moves the guest only under the oldest claim, so it claims first.
            boolean ready =
                    here || claims.stream().anyMatch(claim -> claim.node().equals(order.source()));
            return own ? RECEIVE : ready ? CLAIM : NONE;
        }
        if (order.isPending() && order.actor().equals(self.node()) && !completed) {
            return execute(order, site, here, own, state);
        }
        boolean ignored = assignment.state() == ServiceState.IGNORED || requested == RequestedState.IGNORED;
        if (own && !here && !state.mayRun()) {
            return RELEASE;
        }
        if (own && !here && !ignored) {
            return KILL;
        }
        if (unknown && (state.report().isEmpty() || assignment.state() != ServiceState.REQUEST_STOP || !here)) {
            return PROBE;
        }
        if (!here || ignored) {
            return NONE;
        }
        return switch (assignment.state()) {
            case REQUEST_START, STARTED -> {
                boolean permitted = own && claims.getFirst().isOf(self);
                boolean wanted = requested == RequestedState.STARTED && assignment.isRunOn(self.node());
                yield !own ? CLAIM : permitted && wanted && !order.isPending() ? run(state) : NONE;
            }
            case REQUEST_STOP, STOPPED -> {
                if (requested != RequestedState.STARTED && state.mayRun()) {
                    yield STOP;
                }
                yield requested == RequestedState.DISABLED ? own ? RELEASE : NONE : own ? NONE : CLAIM;
            }
            case ERROR -> isBroken(state) ? STOP : own && !state.mayRun() ? RELEASE : NONE;
            case RELOCATE, FENCE, RECOVERY, FREEZE, IGNORED -> NONE;
        };
    }

    private static GuestDuty execute(Order order, Site site, boolean here, boolean own, LocalState state) {
        if (order.kind() == Kind.RECOVER) {
            return !here && site.standing() != Site.Standing.VACATED ? NONE : own ? RECOVER : CLAIM;
        }
        if (here && isBroken(state)) {
            return STOP;
        }
        return !here || order.kind() == Kind.RETRY ? CONFIRM : own ? MOVE : CLAIM;
    }

    private static boolean isBroken(LocalState state) {
        return state.isAlive() && !state.isRunning();
    }

    private static GuestDuty run(LocalState state) {
        return switch (state.condition()) {
            case UNKNOWN, STOPPED -> START;
            case BROKEN -> STOP;
            case RUNNING, GIVEN_UP -> NONE;
        };
    }
}
