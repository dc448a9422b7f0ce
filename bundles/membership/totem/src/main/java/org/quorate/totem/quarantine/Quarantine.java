package org.quorate.totem.quarantine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.totem.Ring;
import org.quorate.totem.RingSettings;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.frame.FrameCodec;
import org.quorate.totem.frame.Join;
import org.quorate.totem.frame.Multicast;
import org.quorate.totem.frame.QuarantineFrame;
import org.quorate.totem.frame.Token;
import org.quorate.totem.quarantine.ProbeSeries.Result;
import org.quorate.totem.quarantine.Quarantined.Cause;

/** Decides which nodes are kept out of the ring. It sees every frame before the ring does, and drops those of quarantined nodes. */
public final class Quarantine {
    static final int TICKS_PER_SECOND = 20;
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1) / TICKS_PER_SECOND;

    /** The minimum time between two diagnoses of a stalled ring, and of a slow one. */
    private static final long STALLED_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long SLOW_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The rounds of probes that a slow member must fail if the ring is stalled, and if it is only slow. */
    private static final int STALLED_ROUNDS = 2;

    private static final int SLOW_ROUNDS = 3;

    /** A stall is left to the ring after so many diagnoses without a loss. The first may have begun before the fault. */
    private static final int MAX_FRUITLESS_DIAGNOSES = 2;

    /** No member is evicted for this long after an eviction has cost the quorum. */
    private static final long RESTRAINT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** This node withdraws after it has kept others waiting for its disk for so long. */
    private static final int WITHDRAW_TICKS = TICKS_PER_SECOND;

    private static final int WITHDRAWN_NOTICE_TICKS = 5;

    /** A ring with at least twice this many members is probed by about this many at a time. */
    private static final int PROBING_MEMBERS = 4;

    private final int self;
    private final Surroundings surroundings;
    private final Prober prober;
    private final Register register;
    private final Reservation reservation;
    private final ProgressWatch progress = new ProgressWatch();
    private final HalfContest contest = new HalfContest();

    /** Whether each node understands probes. A Quorate node is assumed to, until its multicasts show otherwise. */
    private final Map<Integer, Boolean> supports = new TreeMap<>(Integer::compareUnsigned);

    private List<Integer> installed = List.of();
    private List<Integer> remainingAtEviction = List.of();
    private final Set<Integer> departed = new TreeSet<>();
    private @Nullable Diagnosis diagnosis;
    private List<PacketLoss> reportedLosses = List.of();
    private int fruitlessDiagnoses;
    private long turns;
    private long diagnosedNanos = Long.MIN_VALUE;
    private long restrainedUntilNanos = Long.MIN_VALUE;
    private long committedNanos;
    private int blockedTicks;

    /** A node that is being probed ticks until then, to measure its own delays. */
    private long probedUntilNanos = Long.MIN_VALUE;

    private long tickDueNanos;
    private boolean scheduled;

    /** Creates the core of a node that has not started. */
    public Quarantine(RingSettings settings, Surroundings surroundings) {
        this.self = settings.self();
        this.surroundings = surroundings;
        this.prober = new Prober(settings, surroundings);
        this.register = new Register(self, surroundings, prober);
        this.reservation = new Reservation(surroundings);
    }

    /** Returns the number that a host must store before it starts the ring, given the one that it has read. */
    public static long firstReservation(long storedSequence) {
        return storedSequence + Reservation.AHEAD;
    }

    /** Applies new settings. */
    public void use(RingSettings settings) {
        prober.use(settings);
    }

    /** Records that a ring sequence number is on disk. */
    public void reserved(long sequence, long now) {
        reservation.reserved(sequence);
        if (!reservation.isExhausted()) {
            blockedTicks = 0;
            register.release(what -> what.node() == self && what.decidedBy() == self, now);
        }
    }

    /** Returns whether this node has withdrawn, so that its ring must send nothing to other nodes except a leave. */
    public boolean hasWithdrawn() {
        return blockedTicks >= WITHDRAW_TICKS;
    }

    /**
     * Returns whether this node must stay in a stalled ring, although it lacks a packet. If it formed a ring of its own, the quorum device
     * would choose a half before the diagnosis has ended. Staying is safe, because it only delays a change of the membership.
     */
    public boolean awaitsDiagnosis() {
        var members = surroundings.members();
        return fruitlessDiagnoses < MAX_FRUITLESS_DIAGNOSES
                && members.stream().allMatch(this::isSupported)
                && register.backing(members) != DeviceBacking.NONE;
    }

    // ---- frames

    /** Examines a received frame, and returns whether the ring may have it. */
    public boolean admits(Frame frame, long now) {
        boolean admitted = examine(frame, now);
        keepTicking(now);
        return admitted;
    }

    private boolean examine(Frame frame, long now) {
        if (QuarantineFrame.of(frame) instanceof QuarantineFrame own) {
            received(own, now);
            return false;
        }
        int origin = frame instanceof Join join ? join.originator() : frame.sender();
        if (frame instanceof Join join && !isStale(join)) {
            noteSender(join);
        }
        if (origin != self && (hasWithdrawn() || register.excludes(origin) || !reservation.admits(frame))) {
            return false;
        }
        if (frame instanceof Join join && !register.isEmpty() && !isStale(join)) {
            followReadmission(join, now);
        }
        return true;
    }

    private void received(QuarantineFrame frame, long now) {
        if (frame.sender() == self) {
            return;
        }
        switch (frame.code()) {
            case QuarantineFrame.PROBE -> {
                if (!hasWithdrawn()) {
                    probedUntilNanos = now + ProbeSeries.TICKS * TICK_NANOS;
                    measureDelay(now); // after a pause, the waiting frames are read before the timers
                    prober.answer(frame, now);
                }
            }
            case QuarantineFrame.ECHO -> {
                register.echoed(frame);
                if (diagnosis != null) {
                    diagnosis.echoed(frame);
                }
            }
            default -> register.noticed(frame);
        }
    }

    private boolean isStale(Join join) {
        return join.ringSequence() < surroundings.ringSequence()
                && surroundings.members().contains(join.originator());
    }

    private void noteSender(Join join) {
        int node = join.originator();
        if (!join.isLeave()) {
            noteSupport(node, join.isMarked());
        } else if (register.excludes(node)) {
            register.stopped(node);
        } else if (installed.contains(node)) {
            register.record(node).announcedLeave();
        }
    }

    private void noteSupport(int node, boolean supported) {
        if (node != self && (supports.size() < FrameCodec.MAX_NODES || supports.containsKey(node))) {
            supports.put(node, supported);
        }
    }

    /** A node that proposes a quarantined one has either readmitted it or knows nothing of the quarantine. Refusing would split the ring. */
    private void followReadmission(Join join, long now) {
        var members = surroundings.members();
        register.release(
                what -> register.excludes(what.node())
                        && !members.contains(what.node())
                        && join.candidates().contains(what.node())
                        && !join.failed().contains(what.node()),
                now);
    }

    // ---- what happens in the ring

    /** Records a packet that was delivered while the services synchronize. Every member sends one. */
    public void delivered(Multicast multicast) {
        noteSupport(multicast.originator(), multicast.supportsQuarantine());
    }

    /**
     * Records a change of phase. A token may be the first packet that is too large for a member: the commit token of a large ring, or a
     * token with many retransmit requests during the recovery.
     */
    public void phaseChanged(Ring.Phase from, Ring.Phase to, long now) {
        if (to == Ring.Phase.COMMIT) {
            committedNanos = now;
            reservation.renewFor(surroundings.ringSequence());
        } else if ((from == Ring.Phase.COMMIT || from == Ring.Phase.RECOVERY)
                && to == Ring.Phase.GATHER
                && now - committedNanos >= ProgressWatch.STALLED_NANOS) {
            diagnose(STALLED_PAUSE_NANOS, STALLED_ROUNDS, now);
        }
    }

    /** Records a new ring. */
    public void installed(List<Integer> members, long now) {
        if (!installed.containsAll(members)) {
            contest.merging(surroundings.hasQuorum(installed), surroundings.deviceBacking(installed));
        }
        report(reportedLosses.stream()
                .filter(loss -> members.contains(loss.member()))
                .toList());
        departed.addAll(installed);
        members.forEach(node -> register.record(node).joined());
        members.forEach(departed::remove);
        installed = members;
        // Only the reports about this node and about withdrawn nodes can be outdated by a ring.
        register.release(
                what -> !register.excludes(what.node())
                        && !hasWithdrawn()
                        && members.contains(what.node())
                        && members.contains(what.decidedBy()),
                now);
    }

    /** Records that the services have synchronized, so that the members' votes and features are known. */
    public void synchronised(long now) {
        if (!departed.isEmpty() && mayEvict(installed, now)) { // a minority may itself be at fault
            for (int node : departed) {
                if (register.record(node).leftAndIsUnstable(now) && isSupported(node)) {
                    impose(node, Cause.UNSTABLE, now);
                }
            }
        }
        departed.clear();
        contest.synchronised(now);
        turns = 0;
        keepTicking(now);
    }

    /** Records that the cluster file system has the same copy on all members. */
    public void stateTransferred(long now) {
        contest.stateTransferred(now);
    }

    /** Records a token that the ring has accepted. */
    public void visited(Token token, long now) {
        if (token.aru() == token.seq()) {
            fruitlessDiagnoses = 0;
            contest.progressed(now);
            if (!reportedLosses.isEmpty()) {
                report(List.of());
            }
        }
        switch (progress.visited(token, now)) {
            case NORMAL -> {}
            case SLOW -> diagnoseInTurn(SLOW_PAUSE_NANOS, SLOW_ROUNDS, now);
            case STALLED -> diagnoseInTurn(STALLED_PAUSE_NANOS, STALLED_ROUNDS, now);
        }
    }

    // ---- decisions

    /** All members see the same tokens. In a large ring they take turns, because the probes of all would themselves slow it down. */
    private void diagnoseInTurn(long pauseNanos, int rounds, long now) {
        if (diagnosis != null || now < diagnosedNanos + pauseNanos) {
            return;
        }
        var members = surroundings.members();
        int groups = Math.max(1, members.size() / PROBING_MEMBERS);
        if ((members.indexOf(self) + turns++) % groups == 0) {
            diagnose(pauseNanos, rounds, now);
        } else {
            diagnosedNanos = now + ProbeSeries.TICKS * TICK_NANOS; // when the others will have finished
        }
    }

    private void diagnose(long pauseNanos, int rounds, long now) {
        if (diagnosis != null || now < diagnosedNanos + pauseNanos) {
            return;
        }
        var members = surroundings.members();
        var others = members.stream().filter(node -> node != self).toList();
        boolean anyIsDispensable = others.stream()
                .anyMatch(other -> mayEvict(
                        members.stream().filter(node -> !node.equals(other)).toList(), now));
        boolean supported = !others.isEmpty() && others.stream().allMatch(this::isSupported);
        if (supported && anyIsDispensable) {
            diagnosis = Diagnosis.full(others, prober, rounds);
        } else if (supported && rounds == STALLED_ROUNDS && mayBeQuorate(members)) {
            diagnosis = Diagnosis.ofPacketSize(others, prober);
        } else {
            diagnosedNanos = now;
        }
        keepTicking(now);
    }

    private boolean mayBeQuorate(List<Integer> nodes) {
        return register.leavesQuorum(nodes) || register.backing(nodes) != DeviceBacking.NONE;
    }

    private void conclude(Diagnosis finished, long now) {
        diagnosis = null;
        // Two members that evict each other at the same moment cancel both evictions, so they must not repeat in step.
        diagnosedNanos = now + surroundings.members().indexOf(self) * TICK_NANOS;
        var healthy = new ArrayList<>(finished.nodesWith(Result.HEALTHY));
        healthy.retainAll(surroundings.members());
        healthy.add(self);
        var losses = finished.losses(now);
        fruitlessDiagnoses = losses.isEmpty() || !finished.allKnowHalves() ? fruitlessDiagnoses + 1 : 0;
        if (mayEvict(healthy, now)) {
            finished.sickNodes().forEach((node, cause) -> impose(node, cause, now));
        } else if (losses.isEmpty() || !finished.allKnowHalves() || !mayEvictAsHalf(healthy, now)) {
            contest.reset(); // slowness has no direction, so a half never evicts for it
        } else if (winsAsHalf(healthy, losses, now)) {
            contest.reset();
            losses.forEach(loss -> impose(loss.member(), Cause.LARGE_PACKETS, now));
            assert register.backing(healthy) != DeviceBacking.NONE : "the remaining nodes can get the device's vote";
        }
        report(losses.stream()
                .filter(loss -> surroundings.members().contains(loss.member()) && !register.excludes(loss.member()))
                .toList());
    }

    /** A ring that stalls in its synchronization is never counted. It is of no use, so it is split without waiting for the device. */
    private boolean mayEvictAsHalf(List<Integer> half, long now) {
        var backing = register.backing(half);
        return now >= restrainedUntilNanos
                && (backing == DeviceBacking.VOTING || backing == DeviceBacking.UNCOUNTED)
                && !register.anyMatch(what -> what.barsFromDevice(self));
    }

    private boolean winsAsHalf(List<Integer> half, List<PacketLoss> losses, long now) {
        var members = surroundings.members();
        var others = members.stream().filter(node -> !half.contains(node)).toList();
        int lowest = members.stream().min(Integer::compareUnsigned).orElse(self);
        return contest.isWon(losses, register.backing(others) != DeviceBacking.NONE, half.contains(lowest), now);
    }

    private void report(List<PacketLoss> losses) {
        if (!losses.equals(reportedLosses)) {
            reportedLosses = losses;
            surroundings.stalledBy(losses);
        }
    }

    private void impose(int node, Cause cause, long now) {
        assert node != self : "a node withdraws instead of evicting itself";
        register.impose(node, cause, now);
        remainingAtEviction = surroundings.members().stream()
                .filter(member -> !register.excludes(member))
                .toList();
    }

    /** A member without support would readmit the evicted node at once. */
    private boolean mayEvict(List<Integer> remaining, long now) {
        return now >= restrainedUntilNanos
                && remaining.stream().allMatch(this::isSupported)
                && register.leavesQuorum(remaining);
    }

    private boolean isSupported(int node) {
        return node == self || supports.getOrDefault(node, false);
    }

    // ---- time

    /** Does what is due. */
    public void tick(long now) {
        measureDelay(now);
        scheduled = false;
        if (diagnosis != null && diagnosis.tick()) {
            conclude(diagnosis, now);
        }
        register.tick(now);
        releaseIfQuorumIsMissing(now);
        if (reservation.isExhausted()) {
            awaitDisk();
        }
        keepTicking(now);
    }

    private void measureDelay(long now) {
        if (scheduled && now > tickDueNanos) {
            prober.delayed(now - tickDueNanos);
            tickDueNanos = now;
        }
    }

    private void releaseIfQuorumIsMissing(long now) {
        var members = surroundings.members();
        boolean missing = !register.isEmpty() && !register.leavesQuorum(members);
        boolean needsDevice = missing && register.anyMatch(register::excludesForPacketSize);
        boolean backed = contest.keepsQuarantines(needsDevice ? register.backing(members) : DeviceBacking.NONE);
        if (missing
                && register.release(
                        what -> register.excludes(what.node()) && !(backed && register.excludesForPacketSize(what)),
                        now)
                && members.equals(remainingAtEviction)) {
            restrainedUntilNanos = now + RESTRAINT_NANOS;
        }
    }

    /** An operational ring can go on while it ignores a newcomer. In any other state, other nodes wait for this one. */
    private void awaitDisk() {
        if (!hasWithdrawn()
                && surroundings.isOperational()
                && surroundings.members().size() > 1) {
            blockedTicks = 0;
            return;
        }
        if (++blockedTicks == WITHDRAW_TICKS) {
            surroundings.withdraw("this node withdraws: " + Cause.DISK.description());
        }
        if (hasWithdrawn() && blockedTicks % WITHDRAWN_NOTICE_TICKS == 0) {
            var what = new Quarantined(self, Cause.DISK, self, 0);
            register.note(what);
            supports.keySet().stream().filter(this::isSupported).forEach(node -> register.notify(node, what));
        }
    }

    private void keepTicking(long now) {
        if (!scheduled
                && (diagnosis != null || now < probedUntilNanos || !register.isEmpty() || reservation.isExhausted())) {
            scheduled = true;
            tickDueNanos = now + TICK_NANOS;
            surroundings.schedule(tickDueNanos);
        }
    }
}
