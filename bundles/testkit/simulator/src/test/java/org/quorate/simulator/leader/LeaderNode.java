package org.quorate.simulator.leader;

import static org.quorate.simulator.leader.LeaderWorld.MILLI;
import static org.quorate.simulator.leader.LeaderWorld.SECOND;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.quorate.conditions.election.Election;
import org.quorate.conditions.election.Election.Step;
import org.quorate.simulator.world.NodeClock;

/** Models the host of the election, and one singleton that takes up to the permitted time to stop. */
final class LeaderNode {
    private static final long TICK = 200 * MILLI;

    final int id;
    private final LeaderWorld world;
    private final NodeClock clock;

    private Election election;
    private int process;
    private boolean up;
    private boolean announced;
    private long cutUntil;
    private long pausedUntil = Long.MIN_VALUE / 2;
    private long removedUntil;

    /** The token of the active instance, or 0. */
    private long token;

    private boolean stopping;

    LeaderNode(LeaderWorld world, int id) {
        this.world = world;
        this.id = id;
        this.clock = new NodeClock(world.chance.next());
        this.election = new Election(id, world.timing);
        clock.drift((int) world.chance.between(-10_000, 10_000));
    }

    void start() {
        up = true;
        election = new Election(id, world.timing);
        tick();
        poll();
    }

    void suffer(LeaderWorld.Fault fault) {
        long duration = world.chance.between(SECOND, 25 * SECOND);
        switch (fault) {
            case CRASH -> crash(duration);
            case QUICK_RESTART -> crash(100 * MILLI);
            case PARTITION -> cutUntil = world.now + duration;
            case PLUGIN_REMOVED -> removedUntil = world.now + duration;
            case WRONG_CANDIDATES -> world.wrongCandidatesUntil = world.now + duration;
            case PAUSE -> pausedUntil = Math.max(pausedUntil, world.now + duration);
        }
    }

    private void crash(long duration) {
        if (up) {
            up = announced = stopping = false;
            token = 0;
            process++;
            world.after(duration, this::start);
        }
    }

    boolean isActive() {
        return token != 0;
    }

    long token() {
        return token;
    }

    /** Whether the process is paused, or its singleton may still be stopping after a pause. */
    boolean wasPaused() {
        return world.now < pausedUntil + world.timing.stop().toNanos() + TICK;
    }

    boolean isInGroup() {
        return announced && isConnected();
    }

    private boolean isConnected() {
        return world.now >= cutUntil && world.now >= pausedUntil;
    }

    /** Runs an action in this process, unless it has died, and not while it is paused. */
    private void later(long nanos, Runnable action) {
        int scheduledBy = process;
        world.after(nanos, () -> {
            if (scheduledBy != process) {
                return;
            }
            if (world.now < pausedUntil) {
                later(pausedUntil - world.now, action);
            } else {
                action.run();
            }
        });
    }

    private void tick() {
        publish();
        later(TICK, this::tick);
    }

    private void publish() {
        election.want(world.now >= removedUntil);
        long wanted = election.leadership(clock.nanos(world.now)).orElse(0);
        if (token == 0 && wanted != 0) {
            token = wanted;
            world.activated(this, token);
        } else if (token != wanted && !stopping) {
            stopping = true;
            later(world.chance.between(0, world.timing.stop().toNanos()), () -> {
                token = 0;
                stopping = false;
            });
        }
    }

    private void poll() {
        long start = clock.nanos(world.now);
        later(delay(), () -> {
            if (!isConnected()) {
                endPoll();
                return;
            }
            var latest = world.latest();
            later(delay(), () -> {
                publish();
                var step = election.polled(start, latest, announced ? world.candidates() : List.of(), token == 0);
                publish();
                perform(step);
            });
        });
    }

    private void perform(Step step) {
        switch (step) {
            case Step.None _ -> endPoll();
            case Step.Claim claim ->
                write(
                        () -> world.claim(claim.number(), id),
                        version -> election.claimed(claim, version, clock.nanos(world.now)));
            case Step.Release(long number) ->
                write(
                        () -> {
                            world.release(number);
                            return 0;
                        },
                        _ -> {});
        }
    }

    /** One write in twenty is applied but not acknowledged. */
    private void write(LongSupplier change, LongConsumer acknowledged) {
        later(delay(), () -> {
            long version = isConnected() ? change.getAsLong() : 0;
            later(delay(), () -> {
                if (version != 0 && !world.chance.oneIn(20)) {
                    acknowledged.accept(version);
                }
                endPoll();
            });
        });
    }

    private void endPoll() {
        announced = election.isCandidate(clock.nanos(world.now));
        later(world.timing.poll().toNanos(), this::poll);
    }

    /** Messages are usually fast, but can wait for a new ring. */
    private long delay() {
        return world.chance.oneIn(50) ? world.chance.between(0, 8 * SECOND) : world.chance.between(0, 5 * MILLI);
    }
}
