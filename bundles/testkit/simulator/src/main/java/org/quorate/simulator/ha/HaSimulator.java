package org.quorate.simulator.ha;

import java.util.HashSet;
import java.util.Optional;

/** Runs HA simulations. Thread safe: each run has its own world. */
public final class HaSimulator {
    private static final long WARM_UP_MILLIS = 8000;

    private HaSimulator() {}

    /** Starts the cluster, injects the plan's faults, ends them, and checks that the services recover. */
    public static HaOutcome run(HaPlan plan) {
        return run(new RingWorld(plan));
    }

    static HaOutcome run(RingWorld world) {
        var plan = world.plan;
        var nemesis = new HaNemesis(world);
        var operator = new Operator(world);
        operator.install();
        world.runFor(WARM_UP_MILLIS);
        world.progress.begin();
        world.cluster.client().beginWrites();
        nemesis.begin();
        world.runFor(plan.seconds() * 1000L);
        nemesis.end();
        world.cluster.client().end();
        operator.recover();
        world.settle();
        return new HaOutcome(
                plan,
                world.machines.size(),
                world.now() / 1e3,
                nemesis.counts(),
                world.checks.counts(),
                world.checks.failure(),
                world.transcript());
    }

    /** Returns a run that violates the same invariant with as few classes of faults as can be left out one by one. */
    public static HaOutcome shorten(HaOutcome failed) {
        var shortest = failed;
        for (var fault : failed.plan().faults()) {
            var fewer = new HashSet<>(shortest.plan().faults());
            fewer.remove(fault);
            var outcome = run(shortest.plan().with(fewer));
            if (invariant(outcome).equals(invariant(failed))) {
                shortest = outcome;
            }
        }
        return shortest;
    }

    private static Optional<HaInvariant> invariant(HaOutcome outcome) {
        return outcome.failure().map(HaOutcome.Failure::invariant);
    }
}
