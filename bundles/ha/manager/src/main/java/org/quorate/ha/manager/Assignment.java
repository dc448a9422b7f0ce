package org.quorate.ha.manager;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.ha.ServiceState;

/**
 * Where a service is to be.
 *
 * @param node that is to run it, or had it last; empty if none did
 * @param home node to which it goes back when that is not in maintenance any more; empty if there is none
 * @param tried nodes on which it could not be started since it ran well
 * @param question number of the question whether it runs somewhere, which all nodes answer before it is started; 0 while one has it
 * @param problem why it is not as somebody wants it; empty if it is, or soon will be
 * @param order what else applies to a guest
 */
public record Assignment(
        ServiceState state, String node, String home, Set<String> tried, long question, String problem, Order order) {
    /** Of a service that was not there yet. */
    static final Assignment NEW = new Assignment(ServiceState.STOPPED, "", "", Set.of(), 0, "");

    /** Takes a sorted copy of what was tried. */
    public Assignment {
        tried = Collections.unmodifiableSet(new TreeSet<>(tried));
    }

    /** Creates the assignment of a service that is no guest. */
    public Assignment(ServiceState state, String node, String home, Set<String> tried, long question, String problem) {
        this(state, node, home, tried, question, problem, Order.NONE);
    }

    Assignment ordered(Order next) {
        return new Assignment(state, node, home, tried, question, problem, next);
    }

    /** Nowhere. */
    static Assignment of(ServiceState state, Set<String> tried, String problem) {
        return new Assignment(state, "", "", tried, 0, problem);
    }

    /** The same in another state, at that node. */
    Assignment to(ServiceState next, String at) {
        return new Assignment(next, at, home, tried, question, problem, order);
    }

    Assignment asked(long number) {
        return new Assignment(state, node, home, tried, number, problem, order);
    }

    Assignment withHome(String next) {
        return new Assignment(state, node, next, tried, question, problem, order);
    }

    /** The same after attempts on these nodes. */
    Assignment afterTrying(Set<String> nodes, String why) {
        return new Assignment(state, node, home, nodes, question, why, order);
    }

    Assignment because(String why) {
        return new Assignment(state, node, home, tried, question, why, order);
    }

    /** Whether a node is to run it now, or as soon as no other does. */
    public boolean isRunOn(String candidate) {
        return node.equals(candidate)
                && switch (state) {
                    case REQUEST_START, STARTED, RELOCATE -> true;
                    case REQUEST_STOP, STOPPED, FENCE, RECOVERY, FREEZE, ERROR, IGNORED -> false;
                };
    }

    /** Returns whether the service should run and is waiting to be placed or started. */
    public boolean awaitsStart() {
        return state == ServiceState.RECOVERY || state == ServiceState.REQUEST_START;
    }

    /** Whether a node is to stop it. Before it is known who has it, nobody is. */
    public boolean isStoppedOn(String candidate) {
        return switch (state) {
            case REQUEST_START, STARTED, RELOCATE -> !node.equals(candidate);
            case REQUEST_STOP, STOPPED, ERROR -> true;
            case FENCE, RECOVERY, FREEZE, IGNORED -> false;
        };
    }
}
