package org.quorate.simulator.invariant;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.quorate.clusterfs.tree.Change;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/**
 * {@link Invariant#PROGRESS}. The <em>members</em> are healthy nodes that have been writable in one ring. While they hold a majority,
 * they take turns at writing a file, and each must get an acknowledgement within the bound. The wait begins again only when a member
 * gets a fault; nothing that the other nodes do extends it.
 */
public final class MajorityProgress {
    private static final int BOUND_TOKENS = 5;
    private static final long BOUND_MARGIN = 2 * World.SECOND;

    /** A node becomes a member after this time without a fault, so that a flapping node cannot restart the wait. */
    private static final long SETTLED = 5 * World.SECOND;

    private static final long INTERVAL_WITH_FAULTS = 2 * World.SECOND;
    private static final long INTERVAL = 10 * World.SECOND;
    private static final long SLOW_WRITE = 2 * World.SECOND;
    private static final int MAX_SLOW_WRITES = 5;

    private static final String FILE = "progress";
    private static final byte[] CONTENT = new byte[2000];

    private final World world;
    private final NodeHealth health;
    private final List<SimulatedNode> members = new ArrayList<>();
    private final long[] memberSince;
    private boolean running;
    private boolean waiting;

    /** When the present wait or pause began. */
    private long since;

    private long lastLoss;
    private int turn;
    private int slowWrites;
    private LongSupplier deviceBusyAt = () -> 0;

    /** Creates a check that does nothing until it begins. */
    public MajorityProgress(World world) {
        this.world = world;
        this.health = new NodeHealth(world);
        this.memberSince = new long[world.setting().ids().size()];
    }

    /**
     * Extends the check to a half of the nodes with a quorum device.
     *
     * @param backs whether the device must vote for these nodes
     * @param busyAt when the device last waited for one of its own timeouts, which do not count towards the bound
     */
    public void useDevice(Predicate<Collection<SimulatedNode>> backs, LongSupplier busyAt) {
        health.useDevice(backs);
        deviceBusyAt = busyAt;
    }

    /** Begins to check once a second. */
    public void begin() {
        running = true;
        tick();
    }

    /** Stops checking and writing. */
    public void end() {
        running = false;
        members.clear();
    }

    /** Drops the members that have a fault now. Call it after each injected fault, because some last less than a second. */
    public void review() {
        if (!running) {
            return;
        }
        health.review();
        if (members.removeIf(node -> !health.isHealthySince(node, memberSince[node.index()]))) {
            if (!health.isMajority(members)) {
                members.clear();
            }
            world.note(() -> "the healthy majority is " + members);
            lastLoss = world.now();
            nextTurn();
        }
    }

    private void tick() {
        if (!running) {
            return;
        }
        world.after(World.SECOND, this::tick);
        review();
        if (!waiting) {
            admit();
            long interval = members.size() < world.nodes().size() ? INTERVAL_WITH_FAULTS : INTERVAL;
            if (members.isEmpty() || world.now() - since < interval) {
                return;
            }
            waiting = true;
            since = world.now();
        }
        write(members.get(turn % members.size()));
    }

    private void admit() {
        var writable = world.nodes().stream()
                .filter(node -> health.isHealthySince(node, world.now() - SETTLED)
                        && node.isOperational()
                        && node.isQuorate()
                        && node.tree().isOpen())
                .toList();
        if (health.isMajority(writable)
                && writable.size() > members.size()
                && writable.containsAll(members)
                && writable.stream().map(SimulatedNode::ring).distinct().count() == 1) {
            writable.stream().filter(node -> !members.contains(node)).forEach(node -> {
                members.add(node);
                memberSince[node.index()] = world.now();
            });
            world.note(() -> "the healthy majority is " + members);
        }
    }

    private void write(SimulatedNode node) {
        long waited =
                world.now() - Math.max(since, 2 * members.size() > world.nodes().size() ? 0 : deviceBusyAt.getAsLong());
        if (waited > BOUND_TOKENS * world.setting().tokenMillis() * World.MILLISECOND + BOUND_MARGIN) {
            throw world.judge()
                    .violated(
                            Invariant.PROGRESS,
                            node + " has not acknowledged a write for " + waited / World.SECOND + " s, although "
                                    + members + " are a healthy majority");
        }
        int current = turn;
        var replica = node.tree().replica();
        if (replica != null && replica.tree().find(FILE) == null) {
            node.tree().ask(new Change.Create(FILE), -1);
        }
        node.tree().ask(new Change.Write(FILE, 0, CONTENT), error -> {
            if (error.isEmpty() && turn == current) {
                checkRate(node);
                world.judge().checked(Invariant.PROGRESS);
                nextTurn();
            }
        });
        node.afterRequest();
    }

    /** A half must wait for every member, so a member with a slow disk has to leave. */
    private void checkRate(SimulatedNode node) {
        boolean slow = world.now() - since > SLOW_WRITE
                && world.nodes().stream().anyMatch(world.nemesis().sickNodes()::isAtFault);
        slowWrites = slow ? slowWrites + 1 : 0;
        if (slowWrites > MAX_SLOW_WRITES) {
            throw world.judge()
                    .violated(
                            Invariant.PROGRESS,
                            node + " keeps waiting for a sick node, although " + members + " need not");
        }
    }

    private void nextTurn() {
        waiting = false;
        since = world.now();
        turn++;
    }

    /** Returns for how many nanoseconds the node has been a member, and no other member has got a fault; 0 if it is none. */
    public long undisturbedFor(SimulatedNode node) {
        return members.contains(node) ? world.now() - Math.max(lastLoss, memberSince[node.index()]) : 0;
    }
}
