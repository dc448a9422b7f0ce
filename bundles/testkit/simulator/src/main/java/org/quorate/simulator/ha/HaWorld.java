package org.quorate.simulator.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.control.Ports;
import org.quorate.simulator.Plan;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.World;

/** The machines of one run, around the nodes of a simulated cluster. Times are milliseconds. Confined to one thread. */
final class HaWorld {
    static final List<String> GUESTS = List.of("vm:100", "vm:101");
    private static final List<String> SERVICES = List.of("sim:a", "sim:b", "sim:c");

    /** The service that a strict rule keeps off the last node. */
    static final String RESTRICTED = "sim:a";

    final HaPlan plan;
    final List<String> services;
    final Chance chance;
    final List<Machine> machines = new ArrayList<>();

    /** The nodes with their rings, votes and replicas, the network, and the clock. */
    final World cluster;

    final Documents documents = new Documents();
    final BlockedCalls blockedCalls = new BlockedCalls(this);
    final QuorumDevice device = new QuorumDevice(this);
    final HaChecks checks = new HaChecks(this);
    final HaProgress progress = new HaProgress(this);

    /** The plugin that replaces the model of the fence agents, if any. Set before the run. */
    @Nullable
    PluginAgent fenceAgent;

    /** Creates the resource agents of a process. Set before the run. */
    Function<NodeProcess, Ports.Agents> runtimes = process -> new SimulatedAgents(this, process);

    private final List<String> transcript = new ArrayList<>();
    private final boolean[][] cuts;
    private long numbers;

    HaWorld(HaPlan plan) {
        this.plan = plan;
        this.chance = new Chance(plan.seed(), -2);
        int nodes = plan.layout().drawNodes(chance);
        this.services =
                hasGuests() ? Stream.concat(SERVICES.stream(), GUESTS.stream()).toList() : SERVICES;
        this.cluster = new World(
                new Plan(plan.seed(), 1, nodes, Set.of(), false), plan.layout().setting(nodes), false);
        this.cuts = new boolean[nodes][nodes];
        cluster.nodes().forEach(node -> machines.add(new Machine(this, node)));
        if (plan.layout().hasQuorumDevice()) {
            cluster.judge().quorumOverridden(); // the device can vote for a half with an outdated copy
        }
    }

    boolean hasGuests() {
        return plan.faults().contains(HaFault.GUESTS);
    }

    long now() {
        return cluster.now() / World.MILLISECOND;
    }

    /** Returns a number that was not returned before. */
    long unique() {
        return ++numbers;
    }

    void after(long millis, Runnable action) {
        cluster.after(millis * World.MILLISECOND, () -> checks.run(action));
    }

    /** Runs the events of at least that time, or until an invariant is violated. */
    void runFor(long millis) {
        long until = cluster.now() + millis * World.MILLISECOND;
        checks.run(() -> {
            while (checks.failure().isEmpty() && cluster.step(until)) {
                // the next event
            }
        });
    }

    /** Cuts and restores links according to the segments and the power of the machines. */
    void rewire() {
        for (int a = 0; a < machines.size(); a++) {
            for (int b = 0; b < machines.size(); b++) {
                boolean cut = a != b && !machines.get(a).reaches(machines.get(b));
                if (cut != cuts[a][b]) {
                    cuts[a][b] = cut;
                    cluster.network().link(a, b).cuts += cut ? 1 : -1;
                }
            }
        }
        cluster.progress().review();
    }

    /** Returns whether all nodes are in one ring, and can write. */
    boolean isWhole() {
        var first = machines.getFirst();
        return first.isInIntactRing()
                && first.node.members().size() == machines.size()
                && machines.stream()
                        .allMatch(machine ->
                                machine.node.isQuorate() && machine.node.tree().isOpen());
    }

    Machine machine(String name) {
        return machines.get(Integer.parseInt(name.substring(1)) - 1);
    }

    void note(String text) {
        if (checks.failure().isEmpty()) {
            long now = now();
            cluster.note(() -> text);
            transcript.add(now / 1000 + "." + Long.toString(1000 + now % 1000).substring(1) + " " + text);
        }
    }

    List<String> transcript() {
        return List.copyOf(transcript);
    }
}
