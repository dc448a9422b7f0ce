package org.quorate.quorum.disk.lease;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The configuration of the lease protocol on one node.
 *
 * @param voters all configured nodes, by node id
 * @param timeoutMillis the lease, and the silence after which a node counts as failed
 * @param syncTimeoutMillis how long a partition waits for the others to report their membership
 * @param startAlone whether the node trusts a disk that it has not seen other nodes use
 */
public record DiskRules(
        int self, Map<Integer, Voter> voters, int timeoutMillis, int syncTimeoutMillis, boolean startAlone) {
    /** The number of slots, which are numbered from 1. */
    public static final int SLOTS = 32;

    private static final int ROUNDS_PER_TIMEOUT = 10;

    /** Setup and a split each take several rounds, which a long lease must not prolong. */
    private static final int MAX_INTERVAL_MILLIS = 1000;

    /** A configured node. */
    public record Voter(int slot, int votes) {}

    /** Copies the voters. */
    public DiskRules {
        voters = Map.copyOf(voters);
    }

    /** Returns the pause between two rounds. */
    public int intervalMillis() {
        return Math.min(timeoutMillis / ROUNDS_PER_TIMEOUT, MAX_INTERVAL_MILLIS);
    }

    int ownSlot() {
        return Objects.requireNonNull(voters.get(self), "this node has no slot").slot();
    }

    int votesOf(Collection<Integer> nodes) {
        return nodes.stream()
                .map(voters::get)
                .filter(Objects::nonNull)
                .mapToInt(Voter::votes)
                .sum();
    }

    /** Returns the votes of all nodes, without that of the disk. */
    public int allVotes() {
        return votesOf(voters.keySet());
    }

    /** Returns the slots of these nodes, with slot 1 as the lowest bit. */
    int maskOf(Collection<Integer> nodes) {
        return nodes.stream()
                .map(voters::get)
                .filter(Objects::nonNull)
                .mapToInt(voter -> bit(voter.slot()))
                .reduce(0, (a, b) -> a | b);
    }

    Set<Integer> nodesOf(int mask) {
        var nodes = new TreeSet<Integer>(Integer::compareUnsigned);
        voters.forEach((node, voter) -> {
            if ((mask & bit(voter.slot())) != 0) {
                nodes.add(node);
            }
        });
        return nodes;
    }

    static int bit(int slot) {
        return 1 << (slot - 1);
    }
}
