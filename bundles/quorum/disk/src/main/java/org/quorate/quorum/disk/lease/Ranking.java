package org.quorate.quorum.disk.lease;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Selects the partition that should claim the vote. Safety does not depend on this choice. */
final class Ranking {
    /** A partition as its live members report it. */
    record Side(Ring ring, int members, boolean healthy, int votes, boolean holder, int lowestNode) {}

    private static final Comparator<Side> ORDER = Comparator.comparing(Side::healthy)
            .thenComparingInt(Side::votes)
            .thenComparing(Side::holder)
            .thenComparing(Side::lowestNode, (a, b) -> Integer.compareUnsigned(b, a))
            .thenComparingLong(side -> side.ring().sequence());

    private Ranking() {}

    /** Returns whether all live nodes have noticed the last membership change and have run their heuristics. */
    static boolean isSettled(List<SlotRecord> live) {
        return live.stream()
                .noneMatch(a -> a.fitness() == Fitness.PENDING
                        || live.stream().anyMatch(b -> !a.ring().equals(b.ring()) && (a.members() & b.members()) != 0));
    }

    static List<Side> sides(List<SlotRecord> live) {
        return live.stream().collect(Collectors.groupingBy(SlotRecord::ring)).values().stream()
                .filter(side ->
                        side.stream().anyMatch(node -> node.role() == Role.CANDIDATE || node.role() == Role.HOLDER))
                .map(Ranking::side)
                .sorted(ORDER.reversed())
                .toList();
    }

    /** Returns the first criterion by which the winner is ahead. */
    static Decision.Reason criterion(Side winner, Optional<Side> loser) {
        if (loser.isEmpty() || winner.healthy() != loser.get().healthy()) {
            return Decision.Reason.LOST_BY_HEURISTICS;
        }
        if (winner.votes() != loser.get().votes()) {
            return Decision.Reason.LOST_BY_SIZE;
        }
        return winner.holder() != loser.get().holder()
                ? Decision.Reason.LOST_TO_HOLDER
                : Decision.Reason.LOST_BY_NODE_ID;
    }

    /** A member without a heartbeat cannot count the vote, which weighs as much as a failed heuristic. */
    private static Side side(List<SlotRecord> nodes) {
        var first = nodes.getFirst();
        return new Side(
                first.ring(),
                first.members(),
                nodes.size() == Integer.bitCount(first.members())
                        && nodes.stream().noneMatch(node -> node.fitness() == Fitness.FAIL),
                first.votes(),
                nodes.stream().anyMatch(node -> node.role() == Role.HOLDER),
                nodes.stream()
                        .map(SlotRecord::node)
                        .min(Integer::compareUnsigned)
                        .orElseThrow());
    }
}
