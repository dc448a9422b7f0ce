package org.quorate.totem;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.quorate.totem.frame.FrameCodec;
import org.quorate.totem.frame.Join;

/**
 * Tracks the reachability that join messages report, and the nodes that are excluded from the ring because of it.
 *
 * <p>If A and C cannot reach each other and B reaches both, the rules of the Totem paper let B add C repeatedly while A
 * keeps declaring C failed. Here, B and C remember for the ring that C is excluded on behalf of A, and ignore each
 * other's attempts to start a gather phase. A declared C failed because of its own timeout, so it admits C as soon as
 * it receives from C. A repaired link is therefore detected by its own endpoints. The wire format is unchanged: a node
 * without this logic still disrupts the ring.
 */
final class Exclusions {
    /**
     * Initial duration of an exclusion. Exclusions expire because delayed joins can make two nodes declare each other
     * failed. The duration grows after each unsuccessful retry.
     */
    private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(45);

    private static final long LATER_FACTOR = 16;
    private static final long LAST_NANOS = TimeUnit.HOURS.toNanos(2);

    /** The first reason for which this node declared another node failed. */
    private enum Reason {
        /** The other node timed out. */
        SILENCE,
        /** The other node declared this node failed. */
        MUTUAL,
        /** A member declared the other node failed. */
        MEMBER,
        /** The other node and a third declared each other failed, and this node sided with the third. */
        DISAGREED
    }

    private final SortedMap<Integer, List<Integer>> failedSets = new TreeMap<>(Integer::compareUnsigned);
    private final Set<Integer> audible = new HashSet<>();
    private final SortedMap<Integer, Reason> reasons = new TreeMap<>(Integer::compareUnsigned);
    private final Map<Integer, Integer> reportedBy = new HashMap<>();
    private final SortedMap<Integer, Integer> excluded = new TreeMap<>(Integer::compareUnsigned);
    private final Map<Integer, Long> invitedAt = new HashMap<>();
    private long timeoutNanos = FIRST_NANOS;
    private long excludedUntil;

    /** No other exclusion is lifted early before this time. */
    private long reconsideredUntil = Long.MIN_VALUE;

    /** Clears the state of the finished gather phase. */
    void forget() {
        failedSets.clear();
        audible.clear();
        reasons.clear();
        reportedBy.clear();
    }

    /** Records the latest join of a node. Returns whether its failed set changed. */
    boolean heard(Join join) {
        return !join.isLeave()
                && (hasHeard(join.originator()) || failedSets.size() < FrameCodec.MAX_NODES)
                && !join.failed().equals(failedSets.put(join.originator(), join.failed()));
    }

    /**
     * Records traffic from a node of another ring. Only a join from that node shows whether it receives from this one.
     */
    void noticed(int node) {
        if (audible.size() < FrameCodec.MAX_NODES) {
            audible.add(node);
        }
    }

    boolean hasHeard(int node) {
        return failedSets.containsKey(node);
    }

    /** Records nodes that this node declared failed after a timeout. */
    void recordTimeouts(Collection<Integer> nodes) {
        nodes.forEach(node -> recordReason(node, Reason.SILENCE));
    }

    /** Records a node that was declared failed because it declared this node failed. */
    void recordMutualFailure(int node) {
        recordReason(node, Reason.MUTUAL);
    }

    /** Records nodes that were declared failed on the report of a member. */
    void recordReportedFailures(int member, Collection<Integer> nodes) {
        for (int node : nodes) {
            if (recordReason(node, Reason.MEMBER)) {
                reportedBy.put(node, member);
            }
        }
    }

    /** Records nodes that were declared failed because no consensus was reached with them. */
    void disagreed(Collection<Integer> nodes) {
        nodes.forEach(node -> recordReason(node, Reason.DISAGREED));
    }

    /** Returns whether this is the first reason recorded for the node. */
    private boolean recordReason(int node, Reason reason) {
        return reasons.size() < FrameCodec.MAX_NODES && reasons.putIfAbsent(node, reason) == null;
    }

    /** Returns the failed set of each node's latest join. Nodes that sent no join are omitted. */
    SortedMap<Integer, Set<Integer>> failedSets(Collection<Integer> nodes) {
        var known = new TreeMap<Integer, Set<Integer>>(Integer::compareUnsigned);
        for (int node : nodes) {
            var failed = failedSets.get(node);
            if (failed != null) {
                known.put(node, Set.copyOf(failed));
            }
        }
        return known;
    }

    /**
     * Records, after consensus, the nodes that this node receives from but that are not in the new ring. A minority
     * keeps no exclusions on behalf of a member, because it may have chosen the wrong side.
     */
    void settle(List<Integer> known, List<Integer> members, long now) {
        var before = Set.copyOf(excluded.keySet());
        excluded.clear();
        invitedAt.clear();
        boolean majority = members.size() * 2 > known.size();
        for (int node : known) {
            if (!members.contains(node)) {
                because(node, members, majority).ifPresent(by -> excluded.put(node, by));
            }
        }
        if (excluded.isEmpty()) {
            timeoutNanos = FIRST_NANOS;
        } else if (now >= excludedUntil && excluded.keySet().stream().anyMatch(before::contains)) {
            timeoutNanos = Math.min(timeoutNanos * LATER_FACTOR, LAST_NANOS);
        }
        excludedUntil = now + timeoutNanos;
    }

    private Optional<Integer> because(int node, List<Integer> members, boolean majority) {
        return switch (reasons.getOrDefault(node, Reason.SILENCE)) {
            case SILENCE -> audible.contains(node) && !hasHeard(node) ? Optional.of(node) : Optional.empty();
            case MUTUAL, DISAGREED -> Optional.of(node);
            case MEMBER -> {
                int member = reportedBy.getOrDefault(node, node);
                boolean received = hasHeard(node) || audible.contains(node);
                yield majority && received ? Optional.of(members.contains(member) ? member : node) : Optional.empty();
            }
        };
    }

    /** Returns whether a node is excluded, so that its messages do not start a gather phase. */
    boolean excludes(int node, long now) {
        return excluded.containsKey(node) && now < excludedUntil;
    }

    /** Returns whether a node is excluded on behalf of a member, rather than because it declared this node failed. */
    boolean excludesForMember(int node, long now) {
        return excludes(node, now) && !Integer.valueOf(node).equals(excluded.get(node));
    }

    /**
     * Lifts an exclusion on behalf of a member early if the excluded node's join lists that member as alive. Otherwise
     * two members that excluded the node on each other's report would wait for each other. This is rate limited,
     * because the member may be right.
     *
     * @return whether the exclusion was lifted
     */
    boolean reconsiders(Join join, long now) {
        var by = excluded.get(join.originator());
        if (by == null
                || now < reconsideredUntil
                || !join.candidates().contains(by)
                || join.failed().contains(by)) {
            return false;
        }
        excludedUntil = now;
        reconsideredUntil = now + FIRST_NANOS;
        return true;
    }

    /** Returns the excluded nodes that this node receives from and has invited. */
    Set<Integer> invited() {
        return invitedAt.keySet();
    }

    /**
     * Returns whether to invite a node now: this node excluded it on its own account and has not invited it recently.
     */
    boolean invites(int node, long now, long pauseNanos) {
        if (!excludes(node, now) || excludesForMember(node, now)) {
            return false;
        }
        var last = invitedAt.get(node);
        if (last != null && now - last < pauseNanos) {
            return false;
        }
        invitedAt.put(node, now);
        return true;
    }

    boolean excludesAny(long now) {
        return !excluded.isEmpty() && now < excludedUntil;
    }

    /** Describes the excluded nodes and the reasons; empty if there are none. */
    String description() {
        var text = new StringBuilder();
        excluded.forEach((node, by) -> text.append(text.isEmpty() ? "; excluded: node " : ", node ")
                .append(Integer.toUnsignedString(node))
                .append(by.equals(node) ? ", which disagrees with this node" : ", declared failed by node ")
                .append(by.equals(node) ? "" : Integer.toUnsignedString(by)));
        return text.toString();
    }
}
