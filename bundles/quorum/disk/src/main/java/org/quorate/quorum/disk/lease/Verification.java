package org.quorate.quorum.disk.lease;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Collects the evidence that this node uses the same disk as the others, and not a copy of it. */
final class Verification {
    private final Map<Integer, Stamp> announced = new HashMap<>();
    private final Set<Integer> sharing = new HashSet<>();
    private final Set<Integer> differing = new TreeSet<>(Integer::compareUnsigned);
    private boolean lostWrite;

    void announced(int node, Stamp stamp) {
        announced.put(node, stamp);
    }

    /** Evaluates the heartbeats of a read that started after the announcements were received. */
    void read(DiskRules rules, List<Sighting> heartbeats) {
        rules.voters().forEach((node, voter) -> {
            var sighting = heartbeats.get(voter.slot() - 1);
            var record = sighting.record().filter(found -> found.node() == node);
            var expected = announced.remove(node);
            if (node == rules.self()) {
                return;
            }
            if (expected == null) {
                if (record.isPresent() && sighting.hasAdvanced()) {
                    sharing.add(node);
                }
            } else if (record.isPresent() && record.get().stamp().isAtLeast(expected)) {
                sharing.add(node);
                differing.remove(node);
            } else {
                sharing.remove(node);
                differing.add(node);
            }
        });
        differing.retainAll(rules.voters().keySet());
    }

    /** Discards the evidence, because the disk no longer has an acknowledged write of this node. */
    void ownWriteIsMissing() {
        sharing.clear();
        lostWrite = true;
    }

    /** Returns the nodes whose announced write is not on this disk. */
    Set<Integer> differing() {
        return differing;
    }

    boolean isSharedWith(int node) {
        return sharing.contains(node) && !differing.contains(node);
    }

    /** Returns whether a majority was seen on this disk. Two copies of a disk cannot both have one. */
    boolean isSufficient(DiskRules rules) {
        int votes = rules.votesOf(sharing) + rules.votesOf(Set.of(rules.self()));
        return 2L * votes > rules.allVotes() || (rules.startAlone() && !lostWrite);
    }
}
