package org.quorate.simulator.run;

import java.util.ArrayDeque;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.quorate.simulator.Plan;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.Setting;
import org.quorate.simulator.world.World;

/**
 * What the number of nodes costs, without faults: 0.1 ms from node to node, the token's timeout of corosync's defaults.
 *
 * @param formedNanos from the first start until all are in one ring; they start within 50 ms
 * @param rotationNanos of the token, under load
 * @param noticedNanos from the death of a machine until the first of the others looks for members
 * @param newRingNanos from there until all the others are in one ring
 * @param stallNanos from the death until a later write is acknowledged
 * @param framesPerSecond the most frames that the average node sent per second, over 300 ms, until the new ring formed
 */
public record Scale(
        int nodes,
        int tokenMillis,
        long formedNanos,
        long rotationNanos,
        long noticedNanos,
        long newRingNanos,
        long stallNanos,
        long framesPerSecond) {
    private static final long STEP = World.MILLISECOND;
    private static final long LIMIT = 120 * World.SECOND;
    private static final long MEASURED = 2 * World.SECOND;

    /** Measures three or more nodes that detect failures by heartbeats, or by the token timeout alone. */
    public static Scale of(int nodes, boolean heartbeats) {
        int token = 3000 + Math.max(0, nodes - 2) * 650;
        var ids = IntStream.rangeClosed(1, nodes).boxed().toList();
        var setting = new Setting(
                ids, token, 100_000, World.MILLISECOND, World.MILLISECOND, Setting.Rules.MAJORITY, Set.of());
        var world = new World(
                new Plan(1, 60, nodes, Set.of(), false), heartbeats ? setting.withHeartbeats() : setting, false);
        world.begin(false);
        long formed = await(world, () -> isWhole(world, nodes));

        world.client().begin();
        world.run(world.now() + World.SECOND);
        int before = visits(world);
        world.run(world.now() + MEASURED);
        long rotation = MEASURED * nodes / (visits(world) - before);

        long death = world.now();
        var victim = world.nodes().getLast();
        victim.crash();
        for (var other : world.nodes()) {
            world.network().link(victim.index(), other.index()).cuts++; // its machine says nothing either
        }
        world.client().end();
        var acknowledged = world.client().writeOn(world.nodes().getFirst());
        var peak = new PeakRate(world);
        long noticed = await(world, peak::sample, () -> world.nodes().stream().anyMatch(Scale::isLooking));
        long whole = await(world, peak::sample, () -> isWhole(world, nodes - 1));
        world.client().writeOn(world.nodes().getFirst()); // the first write may have passed its deadline
        long resumed = await(world, acknowledged);
        return new Scale(
                nodes,
                token,
                formed,
                rotation,
                noticed - death,
                whole - noticed,
                resumed - death,
                peak.framesPerSecond() / nodes);
    }

    private static long await(World world, BooleanSupplier condition) {
        return await(world, () -> {}, condition);
    }

    private static long await(World world, Runnable eachStep, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (world.now() > LIMIT) {
                throw new IllegalStateException("the simulated cluster did not recover");
            }
            world.run(world.now() + STEP);
            eachStep.run();
        }
        return world.now();
    }

    /** Samples the network's counter after each step. */
    private static final class PeakRate {
        private static final int WINDOW_STEPS = 300;

        private final World world;
        private final ArrayDeque<Long> counts = new ArrayDeque<>();
        private long peak;

        PeakRate(World world) {
            this.world = world;
        }

        void sample() {
            counts.addLast(world.network().sent());
            if (counts.size() > WINDOW_STEPS) {
                peak = Math.max(peak, counts.getLast() - counts.removeFirst());
            }
        }

        long framesPerSecond() {
            return peak * World.SECOND / (WINDOW_STEPS * STEP);
        }
    }

    private static boolean isWhole(World world, int nodes) {
        return nodes
                == world.nodes().stream()
                        .filter(SimulatedNode::isAlive)
                        .filter(node -> node.isOperational() && node.members().size() == nodes)
                        .count();
    }

    private static boolean isLooking(SimulatedNode node) {
        return node.isAlive() && !node.isOperational();
    }

    private static int visits(World world) {
        return world.judge().lastToken(world.nodes().getFirst()).tokenSeq();
    }

    /** For people. */
    @Override
    public String toString() {
        return String.format(
                "%3d nodes, token %5d ms: one ring after %6.2f s, rotation %6.2f ms, failure detected after %6.2f s, new ring"
                        + " %6.2f s later, writers stalled for %6.2f s, up to %d frames/s per node",
                nodes,
                tokenMillis,
                formedNanos / 1e9,
                rotationNanos / 1e6,
                noticedNanos / 1e9,
                newRingNanos / 1e9,
                stallNanos / 1e9,
                framesPerSecond);
    }

    /** Prints the table. */
    public static void main(String[] words) {
        for (int nodes : new int[] {3, 5, 8, 16, 32, 64}) {
            System.out.println("heartbeats:    " + of(nodes, true));
            System.out.println("token timeout: " + of(nodes, false));
        }
    }
}
