package org.quorate.clusterfs.replica;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.quorate.clusterfs.merge.AgentRun;
import org.quorate.clusterfs.merge.Provenance;
import org.quorate.clusterfs.merge.Provenance.Origin;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeSummary;
import org.quorate.clusterfs.wire.Ancestry;

/**
 * Ranks the members' copies. The winner has the best {@linkplain Origin origin}; among those, it is not fenced; among those, it is not
 * behind a last survivor; among those, it has the highest version. A copy that has continued without a majority takes that
 * winner's place if its {@link AgentRun} is better. Unless every member has sent its ancestry, only the version counts.
 * See {@code docs/design/majority.md}.
 *
 * @param summaries of at least one member
 */
record Election(SortedMap<Member, TreeSummary> summaries, Map<Member, Ancestry> ancestries) {
    /** Returns the first member that has the winning copy. */
    Member leader() {
        var best = best(List.copyOf(summaries.keySet()));
        var rescuers = summaries.keySet().stream()
                .filter(member -> hasRescuedGuestsOf(member, best))
                .toList();
        return rescuers.isEmpty()
                ? best
                : best(rescuers.stream()
                        .filter(member -> rescuers.stream()
                                .noneMatch(other -> agents(other).outranks(agents(member))))
                        .toList());
    }

    private Member best(List<Member> candidates) {
        return candidates.stream()
                .reduce((best, next) -> outranks(next, best) ? next : best)
                .orElseThrow();
    }

    /**
     * Returns whether Proxmox VE's HA has run the guests on one copy rather than on another. A replay cannot restore that state, because the
     * agent would lose its lock meanwhile. Safe: the copy has a fork, so the other side replays all that it has acknowledged since.
     */
    private boolean hasRescuedGuestsOf(Member one, Member other) {
        return comparesAgents()
                && origin(one) == origin(other)
                && agents(one).followsFork(provenance(one).fork())
                && agents(one).outranks(agents(other));
    }

    /** Returns whether all members report and rank the runs of HA agents. */
    boolean comparesAgents() {
        return isRanked() && hasEvidence();
    }

    private AgentRun agents(Member member) {
        return provenance(member).agents();
    }

    private boolean outranks(Member one, Member other) {
        if (isRanked() && origin(one) != origin(other)) {
            return origin(one).compareTo(origin(other)) > 0;
        }
        if (isFenced(one) != isFenced(other)) {
            return isFenced(other);
        }
        if (isBehind(one) != isBehind(other)) {
            return isBehind(other);
        }
        return summary(one).isAhead(summary(other));
    }

    /**
     * Returns whether a last survivor has recorded all holders of this member's copy as behind. A later confirmed ring outdates that
     * record, which then comes from a restored image.
     */
    private boolean isBehind(Member member) {
        return isRanked()
                && hasEvidence()
                && summaries.keySet().stream()
                        .anyMatch(other -> !summary(other).equals(summary(member))
                                && Tree.ring(summary(other).version())
                                        >= Tree.ring(summary(member).version())
                                && provenance(other)
                                        .attendance()
                                        .behind()
                                        .containsAll(holders(member).stream()
                                                .map(Member::nodeId)
                                                .toList()));
    }

    /** Returns the members that have lost, and may have acknowledged changes which the winner lacks. */
    Set<Member> unmerged(Member leader, long winnersFork) {
        return summaries.keySet().stream()
                .filter(member ->
                        ancestries.containsKey(member) && !summary(member).equals(summary(leader)))
                .filter(member -> provenance(member).fork() != 0
                        || (winnersFork != 0 && summary(member).version() > winnersFork))
                .collect(Collectors.toSet());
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

    /** Returns whether another copy has a record that a holder of this member's copy was fenced, and that record is not outdated. */
    boolean isFenced(Member member) {
        return isRanked()
                && summaries.keySet().stream()
                        .anyMatch(other -> holders(member).stream()
                                .anyMatch(holder -> knowsOfFence(other, holder) && !hasReturnedSince(holder, other)));
    }

    /** Returns whether a copy has a fencing record of a member, from the time after their copies have diverged. */
    private boolean knowsOfFence(Member other, Member victim) {
        long fork = ancestry(other).provenance().fork();
        if (fork != 0) {
            return newRecord(other, victim) > fork;
        }
        // The record of a majority counts against a branch that has not changed since. A later change may be a rescue.
        long victimsFork = ancestry(victim).provenance().fork();
        return hasEvidence()
                && victimsFork != 0
                && newRecord(other, victim) > victimsFork
                && !isLater(summary(victim).rootMtimeSeconds(), recordSeconds(other, victim));
    }

    /**
     * Returns whether a fenced member has since been part of a majority without the nodes of the other copy, or has fenced one of them in
     * turn. A process that still runs has started after it was fenced. Otherwise only the clocks can order the two histories. A wrong clock
     * loses nothing, because the loser replays its changes.
     */
    private boolean hasReturnedSince(Member victim, Member other) {
        if (excludes(ancestry(victim).majority(), other)) {
            return true;
        }
        if (!hasEvidence()) {
            return false;
        }
        int fenced = recordSeconds(other, victim);
        var attendance = provenance(victim).attendance();
        return (excludes(attendance.majority(), other) && isLater(attendance.majoritySeconds(), fenced))
                || hasFencedAnAuthor(victim, other, fenced)
                || holders(other).stream()
                        .anyMatch(holder ->
                                newRecord(victim, holder) > 0 && isLater(recordSeconds(victim, holder), fenced));
    }

    /** The other copy may have been passed on by its authors. Any node that its branch has not fenced may be one of them. */
    private boolean hasFencedAnAuthor(Member victim, Member other, int afterSeconds) {
        var theirs = ancestry(other);
        return Objects.requireNonNull(ancestry(victim).evidence()).fenceSeconds().entrySet().stream()
                .anyMatch(record -> isLater(record.getValue(), afterSeconds)
                        && theirs.fenceRecords().getOrDefault(record.getKey(), 0L)
                                <= theirs.provenance().fork());
    }

    /** All members must reach the same verdict, so a member of release 0.3.0 makes all ignore what it does not read. */
    private boolean hasEvidence() {
        return summaries.keySet().stream().allMatch(member -> ancestry(member).evidence() != null);
    }

    private boolean excludes(Set<Integer> majority, Member other) {
        return !majority.isEmpty() && holders(other).stream().noneMatch(holder -> majority.contains(holder.nodeId()));
    }

    /** Returns the version of a member's record of the victim, if the victim's own copy lacks it; otherwise 0. */
    private long newRecord(Member member, Member victim) {
        var node = ancestry(victim).node();
        long record = ancestry(member).fenceRecords().getOrDefault(node, 0L);
        return record > ancestry(victim).fenceRecords().getOrDefault(node, 0L) ? record : 0;
    }

    private int recordSeconds(Member member, Member victim) {
        var evidence = Objects.requireNonNull(ancestry(member).evidence());
        return evidence.fenceSeconds().getOrDefault(ancestry(victim).node(), 0);
    }

    private static boolean isLater(int seconds, int than) {
        return Integer.compareUnsigned(seconds, than) > 0;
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
