package org.quorate.clusterfs.merge;

import java.util.HashSet;
import java.util.Set;

/**
 * What a copy records about the nodes that have used it. All sets hold node ids.
 *
 * @param behind absent nodes that cannot have a newer copy; recorded by a partition without a majority, which is then the last survivor
 * @param fenced absent nodes that were switched off, or acknowledged as off, after they had left
 * @param unmerged nodes that have been seen with changes which this copy may lack, and have not finished replaying them
 * @param majority the nodes of the last majority that has confirmed the copy; empty if none is recorded
 * @param majoritySeconds when it did; since the epoch, unsigned
 */
public record Attendance(
        Set<Integer> behind, Set<Integer> fenced, Set<Integer> unmerged, Set<Integer> majority, int majoritySeconds) {
    /** Nothing is recorded. */
    public static final Attendance UNKNOWN = new Attendance(Set.of(), Set.of(), Set.of(), Set.of(), 0);

    /** Keeps copies of the sets. */
    public Attendance {
        behind = Set.copyOf(behind);
        fenced = Set.copyOf(fenced);
        unmerged = Set.copyOf(unmerged);
        majority = Set.copyOf(majority);
    }

    /** Records that these nodes use the copy. */
    public Attendance attendedBy(Set<Integer> nodes) {
        return new Attendance(minus(behind, nodes), minus(fenced, nodes), unmerged, majority, majoritySeconds);
    }

    /** Records that these nodes cannot have a newer copy, except for those that are unmerged. */
    public Attendance withBehind(Set<Integer> nodes) {
        return new Attendance(plus(behind, minus(nodes, unmerged)), fenced, unmerged, majority, majoritySeconds);
    }

    /** Records that these nodes may have changes which this copy lacks. That outdates what was known about them. */
    public Attendance withUnmerged(Set<Integer> nodes) {
        return new Attendance(
                minus(behind, nodes), minus(fenced, nodes), plus(unmerged, nodes), majority, majoritySeconds);
    }

    /** Records that these nodes have nothing to replay. */
    public Attendance withMerged(Set<Integer> nodes) {
        return new Attendance(behind, fenced, minus(unmerged, nodes), majority, majoritySeconds);
    }

    /** Records that a node was fenced. */
    public Attendance withFenced(int node) {
        return new Attendance(
                behind, plus(fenced, Set.of(node)), minus(unmerged, Set.of(node)), majority, majoritySeconds);
    }

    /** Records a confirmed majority. */
    public Attendance confirmedBy(Set<Integer> nodes, int seconds) {
        return new Attendance(behind, fenced, unmerged, nodes, seconds);
    }

    /** Combines what two nodes know about the same copy. */
    Attendance and(Attendance other) {
        var later = Integer.compareUnsigned(majoritySeconds, other.majoritySeconds) >= 0 ? this : other;
        return new Attendance(
                plus(behind, other.behind),
                plus(fenced, other.fenced),
                plus(unmerged, other.unmerged),
                later.majority,
                later.majoritySeconds);
    }

    private static Set<Integer> plus(Set<Integer> one, Set<Integer> other) {
        var all = new HashSet<>(one);
        all.addAll(other);
        return all;
    }

    private static Set<Integer> minus(Set<Integer> one, Set<Integer> other) {
        var rest = new HashSet<>(one);
        rest.removeAll(other);
        return rest;
    }
}
