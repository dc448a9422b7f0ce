package org.quorate.ha.control;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.tree.AbsentNode;

/**
 * The rule for every automatic start, of HA services and of {@code onboot} guests: this node must know that its copy of the files is
 * current, and that no absent node has taken over. See {@code docs/design/current-copy.md}. Thread safe, except for {@link #fence}.
 */
final class StartRule {
    /** A caller that still waits asks again within this time. */
    private static final long DEMAND_NANOS = Duration.ofSeconds(10).toNanos();

    /** Each member begins this much later than the one before it, so that a node is normally fenced once. */
    private static final long STAGGER_NANOS = Duration.ofSeconds(5).toNanos();

    private final String self;
    private final Ports.Host host;
    private final Fences fences;
    private final long delayNanos;

    /** By node: since when a start has been waiting for it. */
    private final Map<String, Long> since = new HashMap<>();

    private volatile long demandedUntilNanos;

    StartRule(String self, Ports ports, Fences fences, Settings settings) {
        this.self = self;
        this.host = ports.host();
        this.fences = fences;
        this.delayNanos = settings.delays().start().toNanos();
        this.demandedUntilNanos = host.nanos();
    }

    /** Returns what the file system knows about a node. A node that it does not list has a replica in this partition. */
    AbsentNode about(Partition.Node node) {
        return host.absentNodes().stream()
                .filter(absent -> absent.nodeId() == node.id())
                .findFirst()
                .orElse(new AbsentNode(node.id(), node.name(), false, false, false));
    }

    /**
     * Returns whether a node must be fenced by its device, even if this copy is current. While this partition was off, an operator may have
     * forced quorum on that node, which then renews its own lease. A last survivor or a majority that has seen the node fenced before
     * continues if the device fails, because a machine that is broken often has no working device either. After {@code pvecm
     * expected} an operator is present, and can acknowledge the node again.
     */
    boolean needsDevice(AbsentNode node) {
        boolean excused = node.fenced()
                && !node.mayBeAhead()
                && !fences.failure(node.name()).isEmpty()
                && !host.partition().isForced();
        return node.unseen() && fences.mayHaveDevice(node.name()) && !excused;
    }

    private List<String> awaited() {
        return host.absentNodes().stream()
                .filter(node -> node.mayBeAhead() || needsDevice(node))
                .map(AbsentNode::name)
                .toList();
    }

    /** Returns why a start outside HA must wait; empty if it need not. A watchdog is no proof here, because it ends only HA services. */
    String demandStart() {
        var nodes = awaited();
        if (nodes.isEmpty()) {
            return "";
        }
        demandedUntilNanos = host.nanos() + DEMAND_NANOS;
        return String.join(", ", nodes) + " may have newer files and run the same guests. Start or reconnect "
                + (nodes.size() == 1 ? "that node" : "those nodes")
                + (nodes.stream().allMatch(fences::hasDevice) ? ", or wait for fencing" : "")
                + ". If you have verified that a node is off, run "
                + nodes.stream().map(node -> "'quorate fence ack " + node + "'").collect(Collectors.joining(", "))
                + nodes.stream()
                        .filter(node -> !fences.failure(node).isEmpty())
                        .map(node -> "; fencing " + node + " failed: " + fences.failure(node))
                        .collect(Collectors.joining());
    }

    /**
     * Fences the nodes that a start waits for, once they have had time to boot. Called by the polling thread.
     *
     * @param forServices the nodes for which an HA service is waiting
     */
    void fence(Partition partition, Collection<String> forServices) {
        long now = host.nanos();
        var wanted = new TreeSet<>(now - demandedUntilNanos < 0 ? awaited() : List.<String>of());
        var victims = new ArrayList<Partition.Node>();
        for (var node : partition.nodes()) {
            if (partition.quorate()
                    && !node.member()
                    && fences.mayHaveDevice(node.name())
                    && (wanted.contains(node.name()) || forServices.contains(node.name()))) {
                victims.add(node);
            }
        }
        since.keySet().retainAll(victims.stream().map(Partition.Node::name).toList());
        long turn = STAGGER_NANOS
                * partition.nodes().stream()
                        .filter(Partition.Node::online)
                        .takeWhile(node -> !node.name().equals(self))
                        .count();
        for (var node : victims) {
            assert !node.name().equals(self) : "a node is a member of its own partition";
            long waited = now - since.computeIfAbsent(node.name(), _ -> now) - turn;
            if (waited >= delayNanos + (Master.yields(partition) ? Master.LEAD_NANOS : 0)) {
                fences.fence(node.name(), partition);
            } else if (waited >= 0 && !about(node).mayBeAhead()) {
                // A node that may have the newer copy is worth waiting for, even while it is still off.
                fences.confirmPowerLoss(node.name());
            }
        }
    }
}
