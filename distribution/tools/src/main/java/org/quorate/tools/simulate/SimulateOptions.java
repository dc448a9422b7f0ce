package org.quorate.tools.simulate;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.quorate.simulator.FaultClass;
import org.quorate.simulator.Plan;

/**
 * The validated options of {@link SimulateCommand} without {@code --ha}.
 *
 * @param nodes the cluster size, or 0 to let the seed choose
 * @param fault the fault classes; empty for all
 * @param seed the only seed to run, if specified
 */
record SimulateOptions(
        int seeds,
        int seconds,
        int nodes,
        Optional<Set<FaultClass>> fault,
        long from,
        int threads,
        Optional<Long> seed,
        boolean trace,
        boolean json) {
    /** Returns the plan for one seed, with all specified fault classes or else those that the seed selects. */
    Plan plan(long number) {
        var drawn = Plan.of(number, seconds).withNodes(nodes);
        return fault.map(drawn::withFaults).orElse(drawn);
    }

    /** Returns the first plan of a campaign, in which each seed selects from the specified fault classes. */
    Plan firstPlan() {
        return new Plan(
                from, seconds, nodes, fault.orElse(EnumSet.allOf(FaultClass.class)), fault.isEmpty() || drawsAmong());
    }

    private boolean drawsAmong() {
        return fault.isPresent() && fault.get().size() > 1;
    }
}
