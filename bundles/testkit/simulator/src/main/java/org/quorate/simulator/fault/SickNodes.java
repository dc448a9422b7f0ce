package org.quorate.simulator.fault;

import org.jspecify.annotations.Nullable;
import org.quorate.simulator.FaultClass;
import org.quorate.simulator.node.DiskLatency;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.World;

/** Faults that leave a node running, but too slow for the others. One machine is sick at a time, also across restarts of its process. */
public final class SickNodes {
    private static final long MIN_NANOS = 5 * World.SECOND;
    private static final long MAX_NANOS = 150 * World.SECOND;

    private final World world;
    private @Nullable SimulatedNode sick;

    /** Identifies the present fault. */
    private int episode;

    private FaultClass kind = FaultClass.SLOW_DISK;

    SickNodes(World world) {
        this.world = world;
    }

    /** Begins a fault of random severity and duration. Returns false, and does nothing, while a node is sick. */
    public boolean begin(FaultClass fault, SimulatedNode node, Chance chance) {
        return begin(fault, node, chance.between(MIN_NANOS, MAX_NANOS), chance);
    }

    /** Does the same for a given duration. */
    public boolean begin(FaultClass fault, SimulatedNode node, long nanos, Chance chance) {
        if (sick != null) {
            return false;
        }
        sick = node;
        kind = fault;
        world.progress().review();
        var severity = inject(fault, node, new Chance(chance.next(), 0));
        world.note(() -> node + " is sick for " + nanos / World.MILLISECOND + " ms: " + severity);
        whileSick(nanos, this::end);
        return true;
    }

    private String inject(FaultClass fault, SimulatedNode node, Chance chance) {
        var port = world.network().port(node.index());
        switch (fault) {
            case SLOW_DISK -> {
                long millis = chance.between(500, 8000);
                slowDown(node, millis * World.MILLISECOND, chance);
                return millis + " ms per fsync";
            }
            case FROZEN_DISK -> {
                slowDown(node, DiskLatency.FROZEN, chance);
                return "frozen disk";
            }
            case PACKET_SIZE -> {
                int bytes = (int) chance.magnitude(200, 1400);
                port.limitSize(bytes);
                return "drops packets above " + bytes + " bytes";
            }
            case LOW_BANDWIDTH -> {
                long bits = chance.magnitude(100_000, 5_000_000);
                port.limitRate(bits);
                return bits + " bit/s";
            }
            case CPU_STARVATION -> {
                long millis = chance.magnitude(50, 4000);
                starve(node, millis * World.MILLISECOND, chance);
                return "waits up to " + millis + " ms for a processor";
            }
            default -> throw new AssertionError("not a fault of a sick node: " + fault);
        }
    }

    /** The ring needs the disk only when it changes, so every other fault includes one pause that causes a change. */
    private void slowDown(SimulatedNode node, long syncNanos, Chance chance) {
        node.diskLatency().set(syncNanos);
        if (chance.oneIn(2)) {
            node.pause(world.setting().tokenMillis() * World.MILLISECOND + World.SECOND);
        }
    }

    private void starve(SimulatedNode node, long maxNanos, Chance chance) {
        long waits = chance.between(maxNanos / 4, maxNanos);
        node.pause(waits);
        whileSick(waits + chance.between(1, 20) * World.MILLISECOND, () -> starve(node, maxNanos, chance));
    }

    private void whileSick(long nanos, Runnable action) {
        int current = episode;
        world.after(nanos, () -> {
            if (episode == current) {
                action.run();
            }
        });
    }

    /** Ends the present fault, if any. */
    public void end() {
        var node = sick;
        if (node != null) {
            world.note(() -> node + " is healthy again");
            node.diskLatency().set(0);
            world.network().port(node.index()).repair();
            sick = null;
            episode++;
        }
    }

    /** Returns whether a node has such a fault now. */
    public boolean contains(SimulatedNode node) {
        return node == sick;
    }

    /** Returns whether a node is sick in a way that two nodes can attribute to one of them, without a third one to compare with. */
    public boolean isAtFault(SimulatedNode node) {
        return node == sick
                && (kind == FaultClass.SLOW_DISK || kind == FaultClass.FROZEN_DISK || kind == FaultClass.PACKET_SIZE);
    }
}
