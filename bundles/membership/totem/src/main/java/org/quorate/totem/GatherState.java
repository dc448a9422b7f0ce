package org.quorate.totem;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.totem.frame.Join;

/**
 * Holds the state of the gather phase (Totem paper, section 5): the candidates, the failed nodes with the reasons, and
 * whether the remaining nodes have reached consensus. {@link Ring} sends the messages and owns the timers.
 */
final class GatherState {
    private static final int JOINS_PER_INTERVAL = 7;

    private final int self;
    private final Peers peers;
    private final Candidates candidates;
    private final Exclusions exclusions = new Exclusions();

    private RingSettings settings;
    private boolean failedToReceive;
    private boolean waitingForCommit;
    private int unansweredJoins;
    private int joinsSinceNews;
    private boolean hasTakenSides;

    /** The effect of a received join. */
    enum News {
        /** The join belongs to another gather phase and is irrelevant to this one. */
        NOT_OURS,
        /** The join contains nothing that is both new and trusted. */
        NONE,
        /** A node was added or declared failed, so consensus must be reached again. */
        SOME
    }

    GatherState(RingSettings settings, Peers peers) {
        this.settings = settings;
        this.self = settings.self();
        this.peers = peers;
        this.candidates = new Candidates(self);
    }

    void use(RingSettings next) {
        settings = next;
    }

    /** Starts a gather phase in which no node has responded yet. */
    void begin() {
        candidates.search();
        unansweredJoins = 0;
    }

    /** Restarts consensus on the current candidate and failed sets. */
    void askAll() {
        waitingForCommit = false;
        joinsSinceNews = 0;
        hasTakenSides = false;
        candidates.askAgain();
    }

    /** Returns a join with this node's candidate and failed sets. */
    Join join(long ringSequence) {
        return new Join(self, self, candidates.known(), candidates.failed(), ringSequence);
    }

    /** Returns the join that announces that this node is leaving. */
    Join leaveJoin(long ringSequence) {
        var remaining = candidates.known().stream().filter(node -> node != self).toList();
        var failed = new ArrayList<>(candidates.failed());
        failed.remove((Object) self);
        failed.add(self);
        return new Join(Join.LEAVE, self, remaining, failed, ringSequence);
    }

    // ---- candidates

    boolean knows(int node) {
        return candidates.knows(node);
    }

    boolean hasFailed(int node) {
        return candidates.hasFailed(node);
    }

    /** Adds a node of another ring as a candidate. */
    void found(int node) {
        candidates.add(node);
        exclusions.noticed(node);
    }

    /** Records that the network reported the node as unreachable. */
    void isSaidToBeGone(int node) {
        candidates.isSaidToBeGone(node);
    }

    /** Discards reports of unreachable members, because the ring is working. */
    void areAllThere() {
        candidates.areAllThere();
    }

    /** Records that a node participates in this gather phase. */
    void hear(int node) {
        candidates.hear(node);
    }

    /**
     * Merges the candidate and failed sets of another node's join.
     *
     * @param members members of this node's previous ring
     * @param ringSequence sequence number of this node's ring
     */
    News merge(Join join, Collection<Integer> members, long ringSequence) {
        int sender = join.originator();
        if (hasSameSets(join) || candidates.covers(join.candidates(), join.failed()) || candidates.hasFailed(sender)) {
            remember(join);
            return News.NONE; // the sender agrees, or will catch up from our join
        }
        if (join.failed().contains(self) && isStale(join, ringSequence)) {
            return News.NOT_OURS; // the sender will finish without this node and gather again
        }
        boolean news = candidates.addAll(join.candidates());
        if (join.failed().contains(self)) {
            news |= candidates.fail(sender); // the failure is mutual
            exclusions.recordMutualFailure(sender);
        } else if (members.contains(sender)) {
            news |= candidates.failAll(join.failed());
            if (join.failed().contains(sender)) {
                exclusions.recordTimeouts(List.of(sender)); // it left voluntarily and may return
            }
            exclusions.recordReportedFailures(sender, join.failed());
        }
        remember(join);
        return news ? News.SOME : News.NONE; // replying without news would never end
    }

    private void remember(Join join) {
        if (exclusions.heard(join)) {
            hasTakenSides = false;
        }
    }

    /**
     * Returns whether an unknown node sent the join before the current ring formed, so that its failed set is stale.
     */
    private boolean isStale(Join join, long ringSequence) {
        return join.ringSequence() < ringSequence && !candidates.knows(join.originator());
    }

    boolean hasSameSets(Join join) {
        return candidates.sameAs(join.candidates(), join.failed());
    }

    /** Returns whether the join agrees with this node but lists additional candidates. */
    boolean isBehind(Join join) {
        return candidates.knowLess(join.candidates(), join.failed());
    }

    // ---- failed nodes

    /** Records that this node cannot obtain a packet that others have. The node will form a ring of its own. */
    void failToReceive() {
        failedToReceive = true;
        candidates.fail(self);
    }

    /** Records that a join is resent because not all nodes have responded. */
    void repeat() {
        unansweredJoins++;
        joinsSinceNews++;
    }

    /**
     * Returns whether to send the join in this interval. Every candidate sends to all others, so a large group skips intervals and each
     * node handles about the same number of joins at any size. A join is still sent twice before a silent node is declared failed.
     */
    boolean isRepeatDue() {
        long stride = Math.min(
                Math.ceilDiv(candidates.known().size(), JOINS_PER_INTERVAL),
                settings.silenceNanos() / (2 * settings.joinNanos()));
        return joinsSinceNews % stride == 0;
    }

    /**
     * Returns whether the silent candidates can be declared failed before the consensus timeout.
     *
     * <p>A live Quorate node answers a join immediately, so after a token loss the silent node is the one that lost the
     * token. corosync nodes may take the full consensus timeout. If the network reported a node as unreachable, its
     * silence suffices without a token loss.
     *
     * @param timeoutNanos measured in join intervals, so that a stalled node first reads the packets that arrived in
     *     the meantime
     * @param graceNanos added unless the network reported the nodes as unreachable, because this node was stalled
     * @param tokenIsLost whether no node had the token for a full token timeout
     */
    boolean misses(long timeoutNanos, long graceNanos, boolean tokenIsLost) {
        long overdueNanos = unansweredJoins * settings.joinNanos() - timeoutNanos;
        if (overdueNanos < 0) {
            return false;
        }
        var silent = candidates.silent();
        return !silent.isEmpty()
                && (candidates.areSaidToBeGone(silent) || (tokenIsLost && overdueNanos >= extensionNanos(graceNanos)))
                && candidates.haveNotBeenHeard(silent)
                && peers.areAmongTheirOwn(silent);
    }

    /** A minority gains nothing from an early ring, and would end the quorum if the others are merely slow. */
    private long extensionNanos(long graceNanos) {
        int responsive = candidates.remaining().size() - candidates.silent().size();
        boolean minority = 2 * responsive < candidates.known().size();
        return Math.min(graceNanos + (minority ? settings.tokenNanos() / 2 : 0), settings.tokenNanos());
    }

    /**
     * Chooses a side when responsive nodes have declared each other failed. Declares the nodes outside that side failed
     * and returns them.
     *
     * @param timeoutNanos time without news after which no more is expected, measured in join intervals
     */
    List<Integer> takeSides(long timeoutNanos) {
        if (hasTakenSides || joinsSinceNews * settings.joinNanos() < timeoutNanos) {
            return List.of();
        }
        hasTakenSides = true;
        var failedSets = exclusions.failedSets(candidates.known());
        failedSets.put(self, Set.copyOf(candidates.failed()));
        var side = CompatibleGroups.of(self, failedSets);
        var failedBySide = new HashSet<Integer>();
        side.forEach(friend -> failedBySide.addAll(failedSets.getOrDefault(friend, Set.of())));
        var others = candidates.remaining().stream()
                .filter(node -> failedSets.containsKey(node) ? !side.contains(node) : failedBySide.contains(node))
                .toList();
        candidates.failAll(others);
        exclusions.disagreed(others);
        return others;
    }

    /** Returns the other candidates that have not been declared failed. */
    List<Integer> others() {
        return candidates.remaining().stream().filter(node -> node != self).toList();
    }

    /** Declares members failed whose heartbeats have stopped, or that are quarantined. */
    void fail(List<Integer> members) {
        candidates.failAll(members);
        exclusions.recordTimeouts(members);
    }

    /** Declares all nodes failed that have not agreed, and returns the whole failed set. */
    List<Integer> failUnresponsive() {
        exclusions.recordTimeouts(candidates.failTheSilent());
        return candidates.failed();
    }

    // ---- consensus

    void agrees(int node) {
        candidates.agrees(node);
    }

    /**
     * Returns the next membership, or an empty list without consensus. A node that failed to receive forms a ring of
     * its own.
     */
    List<Integer> agreement() {
        if (!candidates.agreed()) {
            return List.of();
        }
        if (failedToReceive && candidates.hasFailed(self)) {
            failedToReceive = false;
            candidates.reset(List.of(self));
            candidates.askAgain();
        }
        return candidates.remaining();
    }

    /** Returns whether the membership equals the one that this node proposes. */
    boolean wants(List<Integer> membership) {
        return membership.equals(candidates.remaining());
    }

    /**
     * Returns whether consensus was reached and only the commit token is missing. Consensus restarts while that token
     * may still arrive.
     */
    boolean awaitCommit() {
        if (candidates.agreed()) {
            candidates.askAgain();
            waitingForCommit = true;
        }
        return waitingForCommit;
    }

    boolean isWaitingForCommit() {
        return waitingForCommit;
    }

    /** Finalises the confirmed membership. Discards earlier failure verdicts, which would break the new ring. */
    void settle(List<Integer> members, long now) {
        exclusions.settle(candidates.known(), members, now);
        candidates.reset(members);
    }

    /** Ends the gather phase after the ring is installed. */
    void end(List<Integer> members) {
        candidates.reset(members);
        exclusions.forget();
    }

    // ---- while the ring is operational

    /**
     * Returns whether to invite a node that is excluded because it does not seem to receive from this node. If the
     * invitation arrives, the link works in both directions and that node's join starts a gather phase.
     */
    boolean invites(int node, long now) {
        return exclusions.invites(node, now, settings.mergeNanos());
    }

    /** Returns a join for a single node. The current ring stays operational. */
    Join invitation(int node, Collection<Integer> members, long ringSequence) {
        var known = new TreeSet<Integer>(Integer::compareUnsigned);
        known.addAll(members);
        known.add(node);
        known.addAll(exclusions.invited());
        return new Join(self, self, List.copyOf(known), List.of(), ringSequence);
    }

    /** Returns whether a node is excluded, so that its messages do not start a gather phase. */
    boolean excludes(int node, long now) {
        return exclusions.excludes(node, now);
    }

    /**
     * Returns whether a join is ignored on behalf of a member, rather than because its sender declared this node
     * failed.
     */
    boolean ignores(Join join, long now) {
        return exclusions.excludesForMember(join.originator(), now) && !exclusions.reconsiders(join, now);
    }

    boolean excludesAny(long now) {
        return exclusions.excludesAny(now);
    }

    /** Describes the excluded nodes and the reasons; empty if there are none. */
    String describeExclusions() {
        return exclusions.description();
    }
}
