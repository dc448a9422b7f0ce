package org.quorate.totem;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.totem.RingEffect.Broadcast;
import org.quorate.totem.RingEffect.Send;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.frame.Heartbeat;
import org.quorate.totem.frame.Heartbeat.Kind;
import org.quorate.totem.frame.Join;
import org.quorate.totem.frame.RingId;

/**
 * Detects failed members of an operational ring in a time that does not depend on its size; see {@code docs/design/detection.md}.
 *
 * <p>Each member monitors its predecessor. It queries a silent predecessor, then starts a roll call, and declares the silent members
 * failed if all other members miss them too. Silence is measured in the time for which this node was running, so that its own pause
 * is not blamed on others. Its recent stalls and false exclusions lengthen both its own timeout and the time until it confirms a
 * verdict, so the most cautious member sets the timeout of the ring.
 */
final class FailureDetector {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The interval of queries and of the heartbeats in a roll call. */
    private static final long SHORT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long QUERY_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long ROLL_CALL_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(600);

    /** A member that is silent for this long in a roll call is reported as missing. A roll call ends this long after the last request. */
    private static final long MISSING_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    private static final long FAILED_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(1100);
    private static final long MAX_TIMEOUT_NANOS = FAILED_AFTER_NANOS << FalseExclusions.MAX_LEVEL;

    /** With more other members than this, a roll call skips intervals. */
    private static final int PACKETS_PER_INTERVAL = 7;

    /** Maximum intervals between two heartbeats of a roll call. One lost heartbeat must not make its sender missing. */
    private static final int MAX_STRIDE = 3;

    /** With two members, no third one could confirm a failure. */
    private static final int MIN_MEMBERS = 3;

    /** A request to suspend is not acknowledged, so it is repeated. */
    private static final int SUSPEND_COPIES = 3;

    private final int self;
    private final Peers peers;
    private final PeriodicTimer timer;
    private final List<RingEffect> effects;
    private final OwnStalls stalls;
    private final FalseExclusions falseExclusions = new FalseExclusions();

    private RingSettings settings;
    private boolean enabled;
    private RingId ring = RingId.NONE;

    /** The other members; empty unless the ring is operational. */
    private List<Integer> others = List.of();

    private int predecessor;
    private int successor;

    /** The sum of the intervals that have elapsed. It omits the time by which a timer was late. */
    private long runningNanos;

    private long tickedAtNanos;
    private long intervalNanos;
    private long heardNanos;
    private long sentNanos;
    private long requestedNanos;
    private long suspendedUntilNanos = Long.MIN_VALUE;
    private @Nullable RollCall rollCall;

    FailureDetector(
            RingSettings settings, Peers peers, PeriodicTimer timer, OwnStalls stalls, List<RingEffect> effects) {
        this.self = settings.self();
        this.settings = settings;
        this.peers = peers;
        this.timer = timer;
        this.stalls = stalls;
        this.effects = effects;
    }

    void enable(boolean newEnabled) {
        enabled = newEnabled;
    }

    void use(RingSettings next, long now) {
        settings = next;
        if (enabled && !timer.isHeartbeatScheduled()) {
            restart(now);
        }
    }

    /** Begins to monitor a ring that has become operational. */
    void start(RingId newRing, List<Integer> members, long now) {
        int index = members.indexOf(self);
        ring = newRing;
        others = members.stream().filter(node -> node != self).toList();
        predecessor = members.get(Math.floorMod(index - 1, members.size()));
        successor = members.get((index + 1) % members.size());
        restart(now);
    }

    private void restart(long now) {
        rollCall = null;
        heardNanos = runningNanos;
        if (enabled && others.size() + 1 >= MIN_MEMBERS) {
            schedule(INTERVAL_NANOS, now);
        }
    }

    void stop(long now) {
        if (rollCall != null) {
            var silent = rollCall.silent(MISSING_AFTER_NANOS, runningNanos);
            falseExclusions.suspect(silent, ring.sequence(), now + settings.tokenNanos());
            rollCall = null;
        }
        others = List.of();
        timer.cancelHeartbeat();
    }

    /** Records a join of a node that is not a member, or was declared failed. */
    void outsiderHeard(Join join, long now) {
        falseExclusions.returned(join, now);
    }

    DetectionStatus status() {
        return new DetectionStatus(
                isActive() ? timeoutNanos() : 0,
                bounded(FAILED_AFTER_NANOS << falseExclusions.level()),
                stalls.totalNanos(),
                falseExclusions.count(),
                falseExclusions.lastNode());
    }

    private long timeoutNanos() {
        return bounded((FAILED_AFTER_NANOS << falseExclusions.level()) + stalls.graceNanos());
    }

    private long bounded(long nanos) {
        return Math.max(FAILED_AFTER_NANOS, Math.min(nanos, Math.min(MAX_TIMEOUT_NANOS, settings.tokenNanos())));
    }

    /** Returns the frames that ask all members to rely on the token timeout for the duration of one. */
    List<Frame> suspend(long now) {
        if (!isActive()) {
            return List.of();
        }
        suspendedUntilNanos = now + settings.tokenNanos();
        return Collections.nCopies(SUSPEND_COPIES, heartbeat(Kind.SUSPEND, List.of()));
    }

    /** Records a sign of life from the predecessor. */
    void predecessorHeard(long now) {
        heardNanos = runningAt(now);
    }

    void received(Heartbeat heartbeat, long now) {
        int sender = heartbeat.sender();
        if (!heartbeat.ring().equals(ring) || !others.contains(sender)) {
            return;
        }
        if (sender == predecessor) {
            predecessorHeard(now);
        }
        switch (heartbeat.kind()) {
            case PLAIN -> {}
            case QUERY -> answer(sender);
            case ROLL_CALL -> joinRollCall(sender, now);
            case SUSPEND -> suspendedUntilNanos = now + settings.tokenNanos();
        }
        if (rollCall != null) {
            rollCall.received(heartbeat, runningAt(now));
        }
    }

    private void answer(int node) {
        effects.add(new Send(node, heartbeat(Kind.PLAIN, missing())));
    }

    private void joinRollCall(int caller, long now) {
        if (!isActive()) {
            answer(caller); // reports no member as missing, which prevents a verdict
            return;
        }
        requestedNanos = runningAt(now);
        if (rollCall == null) {
            runningNanos = requestedNanos;
            rollCall = new RollCall(others, runningNanos);
            schedule(0, now);
        }
    }

    /** Sends what is due, and returns the members that have failed. */
    List<Integer> tick(long now) {
        runningNanos = runningAt(now);
        falseExclusions.decay(now);
        if (!isActive()) {
            restart(now);
            return List.of();
        }
        if (now < suspendedUntilNanos) {
            heardNanos = runningNanos;
        }
        long silenceNanos = runningNanos - heardNanos;
        var call = currentRollCall(silenceNanos >= ROLL_CALL_AFTER_NANOS);
        if (call != null) {
            var kind = silenceNanos >= ROLL_CALL_AFTER_NANOS ? Kind.ROLL_CALL : Kind.PLAIN;
            sendRollCall(call, kind);
            schedule(SHORT_INTERVAL_NANOS, now);
            return verdict(call, silenceNanos);
        }
        if (runningNanos - sentNanos >= INTERVAL_NANOS) {
            sentNanos = runningNanos;
            effects.add(new Send(successor, heartbeat(Kind.PLAIN, List.of())));
        }
        boolean overdue = silenceNanos >= QUERY_AFTER_NANOS;
        if (overdue) {
            effects.add(new Send(predecessor, heartbeat(Kind.QUERY, List.of())));
        }
        schedule(overdue ? SHORT_INTERVAL_NANOS : sentNanos + INTERVAL_NANOS - runningNanos, now);
        return List.of();
    }

    /** Limits the packets in a large ring. Otherwise they would delay the heartbeats of slow members, and the roll call would never end. */
    private void sendRollCall(RollCall call, Kind kind) {
        int round = call.nextRound();
        int stride = Math.min(Math.ceilDiv(others.size(), PACKETS_PER_INTERVAL), MAX_STRIDE);
        var missing = missing();
        if (round % stride == 0) {
            effects.add(new Broadcast(heartbeat(kind, missing)));
        }
        // A member that cannot receive the caller knows nothing of the roll call.
        var silent = call.silent((stride + 1) * SHORT_INTERVAL_NANOS, runningNanos);
        int queries = Math.min(silent.size(), Math.ceilDiv(PACKETS_PER_INTERVAL, stride));
        for (int i = 0; i < queries; i++) {
            int node = silent.get(Math.floorMod(round * queries + i, silent.size()));
            effects.add(new Send(node, heartbeat(Kind.QUERY, missing)));
        }
    }

    private @Nullable RollCall currentRollCall(boolean needed) {
        if (needed) {
            requestedNanos = runningNanos;
            if (rollCall == null) {
                rollCall = new RollCall(others, runningNanos);
            }
        } else if (runningNanos - requestedNanos >= MISSING_AFTER_NANOS) {
            rollCall = null;
        }
        return rollCall;
    }

    /** Returns the members whose failure this node confirms. */
    private List<Integer> missing() {
        long extensionNanos = timeoutNanos() - FAILED_AFTER_NANOS;
        return rollCall == null ? List.of() : rollCall.silent(MISSING_AFTER_NANOS + extensionNanos, runningNanos);
    }

    /** Members that are not a majority wait twice as long, because the fault is more likely their own. */
    private List<Integer> verdict(RollCall call, long predecessorSilenceNanos) {
        var missing = call.silent(MISSING_AFTER_NANOS, runningNanos);
        long timeoutNanos = timeoutNanos();
        boolean majority = 2 * missing.size() < others.size() + 1;
        boolean conclusive = predecessorSilenceNanos >= (majority ? 1 : 2) * timeoutNanos
                && missing.contains(predecessor)
                && missing.stream()
                        .allMatch(node -> node == predecessor || call.silenceNanos(node, runningNanos) >= timeoutNanos)
                && call.confirms(missing);
        return conclusive ? missing : List.of();
    }

    private boolean isActive() {
        return enabled && others.size() + 1 >= MIN_MEMBERS && peers.allSupportHeartbeats();
    }

    private long runningAt(long now) {
        return runningNanos + Math.min(now - tickedAtNanos, intervalNanos);
    }

    private void schedule(long delayNanos, long now) {
        tickedAtNanos = now;
        intervalNanos = delayNanos;
        timer.scheduleHeartbeat(now + delayNanos);
    }

    private Frame heartbeat(Kind kind, List<Integer> silent) {
        return new Heartbeat(self, ring, kind, silent).toFrame();
    }
}
