package org.quorate.clusterfs.replica;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.quorate.clusterfs.merge.Provenance;
import org.quorate.clusterfs.merge.Provenance.Origin;
import org.quorate.clusterfs.tree.TreeSummary;
import org.quorate.clusterfs.wire.Ancestry;

/**
 * Ranks the members' copies. The winner has the best {@linkplain Origin origin}; among those, it is not fenced; among those, it has the
 * highest version. Unless every member has sent its ancestry, only the version counts. See {@code docs/design/majority.md}.
 *
 * @param summaries of at least one member
 */
record Election(SortedMap<Member, TreeSummary> summaries, Map<Member, Ancestry> ancestries) {
    /** Returns the first member that has the winning copy. */
    Member leader() {
        var best = summaries.firstKey();
        for (var member : summaries.keySet()) {
            if (outranks(member, best)) {
                best = member;
            }
        }
        return best;
    }

    private boolean outranks(Member one, Member other) {
        if (isRanked() && origin(one) != origin(other)) {
            return origin(one).compareTo(origin(other)) > 0;
        }
        if (isFenced(one) != isFenced(other)) {
            return isFenced(other);
        }
        return summary(one).isAhead(summary(other));
    }

    private boolean isRanked() {
        return ancestries.keySet().containsAll(summaries.keySet());
    }

    /** Returns the version that the winning copy must reach, so that only the version of an outside copy can decrease. */
    long minimumVersion() {
        var winner = summary(leader());
        return summaries.keySet().stream()
                .filter(member -> summary(member).isAhead(winner) && origin(member) != Origin.OUTSIDE)
                .mapToLong(member -> summary(member).version() + 1)
                .max()
                .orElse(winner.version());
    }

    /** Returns what the holders of a member's copy know about it. A copy of pmxcfs or an older release counts as the cluster's. */
    Provenance provenance(Member member) {
        return holders(member).stream()
                .map(ancestries::get)
                .map(ancestry -> ancestry == null ? Provenance.UNKNOWN.with(Origin.CLUSTER) : ancestry.provenance())
                .reduce(Provenance.UNKNOWN, Provenance::and);
    }

    private Origin origin(Member member) {
        return provenance(member).origin();
    }

    /**
     * Returns whether another copy records, since its fork, that a holder of this member's copy was fenced. That is outdated if the
     * holder has since been part of a majority without the nodes of the other copy.
     */
    boolean isFenced(Member member) {
        return isRanked()
                && summaries.keySet().stream()
                        .filter(other -> ancestry(other).provenance().fork() != 0)
                        .anyMatch(other ->
                                holders(member).stream().anyMatch(holder -> isFencedBy(ancestry(holder), other)));
    }

    private boolean isFencedBy(Ancestry victim, Member other) {
        long record = ancestry(other).fenceRecords().getOrDefault(victim.node(), 0L);
        return record > ancestry(other).provenance().fork()
                && record > victim.fenceRecords().getOrDefault(victim.node(), 0L)
                && (victim.majority().isEmpty()
                        || holders(other).stream()
                                .anyMatch(holder -> victim.majority().contains(holder.nodeId())));
    }

    /** Returns the members that have the same copy as this one. */
    List<Member> holders(Member member) {
        return summaries.keySet().stream()
                .filter(other -> summary(other).equals(summary(member)))
                .toList();
    }

    private TreeSummary summary(Member member) {
        return Objects.requireNonNull(summaries.get(member));
    }

    private Ancestry ancestry(Member member) {
        return Objects.requireNonNull(ancestries.get(member));
    }
}
