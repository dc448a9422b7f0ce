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
 * @param takeover set while a copy is being adopted, so that the adoption can be undone if that copy does not reach the disk
 * @param affiliation null until the copy has been used in a cluster
 * @param forgotten the node has lost its database, and with it changes up to this version that it had applied; 0 if it never has
 */
public record Lineage(
        Standing standing,
        Set<Integer> met,
        @Nullable Branch branch,
        List<Merge> merges,
        @Nullable Takeover takeover,
        Provenance provenance,
        @Nullable Affiliation affiliation,
        long forgotten) {
    /** The lineage of a new home directory. */
    public static final Lineage NEW =
            new Lineage(Standing.NEW, Set.of(), null, List.of(), null, Provenance.UNKNOWN, null, 0);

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
     * The cluster in which the copy was last used.
     *
     * @param declaredName the cluster name in the copy's own {@code corosync.conf} at that time; empty if it had none
     */
    public record Affiliation(Cluster cluster, String declaredName) {}

    /**
     * The state before another copy replaced this node's.
     *
     * @param digest of the index of the replaced copy
     * @param mergeId of the merge that the replacement started, if it started one
     */
    public record Takeover(
            String digest,
            @Nullable Branch branch,
            String mergeId,
            Provenance provenance,
            @Nullable Affiliation affiliation) {}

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
        var resumed = stored.withTakeover(null);
        var takeover = stored.takeover;
        if (takeover != null && takeover.digest().equals(tree.index().summary().digest())) {
            var merges = stored.merges.stream()
                    .filter(merge -> !merge.id().equals(takeover.mergeId()))
                    .toList();
            resumed = resumed.with(takeover.branch())
                    .with(merges)
                    .with(takeover.provenance())
                    .withAffiliation(takeover.affiliation());
        }
        var branch = resumed.branch;
        var provenance = resumed.provenance.closedAt(tree.version());
        if (reached > tree.version() || EmptyCopy.is(tree) || (branch != null && !branch.leadsTo(tree))) {
            // The database is not the one that the lineage describes, so it may lack what the lineage claims.
            provenance =
                    provenance.with(BranchLog.EMPTY).with(Attendance.UNKNOWN).with(AgentRun.NONE);
        }
        if (provenance.fork() > tree.version()) { // the database was replaced by an older one
            provenance = provenance.confirmed();
        }
        branch = branch != null && branch.leadsTo(tree) ? branch.leftBut(Set.of(), tree.version()) : null;
        if (branch != null && provenance.fork() == 0) { // release 0.2.0 recorded no fork
            provenance = provenance.forkedAt(branch.base().version());
        }
        resumed = resumed.with(branch).with(provenance);
        if (reached > tree.version() && reached < Tree.MAX_VERSION) { // a restored backup has no real mark
            resumed = resumed.forgetting(reached);
        }
        return reached == 0 ? resumed.with(Standing.NEW).withMet(Set.of()) : resumed;
    }

    /** Returns this lineage with another standing. */
    public Lineage with(Standing next) {
        return new Lineage(
                next,
                next == Standing.NEW ? met : Set.of(),
                branch,
                merges,
                takeover,
                provenance,
                affiliation,
                forgotten);
    }

    /** Returns this lineage with another branch, or none. */
    public Lineage with(@Nullable Branch next) {
        return new Lineage(standing, met, next, merges, takeover, provenance, affiliation, forgotten);
    }

    /** Returns this lineage with other pending merges. */
    public Lineage with(List<Merge> next) {
        return new Lineage(standing, met, branch, next, takeover, provenance, affiliation, forgotten);
    }

    /** Returns this lineage with another provenance. */
    public Lineage with(Provenance next) {
        return new Lineage(standing, met, branch, merges, takeover, next, affiliation, forgotten);
    }

    /** Returns this lineage with other nodes met. */
    public Lineage withMet(Set<Integer> next) {
        return new Lineage(standing, next, branch, merges, takeover, provenance, affiliation, forgotten);
    }

    /** Returns this lineage with another takeover, or none. */
    public Lineage withTakeover(@Nullable Takeover next) {
        return new Lineage(standing, met, branch, merges, next, provenance, affiliation, forgotten);
    }

    /** Returns this lineage with another affiliation, or none. */
    public Lineage withAffiliation(@Nullable Affiliation next) {
        return new Lineage(standing, met, branch, merges, takeover, provenance, next, forgotten);
    }

    /** Records that the node has lost the changes up to a version. */
    public Lineage forgetting(long version) {
        return new Lineage(
                standing, met, branch, merges, takeover, provenance, affiliation, Math.max(forgotten, version));
    }
}
