package org.quorate.clusterfs.merge;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;

/**
 * The part of this node's history that no majority has confirmed.
 *
 * @param base the tree before the first such change
 * @param spans which other nodes applied which of the changes, oldest first
 */
public record Branch(Baseline base, List<Span> spans) {
    /** Older spans are dropped. That can cause a needless conflict, but no loss. */
    static final int MAX_SPANS = 256;

    private static final long OPEN = Long.MAX_VALUE;

    /** No node has this id. */
    private static final int NO_NODE = 0;

    /**
     * A node applied the changes with a version above {@code after}, up to and including {@code upTo}.
     *
     * @param sinceSeconds none of the changes is older; since the epoch, unsigned
     */
    public record Span(int node, long after, long upTo, int sinceSeconds) {
        boolean contains(long version) {
            return after < version && version <= upTo;
        }
    }

    /** Keeps a copy of the most recent spans. */
    public Branch {
        spans = List.copyOf(spans.subList(Math.max(0, spans.size() - MAX_SPANS), spans.size()));
    }

    /** Starts a branch at a tree. */
    public static Branch from(Tree base) {
        return new Branch(new Baseline(base), List.of());
    }

    /**
     * Reconstructs the branch of a copy that did not record one, from the version up to which it shares its history with another
     * copy. An entry that is no newer than this version, in either copy, is part of the base. An inode is the version that created it.
     */
    static Branch since(long fork, Tree own, Tree other) {
        return since(fork, own, fork, other);
    }

    /** Reconstructs a branch whose copy includes the other copy's changes up to a later version, because they were replayed. */
    static Branch since(long fork, Tree own, long included, Tree other) {
        var paths = new HashMap<String, Fingerprint>();
        addBase(paths, other, included, own);
        addBase(paths, own, fork, other);
        return new Branch(new Baseline(fork, paths, Map.of()), List.of());
    }

    private static void addBase(Map<String, Fingerprint> paths, Tree copy, long version, Tree other) {
        for (var entry : copy.inodes()) {
            if (entry.version() <= version) {
                paths.put(entry.path(), Fingerprint.of(entry));
            } else if (entry.inode() <= version && other.entry(entry.inode()) == null) {
                paths.putIfAbsent(entry.path(), Fingerprint.UNKNOWN);
            }
        }
    }

    /**
     * Returns the part of this branch that follows the changes which the other copy includes.
     *
     * @param shared the version up to which both copies had the same history
     */
    Branch after(long included, Tree own, long shared, Tree other) {
        var paths = new HashMap<String, Fingerprint>();
        // A path that the branch has deleted is unknown: the deletion may be included, and the path created again.
        base.paths().keySet().forEach(path -> paths.put(path, Fingerprint.UNKNOWN));
        paths.keySet().removeIf(path -> own.find(path) != null);
        if (shared >= included) { // otherwise the other copy may have refused the deletion as a conflict
            addBase(paths, other, shared, own);
        }
        addBase(paths, own, included, other);
        return new Branch(new Baseline(included, paths, Map.of()), spans);
    }

    /** Records that these nodes apply the changes after a version, unless they do already. */
    public Branch joinedBy(Collection<Integer> nodes, long version, int nowSeconds) {
        var next = new ArrayList<>(spans);
        for (int node : nodes) {
            if (spans.stream().noneMatch(span -> span.node() == node && span.upTo() == OPEN)) {
                next.add(new Span(node, version, OPEN, nowSeconds));
            }
        }
        return new Branch(base, next);
    }

    /** Records that only these nodes remain; the others are known to have received the changes up to a version. */
    public Branch leftBut(Collection<Integer> remaining, long version) {
        return new Branch(
                base,
                spans.stream()
                        .map(span -> remaining.contains(span.node()) || span.upTo() <= version
                                ? span
                                : new Span(span.node(), span.after(), version, span.sinceSeconds()))
                        .filter(span -> span.after() < span.upTo())
                        .toList());
    }

    /** Returns this branch without the changes that a node has lost with its database, so that it no longer stands for them. */
    public Branch forgottenBy(int node, long version) {
        return new Branch(
                base,
                spans.stream()
                        .map(span -> span.node() == node
                                ? new Span(node, Math.max(span.after(), version), span.upTo(), span.sinceSeconds())
                                : span)
                        .filter(span -> span.after() < span.upTo())
                        .toList());
    }

    /** Returns this branch without the later changes of a node that no longer has them, because it was restored from an image. */
    public Branch keptBy(int node, long version) {
        return new Branch(
                base,
                spans.stream()
                        .map(span -> span.node() == node
                                ? new Span(node, span.after(), Math.min(span.upTo(), version), span.sinceSeconds())
                                : span)
                        .filter(span -> span.after() < span.upTo())
                        .toList());
    }

    /** Records changes of this node that departed members may or may not have received. */
    public Branch inFlight(int self, Tree after, Tree upTo) {
        var next = new ArrayList<>(spans);
        if (after.version() < upTo.version()) {
            next.add(
                    new Span(self, after.version(), upTo.version(), after.root().mtimeSeconds()));
        }
        return new Branch(base, next);
    }

    /** Records that another member has unconfirmed changes after this version, which may precede the base. */
    public Branch precededBy(long version) {
        if (version >= start()) {
            return this;
        }
        var next = new ArrayList<>(spans);
        next.add(new Span(NO_NODE, version, base.version(), 0));
        return new Branch(base, next);
    }

    /** Returns the version before the first unconfirmed change of any member. */
    public long start() {
        return spans.stream()
                .filter(span -> span.node() == NO_NODE)
                .mapToLong(Span::after)
                .reduce(base.version(), Math::min);
    }

    /** Returns the nodes that applied a part of this branch. */
    public Set<Integer> nodes() {
        return spans.stream().map(Span::node).filter(node -> node != NO_NODE).collect(Collectors.toSet());
    }

    /** Returns false if the tree cannot descend from the base, as after the database was replaced. */
    public boolean leadsTo(Tree tree) {
        for (var entry : tree.inodes()) {
            if (entry.version() <= base.version() && !base.paths().containsKey(entry.path())) {
                return false;
            }
        }
        return tree.version() >= base.version();
    }

    /** Returns whether the operator separated the node from its cluster, by deleting {@code corosync.conf}. */
    public boolean isSeparated(Tree tree) {
        return tree.find(Paths.CONFIGURATION) == null && base.paths().containsKey(Paths.CONFIGURATION);
    }

    /**
     * Returns the branch that continues when another copy replaces this node's, or null. It continues if the winner has
     * grown from it and no majority has confirmed the winner: the changes that both share still need protection.
     *
     * @param winners ids of the nodes that have the winning copy
     */
    public @Nullable Branch continuedBy(Tree own, Tree winner, Collection<Integer> winners, int nowSeconds) {
        long common = newestCommon(base.version(), own, winner);
        return common > base.version() && Tree.ring(winner.version()) == Tree.ring(own.version())
                ? leftBut(Set.of(), common).joinedBy(winners, common, nowSeconds)
                : null;
    }

    /** Returns the newest version of an entry that both copies have; both have applied every change up to it. */
    static long newestCommon(long minimum, Tree own, Tree other) {
        long newest = minimum;
        for (var entry : own.inodes()) {
            var theirs = entry.version() > newest ? other.entry(entry.inode()) : null;
            if (theirs != null && Arrays.equals(entry.digest(), theirs.digest())) {
                newest = entry.version();
            }
        }
        return newest;
    }

    /** Returns a version, lowered to before the first change that one copy shows and the other evidently lacks. */
    static long beforeFirstDifference(long maximum, Tree own, Tree other) {
        long last = maximum;
        for (var entry : own.inodes()) {
            var theirs = other.entry(entry.inode());
            if (theirs != null && !Arrays.equals(entry.digest(), theirs.digest())) {
                // The copy with the earlier state of the inode has not applied the change that led to the later one.
                last = Math.min(last, Math.max(entry.version(), theirs.version()) - 1);
            }
        }
        return last;
    }

    /** Returns whether one of these nodes applied the change with that version. */
    boolean wasAppliedBy(Set<Integer> nodes, long version) {
        return spans.stream().anyMatch(span -> span.contains(version) && nodes.contains(span.node()));
    }

    /**
     * Returns whether an entry of another copy was written on this branch, by this node or a node that was with it. Version
     * and writer are not enough: a reinstalled node uses versions again that it had used before.
     */
    boolean wrote(Entry entry, int self, long head) {
        return entry.version() <= head
                && spans.stream()
                        .anyMatch(span -> span.contains(entry.version())
                                && Integer.compareUnsigned(entry.mtimeSeconds(), span.sinceSeconds()) >= 0
                                && (entry.writer() == self || entry.writer() == span.node()));
    }
}
