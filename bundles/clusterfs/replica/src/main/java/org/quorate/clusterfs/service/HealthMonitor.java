package org.quorate.clusterfs.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replica.RingVotes;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.node.NodeIdentity;
import org.quorate.tree.MergeConflicts;
import org.quorate.tree.TreeProblem;

/** Finds the problems that no event announces, publishes this node's problems, and collects those of all ring members. */
final class HealthMonitor {
    /** Time between two calls of {@link #poll}. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** A commit that takes longer is reported. */
    private static final Duration STALLED = Duration.ofSeconds(5);

    /** The disk is reported as slow if so many of the last 32 polls have found a commit that had taken longer than this. */
    private static final int MIN_SLOW_POLLS = 6;

    private static final Duration SLOW = Duration.ofSeconds(1);

    /** A voter may be outside the group for this many polls, as while it starts or joins again. */
    static final int ABSENT_POLLS = 15;

    private final Health health;
    private final ReplicaHost host;
    private final StatusFiles.Services services;
    private final Supplier<RingVotes> votes;
    private final ConflictReminder conflicts;
    private volatile @Nullable NodeIdentity identity;

    /** One bit for each of the last polls. */
    private int slowPolls;

    /** For how many polls in a row each voter has been outside the group. */
    private volatile Map<Integer, Integer> absent = Map.of();

    HealthMonitor(
            Health health,
            ReplicaHost host,
            StatusFiles.Services services,
            Supplier<RingVotes> votes,
            MergeConflicts merges) {
        this.conflicts = new ConflictReminder(merges, health);
        this.health = health;
        this.host = host;
        this.services = services;
        this.votes = votes;
    }

    void identify(NodeIdentity self) {
        identity = self;
    }

    synchronized void poll() {
        checkStore();
        countAbsent();
        var self = identity;
        if (self != null) {
            var members = host.members();
            conflicts.poll(!members.isEmpty() && members.getFirst().nodeId() == self.nodeId(), System.nanoTime());
            health.publish(self.nodeId(), services.status(), services.log());
        }
    }

    private void checkStore() {
        var busy = host.storeBusyFor();
        // A stall is reported by itself, and says nothing about the commits that follow.
        slowPolls = host.isStalled() || busy.compareTo(STALLED) > 0
                ? 0
                : slowPolls << 1 | (busy.compareTo(SLOW) > 0 ? 1 : 0);
        if (health.has(TreeProblem.STORE_FAILED)) {
            health.resolve(TreeProblem.STORE_STALLED, null);
        } else if (host.isStalled()) {
            health.report(
                    TreeProblem.STORE_STALLED,
                    "the database is too slow for the other nodes, which write without this one; check the disk, and whether another"
                            + " program has locked the database. The node rejoins when a write takes less than 1 s",
                    true);
        } else if (busy.compareTo(STALLED) > 0) {
            health.report(
                    TreeProblem.STORE_STALLED,
                    "a write to the database has been waiting for more than " + STALLED.toSeconds()
                            + " s; check the disk, and whether another program has locked the database",
                    true);
        } else if (Integer.bitCount(slowPolls) >= MIN_SLOW_POLLS) {
            health.report(
                    TreeProblem.STORE_STALLED,
                    "writes to the database take more than " + SLOW.toSeconds()
                            + " s, which delays the changes that need this node; check the disk",
                    false);
        } else {
            health.resolve(TreeProblem.STORE_STALLED, "the database responds again");
        }
        var damage = host.damage();
        if (damage == null) {
            health.resolve(
                    TreeProblem.STORE_DAMAGED, "the damaged database was replaced with a copy from the other nodes");
        } else {
            // Damage writes the log line, when it is known whether the node stops or waits for a copy.
            var _ = health.set(TreeProblem.STORE_DAMAGED, damage, true);
        }
    }

    /** Until a majority has confirmed the tree, voters may be plain corosync nodes, and writes do not wait for them. */
    private void countAbsent() {
        var members = host.processes();
        var next = new HashMap<Integer, Integer>();
        if (!members.isEmpty() && Tree.ring(host.tree().version()) > 0) {
            votes.get().cast().forEach((id, cast) -> {
                if (cast > 0 && members.stream().noneMatch(member -> member.nodeId() == id)) {
                    next.put(id, Math.min(absent.getOrDefault(id, 0) + 1, ABSENT_POLLS));
                }
            });
        }
        absent = Map.copyOf(next);
    }

    /** Returns the problems of all ring members, ordered by node id. */
    List<TreeProblem> problems() {
        var known = identity;
        var self = known == null ? new NodeIdentity(0, "localhost") : known;
        var problems = new ArrayList<>(health.own(self.nodeId(), self.name()));
        for (var message : conflicts.messages()) {
            problems.add(new TreeProblem(self.nodeId(), self.name(), TreeProblem.MERGE_CONFLICT, message, false));
        }
        var names = new HashMap<Integer, String>();
        var status = services.status();
        if (status != null) {
            for (var node : status.nodes()) {
                names.put(node.nodeId(), node.name());
                if (node.online() && node.nodeId() != self.nodeId()) {
                    problems.addAll(Health.published(status, node.nodeId(), node.name()));
                }
            }
        }
        Set<Integer> explained = problems.stream()
                .filter(TreeProblem::blocksWrites)
                .map(TreeProblem::nodeId)
                .collect(Collectors.toSet());
        absent.forEach((id, polls) -> {
            if (polls == ABSENT_POLLS && !explained.contains(id)) {
                problems.add(new TreeProblem(
                        id,
                        names.getOrDefault(id, Integer.toUnsignedString(id)),
                        TreeProblem.REPLICA_ABSENT,
                        "the node votes, but its cluster file system is not running; see the log on that node",
                        true));
            }
        });
        problems.sort(Comparator.comparing(TreeProblem::nodeId, Integer::compareUnsigned));
        return List.copyOf(problems);
    }
}
