package org.quorate.totem;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.quorate.totem.RingEffect.Arm;
import org.quorate.totem.RingEffect.Broadcast;
import org.quorate.totem.RingEffect.Disarm;
import org.quorate.totem.RingEffect.DiscardReceived;
import org.quorate.totem.RingEffect.PhaseChanged;
import org.quorate.totem.RingEffect.Send;
import org.quorate.totem.RingEvent.FrameReceived;
import org.quorate.totem.RingEvent.TimerExpired;
import org.quorate.totem.frame.CommitToken;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.frame.Heartbeat;
import org.quorate.totem.frame.HoldCancel;
import org.quorate.totem.frame.Join;
import org.quorate.totem.frame.MergeDetect;
import org.quorate.totem.frame.Multicast;
import org.quorate.totem.frame.Relayed;
import org.quorate.totem.frame.Report;
import org.quorate.totem.frame.RingId;
import org.quorate.totem.frame.Token;

/**
 * One node's ring: who is in it, and in which order its messages come.
 *
 * <p>The names of phases, and what happens in them, are the paper's: section 4 for the order, section 5 for the
 * membership, section 6 for the recovery. Between two regular configurations survivors of one ring deliver the same
 * messages (extended virtual synchrony).
 */
public final class Ring {
    /** The reason of the phase change when an operational ring loses its token. */
    public static final String TOKEN_LOST = "token lost";

    /** Where a ring is. */
    public enum Phase {
        /** The token rotates and orders messages. */
        OPERATIONAL,
        /** Nodes look for agreement on who is there. */
        GATHER,
        /** Who agreed confirms it. */
        COMMIT,
        /** Survivors of old rings exchange what some of them lack. */
        RECOVERY
    }

    /**
     * Numbers of rings are believed so far ahead. One that has gone astray costs that much of what there is; a node that
     * is further behind is not behind any more after a few joins.
     */
    private static final long MOST_AHEAD = 1L << 44;

    private static final long POSTPONED = Long.MAX_VALUE;

    private final int self;
    private final TokenPath path;
    private final TokenWatch watch;
    private final GatherState gatherState;
    private final Formation formation;
    private final FailureDetector detector;
    private final Peers peers = new Peers();
    private final OwnStalls stalls = new OwnStalls();
    private final List<RingEffect> effects = new ArrayList<>();
    private final PeriodicTimer periodic = new PeriodicTimer(effects);

    private BooleanSupplier defersReceiveFailure = () -> false;
    private RingSettings settings;
    private Phase phase = Phase.OPERATIONAL;
    private long highestSequence;
    private long tokens;
    private boolean mergeArmed;
    private long lastTickNanos;
    private long joinDueNanos;

    /** The total of this node's stalls when the gather phase's current timeout began, or {@link #POSTPONED}. */
    private long stalledBeforeNanos;

    /** Until then a join may be one that waited while this node stood still: timers may come before what is in the sockets. */
    private long doubtsNanos;

    private long now;

    /** A ring that has not started. */
    public Ring(RingSettings settings) {
        this.settings = settings;
        this.self = settings.self();
        this.gatherState = new GatherState(settings, peers);
        this.path = new TokenPath(settings, effects, peers);
        this.formation = new Formation(self, path, peers, effects);
        this.watch = new TokenWatch(settings, path, peers, effects);
        this.detector = new FailureDetector(settings, peers, periodic, stalls, effects);
    }

    /**
     * Applies one event and answers what the host must do now, in this order.
     *
     * @param nowNanos never less than before
     * @return valid until the next call
     */
    public List<RingEffect> on(RingEvent event, long nowNanos) {
        effects.clear();
        now = nowNanos;
        switch (event) {
            case RingEvent.Started(var stored) -> start(stored);
            case FrameReceived(var frame) -> received(frame);
            case TimerExpired(var timer) -> expired(timer);
            case RingEvent.Refused(var node) -> refused(node);
            case RingEvent.Submitted(var message, var sequel) -> {
                path.submit(message, sequel);
                wake();
            }
            case RingEvent.SubmittedToSynchronise(var message) -> {
                path.submitToSynchronise(message);
                wake();
            }
            case RingEvent.Synchronised() -> path.synchronised();
            case RingEvent.Awaited _ -> {
                path.awaited();
                if (lingers()) {
                    watch.release(now);
                }
            }
            case RingEvent.AwaitedUpTo(var seq) -> {
                if (path.awaitedUpTo(seq) && lingers()) {
                    watch.release(now);
                }
            }
            case RingEvent.Reform() -> {
                if (phase == Phase.OPERATIONAL) {
                    gather("new ring requested");
                }
            }
            case RingEvent.Reconfigured(var next) -> use(next);
            case RingEvent.Stopping() -> leave();
        }
        return effects;
    }

    /** Enables or disables failure detection by heartbeats; the default is off. Call it before {@link RingEvent.Started} or {@link RingEvent.Reconfigured}. */
    public void useHeartbeats(boolean enabled) {
        detector.enable(enabled);
    }

    /** Sets {@link RingSettings#areaBytes} for later messages, which {@link RingEvent.Reconfigured} leaves as it is. */
    public void resizePackets(int areaBytes) {
        path.resizePackets(areaBytes);
    }

    /** Keeps this node in an operational ring beyond {@code fail_recv_const} for as long as the condition holds. */
    public void deferReceiveFailureWhile(BooleanSupplier condition) {
        defersReceiveFailure = condition;
    }

    /** Suspends detection by heartbeats for one token timeout, and returns the frames that the host must broadcast. */
    public List<Frame> suspendHeartbeats(long nowNanos) {
        return detector.suspend(nowNanos);
    }

    /** Returns the state of the failure detection. */
    public DetectionStatus detection() {
        return detector.status();
    }

    /** Declares a node failed if it is a member or a candidate, and returns the effects as {@link #on} does. */
    public List<RingEffect> evict(int node, String reason, long nowNanos) {
        effects.clear();
        now = nowNanos;
        if (gatherState.others().contains(node)) {
            gatherState.fail(List.of(node));
            gather(reason);
        }
        return effects;
    }

    /** Announces that this node leaves, forms a ring of its own, and returns the effects as {@link #on} does. */
    public List<RingEffect> withdraw(String reason, long nowNanos) {
        effects.clear();
        now = nowNanos;
        effects.add(new Broadcast(gatherState.leaveJoin(ring().sequence())));
        if (!gatherState.others().isEmpty()) {
            gatherState.fail(gatherState.others());
            gather(reason);
        }
        return effects;
    }

    /** Returns the members of {@link #ring}. */
    public List<Integer> members() {
        return formation.members();
    }

    /** What the ring does now. */
    public Phase phase() {
        return phase;
    }

    /** The ring that was installed last, or is being formed. */
    public RingId ring() {
        return formation.ring();
    }

    /** Packets that wait for the token. */
    public int queued() {
        return path.queued();
    }

    /** Whether the ring is known to have members of Quorate only. */
    public boolean isAmongItsOwn() {
        return peers.areAmongTheirOwn(formation.installed());
    }

    /** Whether the token may rest, so that what is submitted must call for it. */
    public boolean held() {
        return watch.held();
    }

    /** Whether messages were delivered here that have not left yet, as more may go into their packet. */
    public boolean keepsBack() {
        return path.hasOpenPacket();
    }

    /** Whether the token is here, so that what is submitted is put in order at once. */
    public boolean atHand() {
        return phase == Phase.OPERATIONAL && path.hold().atHand();
    }

    private boolean lingers() {
        return atHand() && path.hold().lingers();
    }

    /** All members have received the packets of this ring up to this number, so that they outlive this node. */
    public int heldByAll() {
        return path.heldByAll();
    }

    /** Nanoseconds that the token was away, if it has just come back and did not rest meanwhile; else -1. Each rotation is answered once. */
    public long takeRotation() {
        return watch.takeRotation();
    }

    /** Returns the number of tokens that were accepted since the start. */
    public long tokens() {
        return tokens;
    }

    /** Packets that were sent again on the request of others, since the start. */
    public long retransmissions() {
        return path.retransmissions();
    }

    private void start(long storedSequence) {
        highestSequence = storedSequence + 1;
        formation.start(highestSequence);
        lastTickNanos = now;
        tick();
        gather("started");
    }

    private void received(Frame frame) {
        switch (frame) {
            case Multicast multicast -> multicast(multicast);
            case Token token -> token(token);
            case CommitToken commit -> commitToken(commit);
            case Join join -> join(join);
            case MergeDetect detect -> mergeDetect(detect);
            case HoldCancel cancel -> {
                if (phase == Phase.OPERATIONAL && cancel.ring().equals(ring())) {
                    watch.called(now);
                }
            }
            case Report report -> {
                var heartbeat = Heartbeat.of(report);
                if (heartbeat != null) {
                    detector.received(heartbeat, now);
                }
            }
            case Relayed _ -> {} // the relay's
        }
    }

    private void wake() {
        if (phase == Phase.OPERATIONAL) {
            watch.wake(now);
        }
    }

    // ---- order (paper, section 4)

    private void multicast(Multicast multicast) {
        if (multicast.isOf(ring())) {
            if (!formation.members().contains(multicast.originator())) {
                return; // in the place of a member's
            }
            if (path.provesArrival(multicast)) {
                watch.arrived(now);
            }
            if (phase == Phase.OPERATIONAL && !multicast.isRecovered()) {
                path.store(multicast);
                path.deliver();
            } else if (phase == Phase.GATHER && !multicast.isRecovered() && !formation.hasLeftOldRing()
                    || phase == Phase.RECOVERY && multicast.isRecovered()) {
                path.store(multicast);
            }
            return;
        }
        int stranger = multicast.originator();
        if (isNews(multicast.ring(), stranger)) {
            gatherState.found(stranger);
            gather("foreign message from node " + Integer.toUnsignedString(stranger));
        } else {
            inviteIfLeftOut(stranger);
        }
    }

    /**
     * A late packet of an older ring of a present member says nothing about other rings, and who is left out does not
     * disturb this one.
     */
    private boolean isNews(RingId other, int node) {
        return switch (phase) {
            case OPERATIONAL ->
                node != 0
                        && !(formation.installed().contains(node) && other.sequence() < ring().sequence())
                        && !gatherState.excludes(node, now);
            case GATHER -> node != 0 && !gatherState.knows(node);
            case COMMIT, RECOVERY -> false; // it will be found when the ring is there
        };
    }

    private void token(Token token) {
        if ((phase != Phase.OPERATIONAL && phase != Phase.RECOVERY)
                || !token.ring().equals(ring())) {
            return; // of a ring that is over, or not yet begun here
        }
        if (token.sender() != formation.predecessor() || !path.isNew(token)) {
            return; // nobody else has the right to send it here: a stray one would be a second token
        }
        if (token.aruNode() != 0 && !formation.members().contains(token.aruNode())) {
            return; // nobody would raise the mark of what all have again
        }
        if (phase == Phase.OPERATIONAL && Sequences.less(token.seq(), path.highSeq())) {
            // No member has sent that packet, and it would displace a real one on this node only.
            gather("a packet has a higher number than the token");
            return;
        }
        if (watch.returned(now)) {
            gatherState.areAllThere();
        }
        detector.predecessorHeard(now);
        tokens++;
        path.returned(token);
        visit(token);
    }

    private void visit(Token token) {
        boolean operational = phase == Phase.OPERATIONAL;
        watch.visited();
        boolean unchanged = path.hold().countUnchanged(token);
        if (!unchanged) {
            disarm(RingTimer.MERGE);
            mergeArmed = false;
        } else if (!mergeArmed) {
            arm(RingTimer.MERGE, settings.mergeNanos());
            mergeArmed = true;
        }
        var next = path.visit(token, formation.isRepresentative(), operational ? null : formation.recovery());
        if (!operational && formation.recovery().standstill() > settings.failRecvConst()) {
            gather("recovery stalled");
            return;
        }
        if (path.failedToReceive(next) && !(operational && defersReceiveFailure.getAsBoolean())) {
            gatherState.failToReceive();
            gather("failed to receive: this node lacks a packet that others have");
            return;
        }
        if (phase == Phase.RECOVERY) {
            next = formation.visited(next);
            if (formation.recovery().finished()) {
                operational();
            }
        }
        watch.forward(next, formation.successor(), now);
        if (phase == Phase.OPERATIONAL) {
            path.deliver();
        }
    }

    // ---- membership (paper, section 5)

    private void gather(String why) {
        path.closePacket();
        formation.forgetToken();
        watch.stop();
        detector.stop(now);
        gatherState.askAll();
        disarm(RingTimer.MERGE);
        mergeArmed = false;
        armGatherTimeout(RingTimer.CONSENSUS, settings.consensusNanos());
        if (phase == Phase.RECOVERY) {
            formation.restore();
        }
        if (phase != Phase.GATHER) {
            gatherState.begin();
        }
        enter(Phase.GATHER, why);
        sendJoin();
        commitIfAgreed();
    }

    private void sendJoin() {
        effects.add(new Broadcast(gatherState.join(ring().sequence())));
        armJoin();
    }

    private void armJoin() {
        arm(RingTimer.JOIN, settings.joinNanos());
        joinDueNanos = now + settings.joinNanos();
    }

    private void join(Join join) {
        if (hasStoodStill() || now - doubtsNanos < 0) {
            effects.add(new DiscardReceived());
            lastTickNanos = now;
            doubtsNanos = now;
            return;
        }
        if (join.originator() == 0 || join.originator() == self) {
            return; // this node's own comes back only out of an earlier life
        }
        highestSequence = Math.max(highestSequence, Math.min(join.ringSequence(), highestSequence + MOST_AHEAD));
        if (!formation.members().contains(join.originator()) || gatherState.hasFailed(join.originator())) {
            detector.outsiderHeard(join, now);
        }
        switch (phase) {
            case OPERATIONAL -> {
                if (join.failed().contains(self) || isStale(join)) {
                    return;
                }
                if (gatherState.ignores(join, now)) {
                    return; // it waits in vain: to answer would be to condemn it, though it may be about to be taken in
                }
                merge(join);
            }
            case GATHER -> merge(join);
            case COMMIT, RECOVERY -> {
                if (formation.members().contains(join.originator())
                        && (join.ringSequence() >= ring().sequence() || hasGoneOn(join))) {
                    gather("join of node " + Integer.toUnsignedString(join.originator()) + " in phase " + phase);
                    merge(join);
                }
            }
        }
        gatherState.hear(join.originator());
    }

    /** A member of the ring to be has heard of others since it agreed, so that it will not take the commit token. */
    private boolean hasGoneOn(Join join) {
        return phase == Phase.COMMIT && !join.isLeave() && gatherState.isBehind(join);
    }

    /** From before the present ring, and with nothing that the ring does not know. */
    private boolean isStale(Join join) {
        var members = formation.installed();
        return join.ringSequence() < ring().sequence()
                && (members.contains(join.originator()) || (join.isLeave() && members.containsAll(join.candidates())));
    }

    private void merge(Join join) {
        int sender = join.originator();
        var news = gatherState.merge(join, formation.installed(), ring().sequence());
        if (news == GatherState.News.NOT_OURS) {
            return;
        }
        if (news == GatherState.News.SOME || phase == Phase.OPERATIONAL) {
            gather("join of node " + Integer.toUnsignedString(sender));
        }
        if (phase == Phase.GATHER && gatherState.hasSameSets(join) && !join.isLeave()) {
            gatherState.agrees(sender);
            commitIfAgreed();
        }
    }

    private void commitIfAgreed() {
        if (phase != Phase.GATHER) {
            return;
        }
        var next = gatherState.agreement();
        if (!next.isEmpty() && next.getFirst() == self) {
            commit(CommitToken.first(self, new RingId(self, highestSequence + 4), next));
        }
    }

    private void commitToken(CommitToken token) {
        switch (phase) {
            case GATHER -> {
                if (gatherState.wants(token.members())
                        && token.ring().sequence() > ring().sequence()
                        && token.ring().sequence() <= highestSequence + MOST_AHEAD
                        && token.filled() < token.members().size()
                        && token.members().get(token.filled()) == self) {
                    commit(token);
                }
            }
            case COMMIT -> {
                if (token.ring().equals(ring())
                        && token.members().equals(formation.members())
                        && token.filled() == token.members().size()) {
                    recover(token);
                }
            }
            case RECOVERY -> {
                if (formation.isKnownToAll(token)) {
                    formation.originateToken();
                    watch.sent(now);
                }
            }
            case OPERATIONAL -> {} // of a ring that this node does not look for
        }
    }

    private void commit(CommitToken token) {
        formation.commit(token);
        highestSequence = ring().sequence();
        disarm(RingTimer.JOIN);
        disarm(RingTimer.CONSENSUS);
        watch.forget();
        watch.sent(now);
        path.resetFlow();
        enter(Phase.COMMIT, "agreed on " + token.members().size() + " members");
    }

    private void mergeDetect(MergeDetect detect) {
        int other = detect.originator();
        if (detect.ring().equals(ring())) {
            return;
        }
        if (isNews(detect.ring(), other)) {
            gatherState.found(other);
            gather("found the ring of node " + Integer.toUnsignedString(other));
        } else {
            inviteIfLeftOut(other);
        }
    }

    private void inviteIfLeftOut(int node) {
        if (phase == Phase.OPERATIONAL && gatherState.invites(node, now)) {
            effects.add(new Send(node, gatherState.invitation(node, formation.installed(), ring().sequence())));
        }
    }

    // ---- recovery (paper, section 6)

    private void recover(CommitToken token) {
        gatherState.settle(token.members(), now);
        var who = formation.recover(token);
        watch.sent(now);
        enter(Phase.RECOVERY, who);
    }

    private void operational() {
        formation.install();
        var members = formation.installed();
        gatherState.end(members);
        detector.start(ring(), List.copyOf(formation.members()), now);
        enter(Phase.OPERATIONAL, members.size() + " members" + gatherState.describeExclusions());
    }

    private void leave() {
        path.closePacket();
        effects.add(new Broadcast(gatherState.leaveJoin(ring().sequence())));
        for (var timer : RingTimer.values()) {
            disarm(timer);
        }
    }

    // ---- time

    private void expired(RingTimer timer) {
        // Whichever timer comes first after a stall must know of it.
        stalls.observe(phase == Phase.GATHER ? Math.min(joinDueNanos, periodic.dueNanos()) : periodic.dueNanos(), now);
        switch (timer) {
            case TOKEN -> tokenLost();
            case TOKEN_RETRANSMIT -> {
                if (phase != Phase.GATHER) {
                    watch.missed(phase == Phase.OPERATIONAL, now);
                }
            }
            case HOLD -> {
                if (phase == Phase.OPERATIONAL) {
                    watch.release(now);
                }
            }
            case JOIN -> {
                if (phase == Phase.GATHER) {
                    gatherState.repeat();
                    askAgain();
                }
            }
            case CONSENSUS -> noConsensus();
            case MERGE -> {
                mergeArmed = false;
                if (phase == Phase.OPERATIONAL && (formation.isRepresentative() || gatherState.excludesAny(now))) {
                    effects.add(new Broadcast(new MergeDetect(self, self, ring())));
                }
            }
            case PAUSE -> periodic.expired(now, this::tick, this::checkHeartbeats);
            case REPORT -> {} // the relay's
        }
    }

    private void checkHeartbeats() {
        var failed = detector.tick(now);
        if (!failed.isEmpty()) {
            gatherState.fail(failed);
            gather("no heartbeats; declared failed: " + failed);
        }
    }

    private void tokenLost() {
        switch (phase) {
            case OPERATIONAL -> gather(TOKEN_LOST);
            case COMMIT -> gather("commit token lost");
            case RECOVERY -> gather("token lost in recovery");
            case GATHER -> {
                if (gatherState.isWaitingForCommit() && !postpones(RingTimer.TOKEN)) {
                    failUnresponsive("commit token timeout");
                }
            }
        }
    }

    private void askAgain() {
        if (gatherState.misses(patienceNanos(), stalls.graceNanos(), watch.isLost(now))) {
            failUnresponsive("no response");
            return;
        }
        var others = gatherState.takeSides(patienceNanos());
        if (!others.isEmpty()) {
            gather("no agreement; declared failed: " + others);
        } else if (gatherState.isRepeatDue()) {
            sendJoin();
        } else {
            armJoin();
        }
    }

    private long patienceNanos() {
        return Math.max(settings.silenceNanos(), 2 * watch.usualNanos());
    }

    private void noConsensus() {
        if (phase != Phase.GATHER) {
            return;
        }
        if (gatherState.awaitCommit()) {
            armGatherTimeout(RingTimer.TOKEN, settings.tokenNanos());
        } else if (!postpones(RingTimer.CONSENSUS)) {
            failUnresponsive("no consensus");
        }
    }

    private void armGatherTimeout(RingTimer timer, long delayNanos) {
        stalledBeforeNanos = stalls.totalNanos();
        arm(timer, delayNanos);
    }

    /** Restarts an expired timeout once, for the time that this node lost to stalls, up to a token timeout. Returns whether it did. */
    private boolean postpones(RingTimer timer) {
        if (stalls.totalNanos() <= stalledBeforeNanos) {
            return false;
        }
        arm(timer, Math.min(stalls.totalNanos() - stalledBeforeNanos, settings.tokenNanos()));
        stalledBeforeNanos = POSTPONED;
        return true;
    }

    /** If it is so, the token does not come, and neither does a join. */
    private void refused(int node) {
        gatherState.isSaidToBeGone(node);
        if (phase != Phase.GATHER && node != self && formation.members().contains(node) && watch.hurry(now)) {
            wake();
        }
    }

    private void failUnresponsive(String why) {
        gather(why + "; declared failed: " + gatherState.failUnresponsive());
    }

    /** Timers that run keep their deadlines; but a pause is told from the ticks, which have to be as frequent as is expected. */
    private void use(RingSettings next) {
        assert next.self() == self : "the node id cannot change at run time";
        settings = next;
        gatherState.use(next);
        path.use(next);
        watch.use(next);
        detector.use(next, now);
        tick();
    }

    private boolean hasStoodStill() {
        return now - lastTickNanos > settings.tokenNanos() / 2;
    }

    private void tick() {
        doubtsNanos = hasStoodStill() ? now + settings.joinNanos() : now;
        lastTickNanos = now;
        periodic.schedulePauseCheck(now + settings.tokenNanos() / 5);
    }

    private void arm(RingTimer timer, long delayNanos) {
        effects.add(new Arm(timer, now + delayNanos));
    }

    private void disarm(RingTimer timer) {
        effects.add(new Disarm(timer));
    }

    private void enter(Phase next, String why) {
        if (phase != next) {
            effects.add(new PhaseChanged(phase, next, why));
            phase = next;
        }
    }
}
