package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Branch;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.merge.Lineage.Standing;
import org.quorate.clusterfs.merge.Merge;
import org.quorate.clusterfs.merge.ThreeWay;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Ancestry;

/**
 * Maintains a replica's {@link Lineage}. A change is protected in one of two ways: a majority confirms its ring, so that
 * its version outranks all older copies; or it is part of a branch, so that it is merged if another copy wins.
 */
final class Divergence {
    private final boolean standalone;
    private final Supplier<@Nullable Tree> beforeUnacknowledged;
    private final Predicate<Tree> foreign;
    private Lineage lineage;
    private boolean saved;
    private boolean withPmxcfs;

    Divergence(Replica.Origin origin) {
        this.standalone = origin.standalone();
        this.beforeUnacknowledged = origin.beforeUnacknowledged();
        this.foreign = origin.foreign();
        this.lineage = standalone ? Lineage.NEW : origin.lineage();
    }

    Lineage lineage() {
        return lineage;
    }

    /** Stores the initial lineage before any version is stored, so that a new home is still known as one after a restart. */
    void joining(int self, Tree tree, Effects effects) {
        if (!saved) {
            saved = true;
            effects.add(new ReplicaEffect.Save(lineage));
        }
        remaining(List.of(), self, tree, effects);
    }

    /** Records that only these members stay with this node. */
    void remaining(Collection<Member> members, int self, Tree tree, Effects effects) {
        withPmxcfs = false;
        var branch = lineage.branch();
        if (branch != null) {
            var received = acknowledged(tree);
            var next = branch.leftBut(ids(members), received.version());
            if (!next.equals(branch)) {
                update(lineage.with(next.inFlight(self, received, tree)), effects);
            }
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
    long ringToConfirm(Tree tree, RingVotes votes, Collection<Member> members, boolean claimed) {
        boolean known = switch (lineage.standing()) {
            case ESTABLISHED -> true;
            case NEW -> claimed;
            case MIXED -> false;
        };
        return votes.hasAll(members) || known && Tree.ring(tree.version()) > 0 ? votes.ringOfMajority(members) : 0;
    }

    /**
     * Starts, continues or ends the branch of a synchronized replica, before it applies further changes.
     *
     * @param base where a new branch starts
     * @param writable whether changes can be acknowledged
     */
    void follow(
            Tree tree,
            Tree base,
            RingVotes votes,
            Collection<Member> members,
            int self,
            boolean writable,
            Effects effects) {
        if (standalone) {
            return;
        }
        var others = ids(members);
        others.remove(self);
        var next = lineage;
        if (next.standing() == Standing.NEW) {
            var met = new HashSet<>(next.met());
            met.addAll(others);
            next = next.withMet(met);
        }
        var branch = next.branch();
        boolean covered = votes.hasAll(members) || !withPmxcfs && ringToConfirm(tree, votes, members, false) > 0;
        if (branch == null && writable && !covered) {
            branch = Branch.from(base).inFlight(self, base, tree);
        } else if (withPmxcfs && covered) {
            branch = null; // pmxcfs confirms no ring, but every node has this copy
        }
        update(
                next.with(
                        branch == null
                                ? null
                                : branch.joinedBy(
                                        others, tree.version(), effects.now().seconds())),
                effects);
    }

    /** Returns the tree before this node's oldest change that other members are not known to have. */
    Tree acknowledged(Tree tree) {
        var before = beforeUnacknowledged.get();
        return before == null ? tree : before;
    }

    /** Ends the branch: a majority has this copy, at a version that outranks all others. */
    void confirmed(Effects effects) {
        update(lineage.with(Standing.ESTABLISHED).with((Branch) null), effects);
    }

    /** Keeps the changes that the winner lacks when its copy replaces this one. */
    void replaced(Tree own, Tree winner, int self, Collection<Member> winners, Effects effects) {
        var branch = lineage.branch();
        if (foreign.test(own)) {
            effects.add(new ReplicaEffect.Report("this node's copy comes from another cluster and is replaced without"
                    + " a merge; see tree:snapshots for the replaced copy"));
            update(Lineage.NEW, effects);
            return;
        }
        if (branch == null) {
            return;
        }
        var merges = new ArrayList<>(lineage.merges());
        var merge = ThreeWay.of(branch, own, winner, self, ids(winners));
        if (branch.isSeparated(own)) {
            effects.add(new ReplicaEffect.Report("this node's changes are not merged, because " + Paths.CONFIGURATION
                    + " was deleted from its copy; see tree:snapshots for the replaced copy"));
        } else if (!merge.edits().isEmpty() || !merge.conflicts().isEmpty()) {
            merges.add(merge);
            effects.add(new ReplicaEffect.Report("another copy replaces this node's, which has changes of its own;"
                    + " they are merged as soon as the cluster file system is writable"));
        }
        var takeover = new Lineage.Takeover(own.index().summary().digest(), branch, merge.id());
        var next = branch.continuedBy(own, winner, ids(winners), effects.now().seconds());
        update(lineage.with(next).with(merges).withTakeover(takeover), effects);
    }

    /** Records that the host has been asked to store the winning copy; a later save need not describe the old one. */
    void takenOver() {
        lineage = lineage.withTakeover(null);
    }

    /** Stores other pending merges. */
    void pending(List<Merge> merges, Effects effects) {
        update(lineage.with(merges), effects);
    }

    Ancestry ancestry(Tree tree) {
        var digest = tree.index().entriesDigest();
        var branch = mergeable(tree);
        boolean isNew = lineage.standing() == Standing.NEW;
        return new Ancestry(
                digest,
                branch == null ? digest : branch.base().digest(),
                branch == null ? tree.version() : branch.base().version(),
                isNew && branch != null,
                !isNew || tree.find(Paths.CONFIGURATION) != null,
                foreign.test(tree),
                lineage.met(),
                branch == null ? Set.of() : branch.nodes());
    }

    private @Nullable Branch mergeable(Tree tree) {
        var branch = lineage.branch();
        return branch == null || branch.isSeparated(tree) ? null : branch;
    }

    /**
     * Returns the tree whose index this node sends when pmxcfs takes part in a round, or null to wait for more states.
     * pmxcfs cannot merge. So a newcomer that would outrank a pmxcfs node with changes that it has never seen presents
     * an empty tree, takes over the other copy, and merges its own changes into it.
     */
    @Nullable
    Tree presented(Tree tree, StateRound round) {
        var branch = mergeable(tree);
        if (branch == null || lineage.standing() != Standing.NEW) {
            return tree;
        }
        if (round.unheard().stream().anyMatch(member -> !lineage.met().contains(member.nodeId()))) {
            return null;
        }
        boolean givesWay = round.pmxcfsVersions().entrySet().stream()
                .anyMatch(other -> !lineage.met().contains(other.getKey().nodeId())
                        && other.getValue() > branch.base().version()
                        && other.getValue() <= tree.version());
        return givesWay ? Tree.empty() : tree;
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
