package org.quorate.clusterfs.merge;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.quorate.clusterfs.tree.Tree;

/**
 * Where a copy comes from. It belongs to the copy, not to the node: a node that adopts a copy also adopts its provenance.
 *
 * @param fork the version at which the copy began to change without a majority; 0 if a majority has stored the copy since. Another
 *     copy with confirmed changes after this version has acknowledged changes that this one lacks.
 * @param ringEnds the last version that the copy had in each earlier ring, oldest first
 */
public record Provenance(
        Origin origin, long fork, List<Long> ringEnds, BranchLog branches, Attendance attendance, AgentRun agents) {
    /** Nothing is recorded: the database is empty, was imported, or was written by an older release. */
    public static final Provenance UNKNOWN = new Provenance(Origin.UNKNOWN, 0, List.of());

    /** Older ring ends are dropped. */
    public static final int MAX_RING_ENDS = 128;

    /** The relation of a copy to this cluster, in ascending rank. The order is part of the stored format and of the wire format. */
    public enum Origin {
        /** Not recorded; it is derived from the copy's content. */
        UNKNOWN,
        /** Empty, or written by a standalone node or another cluster. */
        OUTSIDE,
        /** Nodes of this cluster have used it, but an absent node may have the cluster's real data. */
        UNCONFIRMED,
        /** The data of this cluster. */
        CLUSTER
    }

    /** Keeps a copy of the most recent ring ends. */
    public Provenance {
        ringEnds = List.copyOf(ringEnds.subList(Math.max(0, ringEnds.size() - MAX_RING_ENDS), ringEnds.size()));
    }

    /** Creates a provenance as release 0.3.0 records it. */
    public Provenance(Origin origin, long fork, List<Long> ringEnds) {
        this(origin, fork, ringEnds, BranchLog.EMPTY, Attendance.UNKNOWN, AgentRun.NONE);
    }

    /** Returns this provenance with another log of branches. */
    public Provenance with(BranchLog next) {
        return new Provenance(origin, fork, ringEnds, next, attendance, agents);
    }

    /** Returns this provenance with another attendance. */
    public Provenance with(Attendance next) {
        return new Provenance(origin, fork, ringEnds, branches, next, agents);
    }

    /** Returns this provenance with another run of HA agents. */
    public Provenance with(AgentRun next) {
        return new Provenance(origin, fork, ringEnds, branches, attendance, next);
    }

    /** Ends the open segment of the log at a version. */
    public Provenance closedAt(long version) {
        return with(branches.closedAt(version));
    }

    /** Returns this provenance with another origin. */
    public Provenance with(Origin next) {
        return new Provenance(next, fork, ringEnds, branches, attendance, agents);
    }

    /** Records a fork, unless there is an earlier one. A version of 0 changes nothing. */
    public Provenance forkedAt(long version) {
        return version == 0 || (fork != 0 && fork <= version)
                ? this
                : new Provenance(origin, version, ringEnds, branches, attendance, agents);
    }

    /** Returns this provenance without a fork. */
    public Provenance confirmed() {
        return new Provenance(origin, 0, ringEnds, branches, attendance, agents);
    }

    /** Records that the version is raised, if that moves the copy to another ring. */
    public Provenance raised(long from, long to) {
        if (Tree.ring(from) == Tree.ring(to)) {
            return this;
        }
        var ends = new ArrayList<>(ringEnds);
        ends.removeIf(end -> Tree.ring(end) >= Tree.ring(from));
        ends.add(from);
        return new Provenance(origin, fork, ends, branches, attendance, agents);
    }

    /** Combines what two nodes know about the same copy. */
    public Provenance and(Provenance other) {
        return new Provenance(
                        origin.compareTo(other.origin) >= 0 ? origin : other.origin,
                        fork,
                        ringEnds.size() >= other.ringEnds.size() ? ringEnds : other.ringEnds,
                        branches.and(other.branches),
                        attendance.and(other.attendance),
                        agents.and(other.agents))
                .forkedAt(other.fork);
    }

    /**
     * Returns the version up to which this copy has the history of another one with this fork. A fork can be later than that, because the
     * other copy may end with changes that no majority has stored. Safe: this copy gave the same versions to other changes only before it
     * left that ring, and while its next ring was not confirmed.
     */
    long sharedUpTo(long otherFork, long ownVersion) {
        long ring = Tree.ring(otherFork);
        return Tree.ring(ownVersion) > ring
                ? branches.beforeUnconfirmed(Math.min(otherFork, endOf(ring).orElse(otherFork)))
                : otherFork;
    }

    /** Returns the last version that this copy had in a ring or before it; empty if that is not recorded. */
    OptionalLong endOf(long ring) {
        return ringEnds.stream()
                .mapToLong(Long::longValue)
                .filter(end -> Tree.ring(end) <= ring)
                .max();
    }
}
