package org.quorate.clusterfs.merge;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Tree;

/**
 * What a node knows about the relation of its copy to those of the other nodes. The host stores it between the commit of
 * the changes before it and the commit of the changes after it.
 *
 * @param met ids of the nodes with which a {@link Standing#NEW} node has been synchronized
 * @param branch null while a majority confirms all changes
 * @param merges not yet completed, oldest first
 * @param takeover set if the last merge is to be undone should the winning copy not have reached the disk
 */
public record Lineage(
        Standing standing,
        Set<Integer> met,
        @Nullable Branch branch,
        List<Merge> merges,
        @Nullable Takeover takeover) {
    /** The lineage of a new home directory. */
    public static final Lineage NEW = new Lineage(Standing.NEW, Set.of(), null, List.of(), null);

    /** What the node knows about the other nodes. The order of the constants is part of the stored format. */
    public enum Standing {
        /** It has not been in a confirmed majority; an absent node may have newer data than any present one. */
        NEW,
        /** A node of the cluster runs pmxcfs, which does not raise versions with the ring. */
        MIXED,
        /** All nodes raise versions with the ring. */
        ESTABLISHED
    }

    /**
     * The state before another copy replaced this node's.
     *
     * @param digest of the index of the replaced copy
     */
    public record Takeover(String digest, Branch branch, String mergeId) {}

    /** Keeps copies of the collections. */
    public Lineage {
        met = Set.copyOf(met);
        merges = List.copyOf(merges);
    }

    /**
     * Returns the lineage with which a node starts.
     *
     * @param stored null if there is none, as in a home directory of release 0.1.0
     * @param reached the highest version that the node has stored; 0 in a new home directory
     * @param tree as loaded from the store
     */
    public static Lineage resume(@Nullable Lineage stored, long reached, Tree tree) {
        if (stored == null) {
            return reached == 0 ? NEW : NEW.with(Tree.ring(reached) > 0 ? Standing.ESTABLISHED : Standing.MIXED);
        }
        var branch = stored.branch;
        var merges = stored.merges;
        var takeover = stored.takeover;
        if (takeover != null && takeover.digest().equals(tree.index().summary().digest())) {
            branch = takeover.branch();
            merges = merges.stream()
                    .filter(merge -> !merge.id().equals(takeover.mergeId()))
                    .toList();
        }
        branch = branch != null && branch.leadsTo(tree) ? branch.leftBut(Set.of(), tree.version()) : null;
        return reached == 0
                ? new Lineage(Standing.NEW, Set.of(), branch, merges, null)
                : new Lineage(stored.standing, stored.met, branch, merges, null);
    }

    /** Returns this lineage with another standing. */
    public Lineage with(Standing next) {
        return new Lineage(next, next == Standing.NEW ? met : Set.of(), branch, merges, takeover);
    }

    /** Returns this lineage with another branch, or none. */
    public Lineage with(@Nullable Branch next) {
        return new Lineage(standing, met, next, merges, takeover);
    }

    /** Returns this lineage with other pending merges. */
    public Lineage with(List<Merge> next) {
        return new Lineage(standing, met, branch, next, takeover);
    }

    /** Returns this lineage with other nodes met. */
    public Lineage withMet(Set<Integer> next) {
        return new Lineage(standing, next, branch, merges, takeover);
    }

    /** Returns this lineage with another takeover, or none. */
    public Lineage withTakeover(@Nullable Takeover next) {
        return new Lineage(standing, met, branch, merges, next);
    }
}
