package org.quorate.simulator.invariant;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.Client;
import org.quorate.simulator.node.Request;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/**
 * I4. A write is acknowledged only when a majority, or every member, has it on disk. A write of a majority then survives all crashes and
 * power failures. Only the destruction of databases can lose it: of all that stored it, or of a majority at the same time.
 */
final class AcknowledgedSurvives {
    private final Judge judge;
    private final World world;
    private final List<Write> writes = new ArrayList<>();

    /** The nodes that have an empty or outdated database, and have not caught up. */
    private final Set<SimulatedNode> outdated = new HashSet<>();

    private boolean majorityWasOutdated;

    /** The nodes that were restored as a whole, and have not been in a majority since. They vote, although they may lack writes. */
    private final Set<SimulatedNode> restored = new HashSet<>();

    private static final class Write {
        /** The nodes that have stored it, and those of them whose database has not been replaced since. */
        final Set<SimulatedNode> stored = new HashSet<>();

        final Set<SimulatedNode> intact = new HashSet<>();
        boolean acknowledged;
    }

    AcknowledgedSurvives(Judge judge, World world) {
        this.judge = judge;
        this.world = world;
    }

    private Write write(int number) {
        while (writes.size() <= number) {
            writes.add(new Write());
        }
        return writes.get(number);
    }

    private boolean isMajority(Collection<SimulatedNode> nodes) {
        return 2 * votes(nodes) > votes(world.nodes());
    }

    private int votes(Collection<SimulatedNode> nodes) {
        return nodes.stream()
                .mapToInt(node -> world.setting().votes(node.id()).localVotes())
                .sum();
    }

    void forced(SimulatedNode node, Collection<Entry> put) {
        for (var entry : put) {
            int number = Client.number(entry.name());
            if (number >= 0) {
                write(number).stored.add(node);
                write(number).intact.add(node);
            }
        }
    }

    void acknowledged(SimulatedNode node, Request request) {
        var replica = node.tree().replica();
        if (request.number() < 0 || replica == null) {
            return;
        }
        var write = write(request.number());
        var holders = write.stored.stream().map(SimulatedNode::id).sorted().toList();
        boolean byAll = replica.members().stream().allMatch(member -> holders.contains(member.nodeId()));
        if (!write.stored.contains(node) || !(byAll || isMajority(write.stored))) {
            throw judge.violated(
                    Invariant.I4,
                    node + " acknowledged write " + request.number() + ", which only nodes " + holders
                            + " have on disk");
        }
        write.acknowledged = request.hasConfirmedMajority();
        if (write.acknowledged) {
            restored.removeAll(write.stored);
        }
        judge.checked(Invariant.I4);
    }

    /** Returns whether a majority has acknowledged a write, and it must still exist. */
    boolean isPromised(int number) {
        return write(number).acknowledged
                && !majorityWasOutdated
                && !write(number).intact.isEmpty();
    }

    /** Returns whether a majority has had empty or outdated databases at the same time. */
    boolean majorityWasOutdated() {
        return majorityWasOutdated;
    }

    void diskChanged(SimulatedNode node) {
        var present = node.disk().rows().stream()
                .map(row -> Client.number(row.name()))
                .collect(Collectors.toSet());
        for (int number = 0; number < writes.size(); number++) {
            if (!present.contains(number)) {
                writes.get(number).intact.remove(node);
            }
        }
    }

    /** Notes that a node starts with what is on its disk. */
    void loaded(SimulatedNode node) {
        if (node.disk().isOld()) {
            outdated.add(node);
            majorityWasOutdated |= isMajority(outdated);
        }
    }

    void restored(SimulatedNode node) {
        restored.add(node);
    }

    /** A majority can lack a write if its nodes that were not restored have less than half of the votes. */
    void raised(SimulatedNode node) {
        var replica = node.tree().replica();
        if (replica == null || restored.isEmpty() || !node.tree().hasConfirmedMajority()) {
            return;
        }
        var members = world.nodes().stream()
                .filter(each -> replica.members().stream().anyMatch(member -> member.nodeId() == each.id()))
                .toList();
        var others = members.stream().filter(each -> !restored.contains(each)).toList();
        majorityWasOutdated |= 2 * votes(others) < votes(world.nodes())
                && (members.size() < world.nodes().size() || others.isEmpty());
    }

    /** Notes that a node has caught up. */
    void votes(SimulatedNode node) {
        outdated.remove(node);
    }

    /** A majority at rest must have confirmed its ring. Otherwise its writes could lose to a copy with more changes. */
    private void checkConfirmed(List<SimulatedNode> core) {
        var synced = core.stream().filter(node -> node.tree().isSynced()).toList();
        boolean mayConfirm = core.size() == world.nodes().size()
                || core.stream().anyMatch(one -> one.tree().isEstablished());
        for (var node : core) {
            var replica = node.tree().replica();
            if (replica != null
                    && mayConfirm
                    && isMajority(synced)
                    && Tree.ring(replica.tree().version()) < node.ring().sequence()) {
                throw judge.violated(
                        Invariant.I4,
                        node + " has version " + replica.tree().version() + " in ring "
                                + node.ring().sequence() + ", which its majority has not confirmed");
            }
        }
    }

    void atRest(List<SimulatedNode> core) {
        checkConfirmed(core);
        for (int number = 0; number < writes.size(); number++) {
            if (writes.get(number).acknowledged) {
                checkPresent(number, core);
            }
        }
    }

    private void checkPresent(int number, List<SimulatedNode> core) {
        for (var node : core) {
            var replica = node.tree().replica();
            if (replica != null && replica.tree().find(Client.path(number)) == null) {
                if (isPromised(number)) {
                    throw judge.violated(
                            Invariant.I4, node + " is missing write " + number + ", which was acknowledged");
                }
                judge.gap(Invariant.I4, "write " + number + " was lost with the databases that had stored it");
                return;
            }
        }
        judge.checked(Invariant.I4);
    }
}
