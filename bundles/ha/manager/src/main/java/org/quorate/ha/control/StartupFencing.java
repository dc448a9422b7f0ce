package org.quorate.ha.control;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.ha.control.Partition.Trait;
import org.quorate.ha.control.Ports.Proof;
import org.quorate.ha.manager.Place;

/**
 * Determines which absent nodes may be running services that this node's claims do not show. Without a strict majority the absent nodes
 * may be quorate too, or may have been, so nothing starts until each of them is accounted for. This adds to the {@link StartRule} what
 * only HA can use: watchdogs, orderly exits, and the precedence of one half over the other.
 *
 * <p>A node is <em>down</em> if it was fenced, or left in order, since it last took part together with this one. It then starts nothing
 * without a majority until it has met or fenced this node. A node is <em>seen</em> if both took part in one ring since this process
 * started. Two partitions never both account for each other; see {@code docs/design/claims.md}.
 *
 * <p>A new process takes none of this from its predecessor, even in the same boot: while no process ran here, a node that was down may
 * have returned and taken over. Used by the polling thread only.
 */
final class StartupFencing {
    private final Place self;
    private final Ports ports;
    private final Fences fences;
    private final StartRule rule;
    private final Set<String> seen = new TreeSet<>();
    private final Set<String> down = new TreeSet<>();

    /** By node: the proof that existed at the start of this process, or when the node was last a member. */
    private final Map<String, Optional<Proof>> outdated = new HashMap<>();

    /** By node: the version of its status when it last took part together with this node. */
    private final Map<String, Long> lastStatus = new HashMap<>();

    /** By node: the version of a status whose sets are too old to be adopted. */
    private final Map<String, Long> expired = new HashMap<>();

    private boolean forced;

    StartupFencing(Place self, Ports ports, Fences fences, StartRule rule) {
        this.rule = rule;
        this.self = self;
        this.ports = ports;
        this.fences = fences;
        ports.host().partition().nodes().forEach(node -> isNewlyFenced(node.name()));
    }

    /** Forgets everything, because others may have taken over after this node's lease expired. */
    void reset() {
        seen.clear();
        down.clear();
        lastStatus.clear();
    }

    /** Marks the members' sets as too old after a lease without quorum. The quorum can return in the same ring, where they look current. */
    void expire(Partition partition) {
        for (var node : partition.names()) {
            expired.put(node, ports.store().statusVersion(node));
            isNewlyFenced(node); // a proof that was recorded just before the quorum was lost is too old as well
        }
    }

    /** Takes in a new ring. With lowered expected votes, nodes that were down may have returned and be quorate elsewhere. */
    void enter(Partition partition) {
        forced = false;
        recount(partition);
    }

    /** Takes in the current votes. A partition with lowered expected votes becomes forced in the same ring if it loses the device's vote. */
    void recount(Partition partition) {
        if (partition.isForced() && !forced) {
            reset();
        }
        forced = partition.isForced();
    }

    /** Replaces {@link #update} while there are no services, when nodes write no status. */
    void idle(Partition partition) {
        seen.clear();
        lastStatus.clear();
        noteProofs(partition);
        partition.nodes().stream().filter(Partition.Node::member).forEach(node -> down.remove(node.name()));
    }

    /** Takes in new proofs of fencing. Also needed without quorum, so that they do not appear as new after quorum is forced. */
    void noteProofs(Partition partition) {
        for (var node : partition.nodes()) {
            if (isNewlyFenced(node.name()) && !node.member()) {
                down.add(node.name());
            }
        }
    }

    /** Takes in the current members, their status files and new proofs of fencing. */
    void update(Partition partition) {
        for (var node : partition.nodes()) {
            var name = node.name();
            if (name.equals(self.node())) {
                continue;
            }
            var status = ports.store().node(name);
            if (isNewlyFenced(name) && !node.member()
                    || status.filter(last -> hasLeft(name, last)).isPresent()) {
                lastStatus.remove(name);
                down.add(name);
            }
            if (node.member()) {
                status.filter(last -> last.isCurrent(partition.ring())).ifPresent(last -> meet(name, last, partition));
            }
        }
        seen.retainAll(partition.names());
        down.retainAll(partition.names());
    }

    /** Only this node's own proofs are known to be recent. Those of other members arrive through {@link #meet}. */
    private boolean isNewlyFenced(String node) {
        if (!ports.devices().hasProofs()) {
            return false; // otherwise an old proof would later appear as new
        }
        var proof = ports.devices().proof(node);
        var before = outdated.put(node, proof);
        return before != null
                && !proof.equals(before)
                && proof.filter(last -> last.by().equals(self.node()))
                        .filter(last -> !forced || !fences.isByWatchdog(node, last))
                        .isPresent();
    }

    private boolean hasLeft(String node, NodeDocument status) {
        var version = lastStatus.get(node);
        return !status.active() && version != null && ports.store().statusVersion(node) > version;
    }

    private void meet(String node, NodeDocument status, Partition partition) {
        lastStatus.put(node, ports.store().statusVersion(node));
        down.remove(node);
        if (status.startup().down().contains(self.node())) {
            seen.remove(node); // it has not noticed yet that this node is back
        } else {
            seen.add(node);
        }
        if (expired.getOrDefault(node, -1L) == ports.store().statusVersion(node)) {
            return;
        }
        for (var absent : partition.nodes()) {
            if (!absent.member()) {
                share(node, absent.name(), status.startup().down().contains(absent.name()));
            }
        }
    }

    /**
     * Takes in whether a member considers an absent node down. A forced partition follows only the author of the proof, also when it
     * retracts. Otherwise the members would restore from each other's status what they have just discarded.
     */
    private void share(String member, String absent, boolean isDown) {
        if (forced
                && ports.devices()
                        .proof(absent)
                        .filter(last -> last.by().equals(member))
                        .isEmpty()) {
            return;
        }
        if (isDown) {
            down.add(absent);
        } else if (forced) {
            down.remove(absent);
        }
    }

    /**
     * Returns the absent nodes that prevent starts.
     *
     * @param exclusiveFor time for which this partition has been the only one that can be quorate
     */
    List<String> unaccounted(Partition partition, Duration exclusiveFor) {
        var unseen = unseen(partition);
        return partition.nodes().stream()
                .filter(node -> !node.member())
                .filter(node -> unseen.contains(node.name()) || !isAccounted(node, partition, exclusiveFor))
                .map(Partition.Node::name)
                .toList();
    }

    /** Returns the absent nodes that only their fence devices can account for. The other half of a split is bound by its lease. */
    List<String> unseen(Partition partition) {
        return partition.nodes().stream()
                .filter(node -> !node.member() && rule.needsDevice(rule.about(node)))
                .filter(node -> !(partition.isHalf() && partition.isExclusive() && lease(node.name()) > 0))
                .map(Partition.Node::name)
                .toList();
    }

    private boolean isAccounted(Partition.Node node, Partition partition, Duration exclusiveFor) {
        if (down.contains(node.name()) || (partition.isHalf() && hasLeaseExpired(node, exclusiveFor))) {
            return true;
        }
        var known = rule.about(node);
        if (partition.hasMajority() && !partition.has(Trait.SHRINKING) && !partition.has(Trait.UNCOUNTED)) {
            return !known.mayBeAhead(); // it can be only if the device has enough votes for a minority
        }
        if (known.unseen()) {
            // The last survivor. A node with a watchdog is awaited anyway, in case the operator has let it take over.
            return !known.mayBeAhead() && !partition.hasMajority() && lease(node.name()) == 0;
        }
        // A half that has been without the device's vote may have missed changes, and is no survivor any more.
        boolean leads = partition.hasMajority()
                || (partition.isHalf()
                        && partition.hasLowestNode()
                        && !partition.isForced()
                        && (partition.deviceVotes() == 0 || !known.mayBeAhead()));
        return leads && isSeenByAll(node.name(), partition);
    }

    /**
     * Returns whether every member has met an absent node. That node then fences all of them before it starts anything; a member that it
     * has not met, it may consider down.
     */
    private boolean isSeenByAll(String absent, Partition partition) {
        return seen.contains(absent)
                && partition.nodes().stream()
                        .filter(node -> node.online() && !node.name().equals(self.node()))
                        .flatMap(node -> ports.store().node(node.name()).stream())
                        .filter(status -> status.active() && status.startup().ring() == partition.ring())
                        .allMatch(status -> status.startup().seen().contains(absent));
    }

    /** Whatever a node with a watchdog started without a majority has ended by then. */
    private boolean hasLeaseExpired(Partition.Node node, Duration exclusiveFor) {
        long lease = lease(node.name());
        return lease > 0
                && exclusiveFor.toSeconds() >= lease
                && ports.host().lostFor(node.id()).toSeconds() >= lease;
    }

    /** Returns the seconds after which a node's watchdog has ended its services; 0 if it has none. */
    long lease(String node) {
        return ports.store().node(node).map(status -> status.startup().lease()).orElse(0L);
    }

    Set<String> seen() {
        return seen;
    }

    Set<String> down() {
        return down;
    }
}
