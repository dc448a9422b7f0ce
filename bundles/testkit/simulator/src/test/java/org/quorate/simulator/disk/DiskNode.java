package org.quorate.simulator.disk;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.quorate.quorum.disk.lease.DiskRules;
import org.quorate.quorum.disk.lease.Fitness;
import org.quorate.quorum.disk.lease.LeaseProtocol;
import org.quorate.quorum.disk.lease.Ring;
import org.quorate.quorum.disk.lease.Stamp;
import org.quorate.quorum.votes.DeviceVote;
import org.quorate.quorum.votes.VoteEffect;
import org.quorate.quorum.votes.VoteEvent;
import org.quorate.quorum.votes.VoteQuorum;
import org.quorate.quorum.votes.VoteRules;
import org.quorate.simulator.world.Chance;

/** One process of a node. It drives the cores as {@code DiskWorker} and {@code VotequorumEngine} do. */
final class DiskNode {
    private static final long MILLI = 1_000_000;

    /** Clocks run up to 10% fast or slow. */
    private static final long MAX_DRIFT = MILLI / 10;

    final int id;
    private final DiskWorld world;
    private final DiskPath path;
    private final Chance chance;
    private final DiskRules rules;
    private final LeaseProtocol protocol;
    private final VoteQuorum tally;
    private final Map<Integer, Stamp> announced = new HashMap<>();
    private final long clockBase;
    private final long nanosPerMilli;

    boolean alive = true;
    boolean stopping;
    boolean fit = true;
    long pausedUntil;

    /** The last ring that began to form, and the last one that was counted. */
    Ring ring = Ring.NONE;

    Ring counted = Ring.NONE;

    private long heuristicsDone;
    private OptionalLong lease = OptionalLong.empty();

    DiskNode(DiskWorld world, DiskPath path, Chance chance, DiskRules rules, VoteRules votes) {
        this.id = rules.self();
        this.world = world;
        this.path = path;
        this.chance = chance;
        this.rules = rules;
        this.protocol = new LeaseProtocol(rules, chance.next());
        this.tally = new VoteQuorum(votes, 0);
        this.clockBase = chance.next();
        this.nanosPerMilli = MILLI + chance.between(-1, 1) * MAX_DRIFT;
    }

    boolean isRunning() {
        return alive && world.now() >= pausedUntil;
    }

    Set<Integer> members() {
        return tally.count().members().keySet();
    }

    /** Returns what a reader of the tally sees, also while the process does not run. */
    boolean isQuorate() {
        return alive && tally.count().quorate() && (!needsDisk() || hasLease());
    }

    boolean needsDisk() {
        return members().size() < tally.count().quorum();
    }

    private boolean hasLease() {
        return lease.isPresent() && clock() - lease.getAsLong() < 0;
    }

    private long clock() {
        return clockBase + world.now() * nanosPerMilli;
    }

    void on(VoteEvent event) {
        for (var effect : tally.on(event)) {
            if (effect instanceof VoteEffect.Send(var message)) {
                world.multicast(this, node -> node.on(new VoteEvent.Received(id, message)));
            }
        }
    }

    void activate() {
        on(new VoteEvent.SyncActivated());
        counted = ring;
        heuristicsDone = world.now() + chance.magnitude(1, DiskWorld.TIMEOUT_MILLIS / 2);
    }

    /** Returns a step that waits while the process is paused, and is dropped if it has exited. */
    private Runnable step(Runnable action) {
        return () -> {
            if (isRunning()) {
                action.run();
            } else if (alive) {
                world.after(pausedUntil - world.now(), step(action));
            }
        };
    }

    void round() {
        if (stopping) {
            alive = false;
            path.write(protocol.stopRecord(), () -> {}, () -> {});
        } else {
            read(() -> write(protocol.writes(clock())));
        }
    }

    private void read(Runnable then) {
        announced.forEach(protocol::announced);
        announced.clear();
        long started = clock();
        path.read(
                area -> step(() -> {
                            followRing();
                            protocol.read(area, DiskPath.SECTOR_BYTES, started, clock());
                            world.after(0, step(then));
                        })
                        .run(),
                step(this::failed));
    }

    private void write(List<LeaseProtocol.Write> writes) {
        if (writes.isEmpty()) {
            var stamp = protocol.written();
            world.multicast(this, node -> node.announced.put(id, stamp));
            read(this::publish);
        } else {
            path.write(writes.getFirst(), step(() -> write(writes.subList(1, writes.size()))), step(this::failed));
        }
    }

    private void failed() {
        protocol.failed();
        publish();
    }

    private void followRing() {
        if (!counted.equals(Ring.NONE)) {
            protocol.membership(counted, tally.count().members(), clock());
            if (world.now() >= heuristicsDone) {
                protocol.heuristics(counted, fit ? Fitness.PASS : Fitness.FAIL);
            }
        }
    }

    private void publish() {
        var decision = protocol.decision(clock());
        if (decision.ring().equals(ring)) {
            lease = decision.leaseNanos();
            on(new VoteEvent.DeviceSaid(hasLease() ? DeviceVote.FOR : DeviceVote.AGAINST));
        }
        world.after(rules.intervalMillis(), step(this::round));
    }
}
