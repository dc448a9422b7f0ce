package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ha.RequestedState;
import org.quorate.ha.config.Rules;
import org.quorate.ha.config.Rules.ResourceAffinity;

/** Invariant I10: a service runs on one node at most, and elsewhere only after its node was fenced. */
@Tag("slow")
class ManagerSimulationTest {
    private static final int SEEDS = Boolean.getBoolean("quorate.long") ? 10_000 : 100;
    private static final int SERVICES = 4;

    @Test
    void aServiceRunsOnceWhateverHappensAndAllRunInTheEnd() {
        for (long seed = 0; seed < SEEDS; seed++) {
            run(seed);
        }
    }

    private static void run(long seed) {
        var random = new Random(seed);
        var rules = List.of(Rules.NONE, rule(true), rule(false)).get(random.nextInt(3));
        var cluster = new SimulatedNodes(seed, 3 + random.nextInt(3), rules, random.nextBoolean());
        for (int service = 0; service < SERVICES; service++) {
            cluster.configure("s" + service, RequestedState.STARTED, 0);
        }
        for (int step = 0; step < 300; step++) {
            cluster.tick();
            var node = cluster.names().get(random.nextInt(cluster.names().size()));
            switch (random.nextInt(40)) {
                case 0 -> cluster.crash(node);
                case 1 -> cluster.cut(node);
                case 2 -> cluster.endProcess(node);
                case 3, 4 -> cluster.boot(node);
                case 5, 6 -> cluster.heal(node);
                case 7 -> cluster.configure("s" + random.nextInt(SERVICES), state(random), random.nextInt(2));
                case 8 -> cluster.ask(new Request.Maintenance(node, random.nextBoolean()));
                case 9 -> cluster.ask(new Request.Relocate("sim:s" + random.nextInt(SERVICES), node));
                case 10 -> cluster.switchOff(node);
                default -> cluster.act(node);
            }
        }
        cluster.calm();
        settle(seed, cluster, RequestedState.DISABLED, 0);
        settle(seed, cluster, RequestedState.STARTED, 1);
        for (var rule : rules.resources()) {
            var nodes = rule.services().stream().map(cluster::runsOn).distinct();
            assertThat(nodes).as("seed %d, %s%n%s", seed, rule, cluster.text()).hasSize(rule.together() ? 1 : 2);
        }
    }

    private static Rules rule(boolean together) {
        return new Rules(List.of(), List.of(new ResourceAffinity("pair", Set.of("sim:s0", "sim:s1"), together)));
    }

    private static RequestedState state(Random random) {
        return RequestedState.values()[random.nextInt(RequestedState.values().length)];
    }

    /** All nodes are there, and have time. */
    private static void settle(long seed, SimulatedNodes cluster, RequestedState state, int running) {
        for (int service = 0; service < SERVICES; service++) {
            cluster.configure("s" + service, state, 0);
        }
        for (int step = 0; step < 60; step++) {
            for (var node : cluster.names()) {
                cluster.ask(new Request.Maintenance(node, false));
                cluster.heal(node);
                cluster.boot(node);
                cluster.act(node);
            }
        }
        for (var service : cluster.resources.keySet()) {
            assertThat(cluster.runsOn(service))
                    .as("seed %d, %s%n%s", seed, service, cluster.text())
                    .hasSize(running);
        }
    }
}
