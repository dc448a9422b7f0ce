package org.quorate.clusterfs.merge;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Conflict.Reason;
import org.quorate.clusterfs.merge.Provenance.Origin;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.tree.RuntimeState;

/**
 * Decides what becomes of the changes of a copy that another one replaces. Those that may have been acknowledged are merged. Any others
 * are discarded, with a snapshot and a record that the operator must acknowledge.
 *
 * @param own the replaced copy
 * @param branch its unconfirmed changes, or null
 * @param fenced whether the winning side has fenced this one
 * @param winner the winning copy
 * @param winners ids of the nodes that have the winning copy
 */
public record Defeat(
        int self,
        Tree own,
        Provenance ownProvenance,
        @Nullable Branch branch,
        boolean fenced,
        Tree winner,
        Provenance winnerProvenance,
        Set<Integer> winners,
        ForeignHa ha) {
    private static final int ID_DIGITS = 8;

    /** Returns the merge that follows. It has neither edits nor conflicts if the winner lacks nothing. */
    public Merge merge() {
        if (ownProvenance.origin() == Origin.OUTSIDE) {
            return hasFiles() ? notice(Reason.FOREIGN_COPY) : nothing();
        }
        var ownLog = ownLog();
        var winnerLog = winnerProvenance.branches();
        long included = winnerLog.includes(ownLog);
        if (included >= own.version()) {
            // Safe: a segment enters a log only with its changes, or after their replay was acknowledged.
            return nothing();
        }
        if (hasConfirmedChangesAfterFork()) {
            // The winner may be an old image with a branch that this copy has received since, and partly undone.
            var stored = ownProvenance.branches();
            long fork = Math.max(sharedVersion(), stored.descendsFrom(winnerLog));
            var lost = Branch.since(fork, own, Math.max(fork, stored.includes(winnerLog)), winner);
            return ThreeWay.of(this, included > fork ? lost.after(included, own, fork, winner) : lost);
        }
        if (branch == null) {
            boolean replayed = winnerLog.endOf(ringId(own.version())) >= own.version();
            return !replayed && differs(false) ? notice(Reason.UNACKNOWLEDGED) : nothing();
        }
        if (isPartlyIncluded(branch, included)) {
            return ThreeWay.of(this, branch.after(included, own, winnerLog.descendsFrom(ownLog), winner));
        }
        return ThreeWay.of(this, withInheritedChanges(branch));
    }

    /** Returns the log of the replaced copy, with the confirmed rings that the winner lacks. Several nodes may each replay those. */
    BranchLog ownLog() {
        if (!hasConfirmedChangesAfterFork()) {
            return ownProvenance.branches();
        }
        long confirmed = confirmedVersion();
        var rings = Stream.concat(
                        ownProvenance.ringEnds().stream().filter(end -> end < confirmed), Stream.of(confirmed))
                .filter(end -> end > winnerProvenance.fork() && Tree.ring(end) > 0)
                .map(end -> new BranchLog.Segment(ringId(end), 0, end, false))
                .toList();
        return ownProvenance.branches().and(new BranchLog(rings));
    }

    private static long ringId(long version) {
        return BranchLog.id("ring", Tree.ring(version));
    }

    /** Returns the last version before the winner's fork up to which both copies are known to have the same history. */
    private long sharedVersion() {
        long fork = winnerProvenance.fork();
        long recorded = ownProvenance.sharedUpTo(fork, own.version());
        return Math.min(fork, Branch.newestCommon(Branch.beforeFirstDifference(recorded, own, winner), own, winner));
    }

    /** Returns this copy's fork, or the version before another member's changes that were under way at that time. */
    private long ownFork() {
        return branch != null && branch.start() < branch.base().version()
                ? Math.min(ownProvenance.fork(), branch.start())
                : ownProvenance.fork();
    }

    /** Returns whether only the log shows that the winner has a part of the branch. Otherwise the recorded base is more exact. */
    private boolean isPartlyIncluded(Branch recorded, long included) {
        return included > Branch.newestCommon(recorded.base().version(), own, winner)
                && !recorded.wasAppliedBy(winners, included);
    }

    /** Returns whether a comparison from this base on finds all changes that no majority has confirmed. */
    boolean isCoveredBy(Branch compared) {
        long base = compared.base().version();
        return ownProvenance.fork() == 0
                || ownFork() >= base
                || Math.max(
                                Branch.newestCommon(0, own, winner),
                                winnerProvenance.branches().includes(ownProvenance.branches()))
                        >= base;
    }

    /** Returns whether the replaced copy had a state that the winner never had, so that the history must keep a snapshot. */
    public boolean hasDiverged() {
        return ownProvenance.origin() == Origin.OUTSIDE ? hasFiles() : differs(true);
    }

    private boolean hasFiles() {
        return own.entries() > 1 && !EmptyCopy.is(own);
    }

    /** Names the replaced copy; all nodes that had it use the same id. */
    String id() {
        return own.version() + "-" + own.index().summary().digest().substring(0, ID_DIGITS);
    }

    /** A majority may have acknowledged changes that the winner's nodes had not stored when they continued without it. */
    private boolean hasConfirmedChangesAfterFork() {
        return ownProvenance.origin() == Origin.CLUSTER
                && winnerProvenance.fork() != 0
                && confirmedVersion() > winnerProvenance.fork();
    }

    private long confirmedVersion() {
        long confirmed = ownProvenance.fork() == 0 ? own.version() : ownProvenance.fork();
        return branch == null ? confirmed : Math.min(confirmed, branch.base().version());
    }

    /**
     * A node that has adopted an unconfirmed copy has a branch that starts after the copy's fork. The earlier changes need a replay too, if
     * the winner shows no sign of having had them: the node that made them may have left them to this copy.
     */
    private Branch withInheritedChanges(Branch recorded) {
        long fork = ownFork();
        long base = recorded.base().version();
        boolean unchanged = own.version() == base && recorded.start() == base;
        if (fork == 0 || fork >= base || unchanged || !Collections.disjoint(recorded.nodes(), winners)) {
            return recorded;
        }
        long common = Branch.newestCommon(fork, own, winner);
        return common < base ? Branch.since(common, own, winner) : recorded;
    }

    /** Compares the copies at the last version that both can have had. Later changes of the winner are no difference. */
    private boolean differs(boolean withRuntimeState) {
        long ring = Tree.ring(own.version());
        long end = Tree.ring(winner.version()) > ring
                ? winnerProvenance.endOf(ring).orElse(own.version())
                : winner.version();
        long shared = Math.min(own.version(), end);
        for (var entry : own.inodes()) {
            if (entry.version() > shared && isMissing(entry, winner, withRuntimeState)) {
                return true;
            }
        }
        for (var entry : winner.inodes()) {
            if (entry.version() <= shared && isMissing(entry, own, withRuntimeState) && hadVersion(entry.version())) {
                return true;
            }
        }
        return false;
    }

    /** Returns false if the replaced copy had left the ring of this version before it. */
    private boolean hadVersion(long version) {
        long ring = Tree.ring(version);
        return ring == Tree.ring(own.version())
                || version <= ownProvenance.endOf(ring).orElse(version);
    }

    private static boolean isMissing(Entry entry, Tree tree, boolean withRuntimeState) {
        var same = tree.entry(entry.inode());
        if (same != null && (same == entry || Arrays.equals(same.digest(), entry.digest()))) {
            return false;
        }
        return withRuntimeState
                || (!RuntimeState.contains(entry.path())
                        && !Fingerprint.of(entry).equals(Fingerprint.of(tree.find(entry.path()))));
    }

    private Merge notice(Reason reason) {
        return new Merge(id(), List.of(), List.of(new Conflict("", reason, Content.ABSENT)), Map.of());
    }

    private Merge nothing() {
        return new Merge(id(), List.of(), List.of(), Map.of());
    }
}
