package org.quorate.clusterfs.merge;

import java.util.HashSet;
import java.util.Set;

/**
 * What a copy records about the nodes that have used it. All sets hold node ids.
 *
 * @param behind absent nodes that cannot have a newer copy; recorded by a partition without a majority, which is then the last survivor
 * @param fenced absent nodes that were switched off, or acknowledged as off, after they had left
 * @param majority the nodes of the last majority that has confirmed the copy; empty if none is recorded
 * @param majoritySeconds when it did; since the epoch, unsigned
 */
public record Attendance(Set<Integer> behind, Set<Integer> fenced, Set<Integer> majority, int majoritySeconds) {
    /** Nothing is recorded. */
    public static final Attendance UNKNOWN = new Attendance(Set.of(), Set.of(), Set.of(), 0);

    /** Keeps copies of the sets. */
    public Attendance {
        behind = Set.copyOf(behind);
        fenced = Set.copyOf(fenced);
        majority = Set.copyOf(majority);
    }

    /** Records that these nodes use the copy. */
    public Attendance attendedBy(Set<Integer> nodes) {
        return new Attendance(minus(behind, nodes), minus(fenced, nodes), majority, majoritySeconds);
    }

    /** Records that these nodes cannot have a newer copy. */
    public Attendance withBehind(Set<Integer> nodes) {
        return new Attendance(plus(behind, nodes), fenced, majority, majoritySeconds);
    }

    /** Records that a node was fenced. */
    public Attendance withFenced(int node) {
        return new Attendance(behind, plus(fenced, Set.of(node)), majority, majoritySeconds);
    }

    /** Records a confirmed majority. */
    public Attendance confirmedBy(Set<Integer> nodes, int seconds) {
        return new Attendance(behind, fenced, nodes, seconds);
    }

    /** Combines what two nodes know about the same copy. */
    Attendance and(Attendance other) {
        var later = Integer.compareUnsigned(majoritySeconds, other.majoritySeconds) >= 0 ? this : other;
        return new Attendance(
                plus(behind, other.behind), plus(fenced, other.fenced), later.majority, later.majoritySeconds);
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
