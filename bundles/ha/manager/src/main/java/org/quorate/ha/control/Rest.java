package org.quorate.ha.control;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Plan;

/**
 * Lets a poll skip its pass over all services while that could do nothing, so that the work at rest does not grow with their number.
 *
 * <p>Skipping is safe for the same reason as a slow poll: a pass only begins actions, and the lease and the heartbeats do not depend on it.
 * Used by the polling thread.
 */
final class Rest {
    private final HaStore store;
    private final Ports.Guests guests;
    private final long limitNanos;
    private @Nullable Inputs settled;
    private long sinceNanos;

    /**
     * What a pass reads, apart from the time and the state of the local services.
     *
     * @param own the controller's state that a pass depends on
     */
    record Inputs(
            Partition partition,
            Plan plan,
            Map<String, List<Claim>> claims,
            List<Optional<NodeDocument>> nodes,
            Map<String, String> locations,
            List<?> own) {}

    /** A pass is made at least once within the limit, for what only time changes, such as the load. */
    Rest(Ports ports, Duration limit) {
        this.store = ports.store();
        this.guests = ports.agents().guests();
        this.limitNanos = limit.toNanos();
    }

    /** Reads the inputs; returns null unless all nodes take part and no service is changing its state. */
    @Nullable
    Inputs read(Partition partition, Plan plan, Map<String, List<Claim>> claims, List<?> own) {
        var nodes = partition.names().stream().map(store::node).toList();
        boolean unchanged = settled != null && settled.plan().equals(plan);
        if (!partition.nodes().stream().allMatch(Partition.Node::online)
                || !nodes.stream().allMatch(node -> node.filter(Rest::isSettled).isPresent())
                || !(unchanged || plan.services().values().stream().allMatch(Rest::isSettled))
                || !store.requests().isEmpty()) {
            return null;
        }
        return new Inputs(
                partition, plan, claims, nodes, guests.locations(plan.services().keySet()), own);
    }

    private static boolean isSettled(NodeDocument node) {
        return node.active() && node.ready() && node.guests().readiness().isEmpty();
    }

    private static boolean isSettled(Assignment service) {
        return !service.order().isPending()
                && switch (service.state()) {
                    case STARTED, STOPPED, IGNORED, ERROR -> true;
                    case REQUEST_START, REQUEST_STOP, RELOCATE, FENCE, RECOVERY, FREEZE -> false;
                };
    }

    /** Returns whether the last pass had the same inputs. If it had changed a file, they would differ. */
    boolean continues(@Nullable Inputs inputs, long nowNanos) {
        return inputs != null && inputs.equals(settled) && nowNanos - sinceNanos < limitNanos;
    }

    /** Notes a pass that has completed. */
    void passed(@Nullable Inputs inputs, long beganNanos) {
        settled = inputs;
        sinceNanos = beganNanos;
    }

    /** Requires a pass in the next poll. */
    void end() {
        settled = null;
    }
}
