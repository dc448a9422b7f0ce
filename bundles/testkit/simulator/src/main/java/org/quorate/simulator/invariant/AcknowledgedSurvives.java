package org.quorate.simulator.invariant;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.Client;
import org.quorate.simulator.node.Request;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/**
 * I4. A write is acknowledged when all members of the ring have received it, and it is on the disk of its node. From then on it
 * must survive, unless so many processes that had it only in memory die that the rest is no majority.
 */
final class AcknowledgedSurvives {
    private final Judge judge;
    private final World world;
    private final StoredRings rings;
    private final List<Write> writes = new ArrayList<>();

    /** The last tree that each minority has written, by its node and ring. */
    private final Map<List<Object>, Tree> minorities = new HashMap<>();

    /** Who has an empty or an older store, and has not caught up, as bits. */
    private long old;

    /** Whether that was a majority, once. */
    private boolean forgotten;

    private static final class Write {
        final Copies copies;
        boolean acknowledged;
        long version;

        Write(StoredRings rings) {
            copies = new Copies(rings);
        }
    }

    AcknowledgedSurvives(Judge judge, World world) {
        this.judge = judge;
        this.world = world;
        this.rings = new StoredRings(world);
    }

    private Write write(int number) {
        while (writes.size() <= number) {
            writes.add(new Write(rings));
        }
        return writes.get(number);
    }

    void forced(SimulatedNode node, Collection<Entry> put, Collection<Entry> removed) {
        for (var entry : removed) {
            int number = Client.number(entry.name());
            if (number >= 0) {
                write(number).copies.onDisk(node, false);
            }
        }
        boolean raised = rings.forced(node, put);
        for (var entry : put) {
            int number = Client.number(entry.name());
            if (number >= 0) {
                var copies = write(number).copies;
                copies.onDisk(node, true);
                copies.stored(node);
            }
        }
        if (raised) {
            writes.forEach(write -> write.copies.stored(node));
        }
    }

    void acknowledged(SimulatedNode node, Request request) {
        if (request.number() >= 0 && request.hasConfirmedMajority()) {
            var write = write(request.number());
            write.acknowledged = true;
            write.version = request.version();
            write.copies.acknowledged(node, world);
            judge.checked(Invariant.I4);
        }
    }

    void minorityWrote(SimulatedNode node, Tree tree) {
        minorities.put(List.of(node, node.ring()), tree);
    }

    /** Returns whether a minority that lacked the write counted past it before its majority raised the version again. */
    private boolean wasOvertaken(int number) {
        return minorities.values().stream()
                .anyMatch(tree -> tree.version() >= write(number).version && tree.find(Client.path(number)) == null);
    }

    /** Whether a write was acknowledged, and none of the known gaps may have taken it. */
    boolean isPromised(int number) {
        var write = write(number);
        return write.acknowledged && !forgotten && write.copies.isKept();
    }

    /** What was not on its disk yet is gone. */
    void died(SimulatedNode node) {
        writes.forEach(write -> write.copies.died(node));
    }

    /** What a node took over counts when the ring in which it did is confirmed. */
    void replaced(SimulatedNode node) {
        rings.forget(node);
    }

    /** What only a majority with this node had is not kept any more. */
    void diskChanged(SimulatedNode node) {
        rings.forget(node);
        var there = node.disk().rows().stream()
                .map(row -> Client.number(row.name()))
                .collect(Collectors.toSet());
        for (int number = 0; number < writes.size(); number++) {
            writes.get(number).copies.diskChanged(node, there.contains(number));
        }
    }

    /** A node starts with what is on its disk. */
    void loaded(SimulatedNode node) {
        if (node.disk().isOld()) {
            old |= 1L << node.index();
            forgotten |= rings.isMajority(old);
        }
    }

    /** It has the tree of others that know. */
    void votes(SimulatedNode node) {
        old &= ~(1L << node.index());
    }

    /** All members of a majority know that they are one: without that, what they write may give way to more changes. */
    private void confirmed(List<SimulatedNode> core) {
        long nodes = 0;
        for (var node : core) {
            nodes |= node.tree().isSynced() ? 1L << node.index() : 0;
        }
        for (var node : core) {
            var replica = node.tree().replica();
            if (replica != null
                    && (core.size() == world.nodes().size()
                            || core.stream().anyMatch(one -> one.tree().isEstablished()))
                    && rings.isMajority(nodes)
                    && Tree.ring(replica.tree().version()) < node.ring().sequence()) {
                throw judge.violated(
                        Invariant.I4,
                        node + " has version " + replica.tree().version() + " in ring "
                                + node.ring().sequence() + ", which its majority has not confirmed");
            }
        }
    }

    void atRest(List<SimulatedNode> core) {
        confirmed(core);
        for (int number = 0; number < writes.size(); number++) {
            var write = writes.get(number);
            if (!write.acknowledged) {
                continue;
            }
            for (var node : core) {
                var replica = node.tree().replica();
                if (replica == null || replica.tree().find(Client.path(number)) != null) {
                    continue;
                }
                if (forgotten) {
                    judge.gap(
                            Invariant.I4,
                            "write " + number
                                    + " was lost: a majority had outdated or empty databases at the same time");
                } else if (wasOvertaken(number)) {
                    judge.gap(
                            Invariant.I4,
                            "write " + number
                                    + " was lost: a ring member without the write was forced to be writable on its own");
                } else if (write.copies.isKept()) {
                    throw judge.violated(
                            Invariant.I4,
                            node + " is missing write " + number
                                    + ", which was acknowledged and still held by a majority of its ring");
                } else {
                    judge.gap(
                            Invariant.I4,
                            "write " + number
                                    + " was lost: too many nodes that received it crashed or lost their disks before storing it");
                }
                break;
            }
            judge.checked(Invariant.I4);
        }
    }
}
