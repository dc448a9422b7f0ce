package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.AgentRun;
import org.quorate.clusterfs.merge.Attendance;
import org.quorate.clusterfs.merge.Branch;
import org.quorate.clusterfs.merge.BranchLog;
import org.quorate.clusterfs.merge.Defeat;
import org.quorate.clusterfs.merge.EmptyCopy;
import org.quorate.clusterfs.merge.ForeignHa;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.merge.Lineage.Standing;
import org.quorate.clusterfs.merge.Merge;
import org.quorate.clusterfs.merge.Provenance;
import org.quorate.clusterfs.merge.Provenance.Origin;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Ancestry;
import org.quorate.clusterfs.wire.Frame;

/**
 * Maintains a replica's {@link Lineage}. A change is protected in one of two ways: a majority confirms its ring, so that
 * its version outranks all older copies; or it is part of a branch, so that it is merged if another copy wins.
 */
final class Divergence {
    static final String FENCE_RECORDS = "ha/fenced/";

    private final ReplicaState state;
    private final boolean standalone;
    private final Supplier<@Nullable Tree> beforeUnacknowledged;
    private final Origins origins;
    private final AgentLocks agentLocks;
    private final Separation separation = new Separation();
    private Lineage lineage;
    private boolean saved;
    private boolean withPmxcfs;
    private boolean awaitsChange;

    /** The version with which the last round has ended. */
    private long roundVersion;

    /** The nodes of the last majority that this process has confirmed. */
    private Set<Integer> majority = Set.of();

    Divergence(ReplicaState state, Replica.Setup setup) {
        this.state = state;
        this.standalone = setup.standalone();
        this.beforeUnacknowledged = setup.beforeUnacknowledged();
        this.origins = new Origins(setup.identity());
        var stored = setup.lineage().provenance();
        this.agentLocks = new AgentLocks(setup.identity(), stored.agents());
        // The machine may have lost power. If the run continues, another member or the next renewal shows that.
        this.lineage = standalone
                ? Lineage.NEW.with(Provenance.UNKNOWN.with(Origin.OUTSIDE))
                : setup.lineage().with(stored.with(stored.agents().ended()));
    }

    Lineage lineage() {
        return lineage;
    }

    /** Returns whether changes need no confirmed ring: they are part of a branch, or there is no other copy. */
    boolean isTracking() {
        return standalone || lineage.branch() != null;
    }

    /** Stores the initial lineage before any version is stored, so that a new home is still known as one after a restart. */
    void joining(Effects effects) {
        if (!saved) {
            saved = true;
            effects.add(new ReplicaEffect.Save(lineage));
        }
        remaining(List.of(), effects);
    }

    /** Records that only these members stay with this node. */
    void remaining(Collection<Member> members, Effects effects) {
        withPmxcfs = false;
        var branch = lineage.branch();
        if (branch != null) {
            var received = acknowledged();
            var next = branch.leftBut(ids(members), received.version());
            if (!next.equals(branch)) {
                update(lineage.with(next.inFlight(state.self.nodeId(), received, state.tree)), effects);
            }
        }
    }

    /** Notes that this copy can continue elsewhere. The other nodes may lack the changes that this node has not acknowledged. */
    void separated() {
        separation.begin(acknowledged().version());
    }

    /** Tells the members about unconfirmed changes, which only their sender may know as such. Call it before confirming a ring. */
    void confirming(long ring, Effects effects) {
        // A member that is not in this ring is about to leave, and will not confirm it.
        if (ring > 0 && !standalone && state.votes.cast().keySet().containsAll(ids(state.members))) {
            announce(separation.unconfirmed(lineage, state.tree, ring), effects);
        }
    }

    private void announce(BranchLog entries, Effects effects) {
        if (!entries.segments().isEmpty()) {
            effects.add(new ReplicaEffect.Send(new Frame.Merged(effects.now().seconds(), state.epoch, entries)));
        }
    }

    /** Records that a member of the current membership runs pmxcfs. */
    void metPmxcfs(Effects effects) {
        withPmxcfs = true;
        if (lineage.standing() == Standing.ESTABLISHED) {
            update(lineage.with(Standing.MIXED), effects);
        }
    }

    /**
     * Returns the ring that this node confirms, or 0. Raising the version is safe only if no absent node can have newer
     * data at a version that was never raised.
     *
     * @param claimed whether another member has confirmed a ring in this membership
     */
    long ringToConfirm(boolean claimed) {
        boolean known = switch (lineage.standing()) {
            case ESTABLISHED -> origin() == Origin.CLUSTER;
            case NEW -> claimed;
            case MIXED -> false;
        };
        return state.votes.hasAll(state.members) || (known && Tree.ring(state.tree.version()) > 0)
                ? state.votes.ringOfMajority(state.members)
                : 0;
    }

    private Origin origin() {
        return origins.of(state.tree, lineage);
    }

    /**
     * Starts, continues or ends the branch of a synchronized replica, before it applies further changes.
     *
     * @param base where a new branch starts
     */
    void follow(Tree base, Effects effects) {
        // The votes of a new ring can arrive before its members do. Until they have, only a change shows that the
        // cluster uses this copy. If a majority's confirmation is overdue, its other members rely on branches.
        awaitsChange = state.isWritable()
                && beforeUnacknowledged.get() == null
                && !(state.confirmation.isOverdue() && ringToConfirm(false) > 0)
                && !ids(state.members).containsAll(state.votes.cast().keySet());
        follow(base, state.isWritable() && !awaitsChange, effects);
    }

    /** Call it before each change is applied. */
    void beforeChange(Effects effects) {
        if (awaitsChange) {
            awaitsChange = false;
            follow(acknowledged(), state.isWritable(), effects);
        }
    }

    private void follow(Tree base, boolean writable, Effects effects) {
        if (standalone || !state.isSynced()) {
            return;
        }
        var tree = state.tree;
        var others = ids(state.others());
        boolean hasAll = state.votes.hasAll(state.members);
        boolean covered = (hasAll || (!withPmxcfs && ringToConfirm(false) > 0)) && !state.confirmation.isOverdue();
        var next = writable ? inUse(hasAll ? Origin.CLUSTER : Origin.UNCONFIRMED) : lineage;
        if (next.standing() == Standing.NEW) {
            var met = new HashSet<>(next.met());
            met.addAll(others);
            next = next.withMet(met);
        }
        if (next.branch() == null && writable && !covered) {
            // Another member may have announced its changes before this branch begins.
            long start = next.provenance().branches().beforeUnconfirmed(base.version());
            next = next.with(Branch.from(base).precededBy(start).inFlight(state.self.nodeId(), base, tree))
                    .with(next.provenance().forkedAt(tree.version()));
            if (!others.isEmpty()) { // their bases include the changes that only this node knows to be under way
                announce(BranchLog.EMPTY.with(BranchLog.unconfirmed(base.version(), tree.version())), effects);
            }
        } else if (withPmxcfs && covered) { // pmxcfs confirms no ring, but every node has this copy
            next = withoutBranch(next);
        }
        var branch = next.branch();
        if (branch != null && !next.provenance().branches().isOpen()) {
            next = including(next, segment(state.self, base.version(), BranchLog.OPEN, effects));
            for (var other : state.others()) { // the ids by which this node can later tell what the others still have
                next = including(next, segment(other, roundVersion - 1, roundVersion, effects));
            }
        }
        update(
                branch == null
                        ? next
                        : next.with(branch.joinedBy(
                                others, tree.version(), effects.now().seconds())),
                effects);
    }

    /**
     * Returns a segment whose id all members derive alike, because a node's copy has one history from one round to the next. A node that is
     * alone adds its monotonic clock: in local mode it has no node id, and the time of day may be the same after each boot.
     */
    private BranchLog.Segment segment(Member member, long after, long upTo, Effects effects) {
        var round = state.epoch;
        long salt = state.members.size() == 1 ? effects.now().nanos() : roundVersion;
        long id =
                BranchLog.id(round.counter(), round.timeSeconds(), round.nodeId(), round.pid(), member.nodeId(), salt);
        return new BranchLog.Segment(id, after, upTo, false);
    }

    private static Lineage including(Lineage lineage, BranchLog.Segment segment) {
        return lineage.with(
                lineage.provenance().with(lineage.provenance().branches().with(segment)));
    }

    /**
     * Records how much of the other members' branches this copy has, before the membership changes. Safe: a member's report follows the
     * changes that it covers, so both copies are the same up to there.
     */
    void sharedWith(Map<Member, Long> stored, Effects effects) {
        var branch = lineage.branch();
        if (branch != null && state.isSynced()) {
            var next = lineage;
            for (var member : stored.entrySet()) {
                if (member.getValue() > roundVersion) {
                    next = including(next, segment(member.getKey(), roundVersion, member.getValue(), effects));
                }
            }
            update(next, effects);
        }
    }

    /** Ends this node's segment, because a round gives the next changes another one. */
    void roundBegins() {
        lineage = lineage.with(lineage.provenance().closedAt(state.tree.version()));
    }

    /** Adds a member's entries to the log of this copy, such as the branches that it has replayed. */
    void merged(Member sender, Frame.Merged merged, Effects effects) {
        if (state.isSynced() && state.synced.contains(sender) && merged.epoch().equals(state.epoch)) {
            var provenance = lineage.provenance();
            var branch = lineage.branch();
            var entries = merged.branches().segments();
            // A branch keeps the start of its unconfirmed changes itself, until a majority confirms it.
            update(
                    branch != null && entries.size() == 1 && entries.getFirst().isUnconfirmed()
                            ? lineage.with(branch.precededBy(entries.getFirst().after()))
                            : lineage.with(provenance.with(provenance.branches().and(merged.branches()))),
                    effects);
        }
    }

    /** Removes the oldest pending merge, whose changes are all acknowledged. */
    void completeMerge(Effects effects) {
        var pending = lineage.merges();
        var merge = pending.getFirst();
        update(
                announced(
                        lineage.with(pending.subList(1, pending.size())),
                        merge.branches().with(merge.receipt(state.self.nodeId())),
                        effects),
                effects);
    }

    /** Tells the members that the oldest merge has got as far as a path. The message follows that change, so only copies with it record it. */
    void replayedUpTo(String path, Effects effects) {
        var progress = lineage.merges().getFirst().progress(state.self.nodeId(), path);
        announce(BranchLog.EMPTY.with(progress), effects);
    }

    /** The other members must store these branches too, because this node may be restored from an image that lacks them. */
    private Lineage announced(Lineage next, BranchLog replayed, Effects effects) {
        announce(replayed, effects);
        return next.with(next.provenance().with(next.provenance().branches().and(replayed)));
    }

    /** Drops the merges that this node has already completed. They are pending again if it was restored from an image. */
    private List<Merge> unfinished(List<Merge> merges, Provenance winner) {
        return merges.stream()
                .filter(merge -> !winner.branches()
                        .has(merge.receipt(state.self.nodeId()).id()))
                .toList();
    }

    /** Takes in a change that may concern the lock of an HA agent. */
    void applied(Applied applied, Effects effects) {
        var recorded = lineage.provenance().agents();
        var next = standalone ? recorded : agentLocks.after(applied, recorded);
        if (!next.equals(recorded)) {
            update(lineage.with(lineage.provenance().with(next)), effects);
        }
    }

    private AgentRun agents() {
        return agentLocks.runOf(state.tree, lineage.provenance().agents());
    }

    /** Stores another attendance. */
    void record(Attendance attendance, Effects effects) {
        if (!standalone) {
            update(lineage.with(lineage.provenance().with(attendance)), effects);
        }
    }

    /** Returns the lineage of a copy that this cluster uses, with at least the given origin. */
    private Lineage inUse(Origin minimum) {
        var origin = origin();
        var next = withoutForeignPast();
        return origins.affiliated(
                next.with(next.provenance().with(origin).and(Provenance.UNKNOWN.with(minimum))), state.tree);
    }

    /** What the node recorded in another cluster does not apply to this one. */
    private Lineage withoutForeignPast() {
        return origin() == Origin.OUTSIDE && !EmptyCopy.is(state.tree) ? Lineage.NEW : lineage;
    }

    private Lineage withoutBranch(Lineage last) {
        return last.with((Branch) null).with(last.provenance().confirmed().closedAt(state.tree.version()));
    }

    /** Returns the copy before this node's oldest change that is not acknowledged. */
    Tree acknowledged() {
        var before = beforeUnacknowledged.get();
        return before == null ? state.tree : before;
    }

    /** Raises the version for a ring that all members have confirmed. */
    void confirmed(long ring, Effects effects) {
        var raised = state.tree.inRing(ring);
        majority = ids(state.members);
        if (!standalone) {
            var next = inUse(Origin.CLUSTER).with(Standing.ESTABLISHED);
            var provenance =
                    next.provenance().closedAt(state.tree.version()).raised(state.tree.version(), raised.version());
            provenance = provenance.with(provenance.branches().and(separation.unconfirmed(next, state.tree, ring)));
            update(
                    next.with(provenance.with(provenance
                            .attendance()
                            .confirmedBy(majority, effects.now().seconds()))),
                    effects);
        }
        separation.confirmed();
        state.raise(raised, effects);
    }

    /** Ends the branch: a majority has stored this copy, at a version that outranks all others. */
    void majorityStored(Effects effects) {
        boolean forked = lineage.branch() != null || lineage.provenance().fork() != 0;
        if (forked && state.votes.ringOfMajority(state.members) > 0) {
            update(withoutBranch(lineage), effects);
        }
    }

    /** Adopts what the other holders know about this node's copy, which has won, and raises its version as the verdict requires. */
    void won(Verdict verdict, Effects effects) {
        if (!standalone && !EmptyCopy.is(state.tree) && verdict.provenance().origin() != Origin.OUTSIDE) {
            update(origins.affiliated(withoutForeignPast().with(verdict.provenance()), state.tree), effects);
        }
        state.raise(state.tree.atLeast(verdict.minimumVersion()), effects);
        roundVersion = state.tree.version();
    }

    /** Keeps the changes that the winner lacks when its copy replaces this one. Returns whether the history must keep a snapshot. */
    boolean lost(Tree winner, Verdict verdict, Effects effects) {
        var own = state.tree;
        var winners = ids(verdict.synced());
        var next = withoutForeignPast();
        var branch = EmptyCopy.is(own) ? null : next.branch();
        var ownLog = next.provenance().branches();
        for (var member : verdict.ancestries().entrySet()) {
            if (branch != null && !member.getKey().equals(state.self)) {
                branch = branch.forgottenBy(
                        member.getKey().nodeId(), member.getValue().forgotten());
                if (member.getValue().evidence() != null && !ownLog.segments().isEmpty()) {
                    branch = branch.keptBy(
                            member.getKey().nodeId(),
                            member.getValue().provenance().branches().reachIn(ownLog));
                }
            }
        }
        if (EmptyCopy.is(own)) { // a reinstalled node does not know what it had
            next = next.forgetting(winner.version());
        }
        assert !lineage.provenance().branches().isOpen() : "a round ends the segment before the copies are compared";
        var defeat = new Defeat(
                state.self.nodeId(),
                own,
                lineage.provenance().with(origin()),
                branch,
                verdict.fenced().contains(state.self),
                winner,
                verdict.provenance(),
                winners,
                foreignHa(winner, verdict));
        var merge = defeat.merge();
        var merges = new ArrayList<>(unfinished(next.merges(), verdict.provenance()));
        roundVersion = winner.version();
        separation.adopted(winner.version());
        if (!merge.isEmpty() && !standalone) {
            merges.add(merge);
            effects.add(new ReplicaEffect.Report(
                    origin() == Origin.OUTSIDE
                            ? "this node's copy does not belong to this cluster and is replaced without a merge; see 'quorate file snapshots'"
                            : "another copy replaces this node's, which has changes of its own;"
                                    + " they are merged or reported as soon as the cluster file system is writable"));
        }
        var continued = branch == null
                ? null
                : branch.continuedBy(own, winner, winners, effects.now().seconds());
        var takeover = new Lineage.Takeover(
                own.index().summary().digest(),
                lineage.branch(),
                merge.id(),
                lineage.provenance(),
                lineage.affiliation());
        next = next.with(continued)
                .with(merges)
                .with(verdict.provenance()
                        .forkedAt(continued == null ? 0 : lineage.provenance().fork()));
        next = origins.affiliated(merge.isEmpty() ? announced(next, merge.branches(), effects) : next, winner);
        effects.add(new ReplicaEffect.Save(next.withTakeover(takeover)));
        lineage = next; // the host stores the winning copy before any later lineage
        return defeat.hasDiverged();
    }

    /**
     * Decides whose HA state stays. That is the winner's, unless an older member has kept the election from seeing that this side ran the
     * guests. Safe: the winner's agents have not renewed a lock since the fork, or their locks have expired, so that side runs no service.
     */
    private ForeignHa foreignHa(Tree winner, Verdict verdict) {
        var own = agents();
        var theirs = agentLocks.runOf(winner, verdict.provenance().agents());
        long fork = lineage.provenance().fork();
        boolean ranGuests =
                own.followsFork(fork) && (!theirs.followsFork(fork) || theirs.isExpiredAt(own.lastSeconds()));
        return ranGuests && !verdict.agentsCompared()
                ? ForeignHa.ofLoser(
                        state.tree, state.self.nodeId(), origins.identity().nodeName())
                : ForeignHa.ofWinner(state.tree, winner, theirs);
    }

    /** Stores other pending merges. */
    void pending(List<Merge> merges, Effects effects) {
        update(lineage.with(merges), effects);
    }

    Ancestry ancestry(Set<Integer> witnessed, int nowSeconds) {
        var directory = state.tree.find(FENCE_RECORDS);
        var records = directory == null ? List.<Entry>of() : state.tree.children(directory.inode());
        var origin = origin();
        return new Ancestry(
                (origin == Origin.OUTSIDE
                                ? Provenance.UNKNOWN
                                : lineage.provenance().with(agents().at(nowSeconds)))
                        .with(origin),
                origins.identity().nodeName(),
                records.stream().collect(Collectors.toMap(Entry::name, Entry::version)),
                majority,
                lineage.forgotten(),
                new Ancestry.Evidence(
                        records.stream().collect(Collectors.toMap(Entry::name, Entry::mtimeSeconds)), witnessed));
    }

    /**
     * Returns the copy that this node presents in a round, or null to wait for more members. pmxcfs and older releases know no origin,
     * and cannot replay what they lose. So a copy from outside, or of a new node, that would outrank their data is presented as empty.
     */
    @Nullable
    Tree presented(StateRound round) {
        var tree = state.tree;
        var branch = lineage.branch();
        boolean outside = origin() == Origin.OUTSIDE;
        if (standalone || EmptyCopy.is(tree) || (!outside && (branch == null || lineage.standing() != Standing.NEW))) {
            return tree;
        }
        Predicate<Member> unknown = member ->
                !member.equals(state.self) && (outside || !lineage.met().contains(member.nodeId()));
        if (round.unheard().stream().anyMatch(unknown)) {
            return null;
        }
        long shared = outside || branch == null
                ? EmptyCopy.SEEDED_VERSION
                : branch.base().version();
        boolean yields = round.versionsOfOlderMembers().entrySet().stream()
                .anyMatch(other -> unknown.test(other.getKey())
                        && other.getValue() > shared
                        && other.getValue() <= tree.version());
        return yields ? Tree.empty() : tree;
    }

    private void update(Lineage next, Effects effects) {
        if (!next.equals(lineage)) {
            lineage = next;
            effects.add(new ReplicaEffect.Save(next));
        }
    }

    private static Set<Integer> ids(Collection<Member> members) {
        return members.stream().map(Member::nodeId).collect(Collectors.toCollection(TreeSet::new));
    }
}
