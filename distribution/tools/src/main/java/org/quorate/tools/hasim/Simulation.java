package org.quorate.tools.hasim;

import java.util.function.LongSupplier;

/** Gives the steps of a scenario at their times, and lets the cluster settle after the last one. */
final class Simulation {
    private static final long TICK_SECONDS = 10;

    /** A manager that has just started accepts its files once they have not changed for two seconds. */
    private static final long READ_SECONDS = 3;

    private static final long STEP_SECONDS = 100;
    private static final long END_SECONDS = 500;

    /** After the last step, a cluster that keeps changing is followed for at most this long. */
    private static final long MAX_END_SECONDS = 3600;

    private final Cluster cluster;
    private final Operator operator;

    private Simulation(Scenario scenario) {
        cluster = new Cluster(scenario);
        operator = new Operator(cluster);
    }

    static HaSimReport run(Scenario scenario) {
        return new Simulation(scenario).play(scenario);
    }

    private HaSimReport play(Scenario scenario) {
        var clock = cluster.clock;
        long next = 0;
        for (var step : scenario.steps()) {
            long due = Math.max(next, operator.delayedUntil());
            runUntil(() -> due);
            step.forEach(operator::execute);
            clock.after(READ_SECONDS, cluster::wake);
            next = clock.now() + STEP_SECONDS;
        }
        long last = Math.max(clock.now(), operator.delayedUntil());
        runUntil(() -> Math.clamp(quietAt(), last + END_SECONDS, last + MAX_END_SECONDS));
        operator.finish();
        return HaSimReport.of(cluster, quietAt() <= clock.now());
    }

    /** Returns when the cluster counts as settled: a rebalancing move would have been made by then. */
    private long quietAt() {
        var rebalancing = cluster.files.scheduling.rebalancing();
        long rounds = rebalancing.enabled() ? Math.max(0, rebalancing.holdRounds()) : 0;
        return cluster.plannedSecond() + STEP_SECONDS + rounds * NodeProcess.ROUND.toSeconds();
    }

    private void runUntil(LongSupplier end) {
        while (cluster.clock.now() < end.getAsLong()) {
            do {
                cluster.settle();
            } while (operator.proceed());
            cluster.clock.advance(TICK_SECONDS);
        }
    }
}
