package org.quorate.ha.manager;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.LocalState.Condition;

/** What a node has to do next for a service. */
public enum Duty {
    /** Nothing, but to look now and then whether it runs still. */
    NONE,
    /** To find out whether it runs. */
    PROBE,
    /** To make a claim. */
    CLAIM,
    /** To start it, unless it runs. */
    START,
    /** To find out whether it still runs under this node's claim, while starts are not allowed. */
    RESUME,
    /** To stop it, unless it does not run. */
    STOP,
    /** To take the claim back. */
    RELEASE;

    /**
     * The duty of a node.
     *
     * @param assignment absent if the plan does not know the service yet
     * @param options that are configured; absent if the service is not any more
     * @param claims of the service, the oldest first
     * @param state of the service here
     */
    public static Duty of(
            @Nullable Assignment assignment,
            @Nullable Map<String, String> options,
            List<Claim> claims,
            Place self,
            LocalState state) {
        var own = claims.stream().filter(claim -> claim.isOf(self)).findFirst();
        boolean permitted = own.isPresent() && own.get().equals(claims.getFirst());
        boolean unknown = state.condition() == Condition.UNKNOWN;
        boolean asked = assignment != null && assignment.question() != 0 && assignment.question() != state.answered();
        if (own.isEmpty() && options != null && (asked || unknown)) {
            return PROBE;
        }
        if (assignment == null || assignment.state() == ServiceState.IGNORED) {
            return NONE;
        }
        if (state.isAlive() && !permitted && !claims.isEmpty()) {
            return STOP; // somebody started it by hand, or said that this node was off
        }
        if (assignment.isRunOn(self.node())) {
            if (own.isEmpty()) {
                return options == null ? NONE : CLAIM;
            }
            return permitted ? run(own.get(), options, state) : NONE;
        }
        if (!assignment.isStoppedOn(self.node())) {
            return NONE;
        }
        return state.isAlive() || permitted && unknown ? STOP : own.isPresent() ? RELEASE : NONE;
    }

    /** Returns whether a service has failed while running, and is to start again here with the same options. */
    public static boolean isRestart(
            @Nullable Assignment assignment,
            @Nullable Map<String, String> options,
            List<Claim> claims,
            Place self,
            LocalState state) {
        return state.condition() == Condition.BROKEN
                && state.report().orElse(null) instanceof Report.Running
                && assignment != null
                && assignment.isRunOn(self.node())
                && !claims.isEmpty()
                && claims.getFirst().isOf(self)
                && claims.getFirst().options().equals(options);
    }

    /** That of a node whose machine is switched off. */
    public static Duty ofLeaving(List<Claim> claims, Place self, LocalState state) {
        boolean own = claims.stream().anyMatch(claim -> claim.isOf(self));
        return !own ? NONE : state.mayRun() ? STOP : RELEASE;
    }

    private static Duty run(Claim own, @Nullable Map<String, String> options, LocalState state) {
        if (options != null && !own.options().equals(options)) {
            return state.condition() == Condition.STOPPED
                    ? RELEASE
                    : STOP; // and then it is started as it is configured now
        }
        return switch (state.condition()) {
            case UNKNOWN, STOPPED -> START;
            case BROKEN -> STOP;
            case RUNNING, GIVEN_UP -> NONE;
        };
    }
}
