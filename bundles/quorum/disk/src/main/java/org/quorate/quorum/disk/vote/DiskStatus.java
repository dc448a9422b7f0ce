package org.quorate.quorum.disk.vote;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.quorate.quorum.disk.lease.Decision;
import org.quorate.quorum.disk.lease.Decision.Reason;
import org.quorate.quorum.disk.lease.Role;
import org.quorate.quorum.disk.lease.SlotView;
import org.quorate.spi.quorum.Heuristics;

/**
 * The result of one round.
 *
 * @param problem why the round failed
 * @param refusal why the previous disk is still in use, although {@code corosync.conf} names another
 * @param memberProblems why members cannot use the disk, by node id
 * @param nanos when the round ended
 */
record DiskStatus(
        DiskSettings settings,
        String device,
        Decision decision,
        List<SlotView> slots,
        Optional<String> problem,
        Optional<String> refusal,
        Map<Integer, String> memberProblems,
        Optional<Heuristics.Result> heuristics,
        Optional<Instant> lastAccess,
        long nanos) {

    /** Returns what is still true at this time if no later round has ended. */
    DiskStatus at(long now) {
        boolean hangs =
                now - nanos > TimeUnit.MILLISECONDS.toNanos(settings.rules().timeoutMillis());
        var lease = decision.leaseNanos();
        if (!hangs && (lease.isEmpty() || now - lease.getAsLong() < 0)) {
            return this;
        }
        return new DiskStatus(
                settings,
                device,
                new Decision(decision.ring(), OptionalLong.empty(), Reason.NO_ACCESS, Set.of()),
                slots,
                problem.or(() -> Optional.of(device + " does not respond within the timeout")),
                refusal,
                memberProblems,
                heuristics,
                lastAccess,
                nanos);
    }

    boolean votes() {
        return settings.options().votes() && decision.leaseNanos().isPresent();
    }

    /** Returns the partition that has the vote, as far as this node can see. */
    Optional<Set<Integer>> holder() {
        if (votes()) {
            return slots.stream().filter(this::isOwn).findFirst().map(SlotView::members);
        }
        return otherHolder();
    }

    Optional<Set<Integer>> otherHolder() {
        if (votes() || decision.reason() == Reason.NO_ACCESS) {
            return Optional.empty();
        }
        return slots.stream()
                .filter(slot -> slot.live() && slot.role() == Role.HOLDER)
                .map(SlotView::members)
                .filter(members -> !members.contains(settings.rules().self()))
                .findFirst()
                .or(() -> decision.reason().isLost() ? Optional.of(decision.nodes()) : Optional.empty());
    }

    boolean isOwn(SlotView slot) {
        return slot.node() == settings.rules().self();
    }

    String reason() {
        var nodes = String.join(", ", nameList(decision.nodes()));
        return switch (decision.reason()) {
            case COMPLETE -> votes() ? "all nodes are present" : "all nodes are present; the vote is not confirmed yet";
            case WON -> votes() ? "this partition holds its vote" : "this partition is claiming its vote";
            case NO_ACCESS -> problem.orElse("the node has not read it yet");
            case DIFFERENT_DISK ->
                "the writes of " + nodes + " do not appear on it, so it is not the same disk on all nodes";
            case UNVERIFIED ->
                "since it started, this node has not seen a majority use the disk, which could be a copy";
            case TOO_SMALL -> "this partition would not be quorate with its vote";
            case BARRED -> "this node is quarantined, so it leaves the vote to the other nodes";
            case UNSETTLED -> "waiting for the nodes to report their partitions and heuristics, or to time out";
            case LEASED -> "waiting for the lease of " + (nodes.isEmpty() ? "a removed node" : nodes) + " to expire";
            case LOST_BY_HEURISTICS ->
                "its vote goes to " + nodes + ", because "
                        + heuristics
                                .filter(result -> result.outcome() == Heuristics.Outcome.FAIL)
                                .map(Heuristics.Result::describe)
                                .orElse("a member of this partition fails its heuristics or cannot use the disk");
            case LOST_BY_SIZE -> "its vote goes to " + nodes + ", the partition with more votes";
            case LOST_TO_HOLDER -> "its vote is held by " + nodes;
            case LOST_BY_NODE_ID -> "its vote goes to " + nodes + ", the partition with the lowest node id";
        };
    }

    /** Returns the next step, if waiting does not help. */
    Optional<String> remedy() {
        return switch (decision.reason()) {
            case COMPLETE, WON, UNSETTLED, LEASED -> Optional.empty();
            case NO_ACCESS -> Optional.of("restore this node's access to the quorum disk " + device);
            case DIFFERENT_DISK -> Optional.of("attach the same quorum disk to all nodes, without a cache in between");
            case UNVERIFIED -> Optional.of("start the other nodes, and check their access with 'pvecm qdisk status'");
            default -> Optional.of("restore the connection to the other nodes");
        };
    }

    List<String> nameList(Collection<Integer> nodes) {
        return nodes.stream()
                .sorted(Integer::compareUnsigned)
                .map(settings::nodeName)
                .toList();
    }
}
