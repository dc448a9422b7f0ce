package org.quorate.clusterfs.replica;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.clusterfs.tree.TreeSummary;
import org.quorate.clusterfs.wire.Ancestry;

/**
 * Chooses the leader among members that have all sent their ancestry. The highest version leads, with three exceptions:
 *
 * <ul>
 *   <li>a copy from another cluster never replaces one of this cluster;
 *   <li>a copy that is exactly the base of another member's changes is that member's ancestor, whatever its version;
 *   <li>newcomers, which can merge their changes, give way to a member that has changes they have never seen.
 * </ul>
 */
final class Election {
    private final SortedMap<Member, TreeSummary> summaries;
    private final Map<Member, Ancestry> ancestries;
    private final Member highest;

    /** The members with the copy of {@link #highest}. */
    private final List<Member> holders;

    private Election(SortedMap<Member, TreeSummary> summaries, Map<Member, Ancestry> ancestries) {
        this.summaries = summaries;
        this.ancestries = ancestries;
        this.highest = Verdict.leader(summaries);
        this.holders = summaries.keySet().stream()
                .filter(member -> summary(member).equals(summary(highest)))
                .toList();
    }

    /** Returns the leader among one member or more. Without the ancestry of each, the highest version leads. */
    static Member leader(SortedMap<Member, TreeSummary> summaries, Map<Member, Ancestry> ancestries) {
        if (!ancestries.keySet().containsAll(summaries.keySet())) {
            return Verdict.leader(summaries);
        }
        var all = new Election(summaries, ancestries);
        var own = all.where(member -> !all.ancestry(member).foreign());
        boolean hasOwnData =
                own.keySet().stream().anyMatch(member -> all.ancestry(member).clustered());
        return (hasOwnData ? new Election(own, ancestries) : all).leader();
    }

    private Member leader() {
        var descendants = where(this::descends);
        var candidates = descendants.isEmpty() ? where(this::hasUnseenChanges) : descendants;
        return candidates.isEmpty() ? highest : Verdict.leader(candidates);
    }

    private SortedMap<Member, TreeSummary> where(Predicate<Member> test) {
        var matching = new TreeMap<>(summaries);
        matching.keySet().removeIf(member -> !test.test(member));
        return matching;
    }

    /** A holder that was on the branch has seen its changes; if its copy equals the base, they were undone. */
    private boolean descends(Member member) {
        var ancestry = ancestry(member);
        var digest = ancestry(highest).digest();
        return ancestry.baseDigest().equals(digest)
                && !ancestry.digest().equals(digest)
                && holders.stream().noneMatch(holder -> ancestry.companions().contains(holder.nodeId()));
    }

    private boolean hasUnseenChanges(Member member) {
        var other = ancestry(member);
        return other.clustered()
                && !other.newcomer()
                && holders.stream()
                        .map(this::ancestry)
                        .allMatch(holder -> holder.newcomer()
                                && !holder.met().contains(member.nodeId())
                                && summary(member).version() > holder.baseVersion());
    }

    private TreeSummary summary(Member member) {
        return Objects.requireNonNull(summaries.get(member));
    }

    private Ancestry ancestry(Member member) {
        return Objects.requireNonNull(ancestries.get(member));
    }
}
