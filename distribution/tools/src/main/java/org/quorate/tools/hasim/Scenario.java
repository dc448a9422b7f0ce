package org.quorate.tools.hasim;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Loads.Amount;
import org.quorate.ha.manager.Order;
import org.quorate.ha.manager.Plan;
import org.quorate.simulator.ha.Guest;

/**
 * A cluster at the start of a simulation.
 *
 * @param guests by service id: everything that can run, whether or not HA manages it
 * @param records the manager's saved state of each service
 * @param maintenance the nodes that are in maintenance
 * @param steps the commands that are given together, in order
 */
record Scenario(
        SortedMap<String, Node> nodes,
        SortedMap<String, Loads.Guest> guests,
        Texts texts,
        Map<String, Saved> records,
        Set<String> maintenance,
        List<List<Command>> steps) {
    static final double MIB = 1 << 20;
    static final double GIB = 1 << 30;

    static final Amount DEFAULT_CAPACITY = new Amount(24, 128 * GIB);
    static final Amount DEFAULT_SIZE = new Amount(4, 4 * GIB);
    static final Amount DEFAULT_USAGE = new Amount(2, 2 * GIB);

    /** A machine, and the load that it has without its guests. */
    record Node(boolean powered, boolean connected, Amount capacity, Amount overhead) {}

    /** The configuration files in their native formats. */
    record Texts(String resources, String rules, String groups, String datacenter) {}

    /**
     * A service in {@code manager_status}.
     *
     * @param target the node to which it is moving; empty if it does not move
     * @param home the node to which it returns after maintenance; empty if there is none
     */
    record Saved(ServiceState state, String node, String target, String home) {}

    /** Keeps the settled states. The manager derives the others again, and takes the target of a move as a request. */
    Plan savedPlan() {
        var services = new TreeMap<String, Assignment>();
        records.forEach((id, saved) -> {
            var state = switch (saved.state()) {
                case STOPPED, ERROR, IGNORED -> saved.state();
                default -> ServiceState.REQUEST_START;
            };
            var order = Guest.isGuest(id) ? new Order(Order.Kind.STAY, 0, saved.node(), "", false, 0, -1) : Order.NONE;
            var node = saved.target().isEmpty() ? saved.node() : saved.target();
            services.put(id, new Assignment(state, node, saved.home(), Set.of(), 0, "", order));
        });
        return new Plan(services, maintenance);
    }
}
