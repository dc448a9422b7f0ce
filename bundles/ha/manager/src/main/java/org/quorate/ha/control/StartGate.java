package org.quorate.ha.control;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whether this node may start services. Claims exclude each other only within one history of the cluster file system. The gate covers
 * the cases in which another history may exist, or has just been replaced.
 *
 * @param unaccounted absent nodes that must be fenced first
 * @param unseen those of them that only a fence device or the operator can account for
 * @param hold why this partition starts nothing; empty if it may
 * @param waiting why this node starts nothing for a moment; empty if it may
 * @param elsewhere by service: another node on which it may be running
 * @param watchdogProblem why this node's watchdog would not cover a service; empty if it would, or if none is needed
 */
record StartGate(
        List<String> unaccounted,
        List<String> unseen,
        String hold,
        String waiting,
        Map<String, String> elsewhere,
        String watchdogProblem) {
    static final StartGate OPEN = new StartGate(List.of(), List.of(), "", "", Map.of(), "");

    /** A member whose HA service is not running gets this long to start it and report. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(30);

    StartGate {
        assert unaccounted.containsAll(unseen) : "an unseen node with a fence device is never accounted for";
        assert hold.isEmpty() == unaccounted.isEmpty() : "every unaccounted node holds all starts";
    }

    /**
     * Evaluates the gate.
     *
     * @param inRing time since this node entered the ring
     * @param exclusiveFor time for which this partition has been the only one that can be quorate
     */
    static StartGate of(
            String self,
            Partition partition,
            HaStore store,
            StartupFencing startup,
            Fences fences,
            Duration inRing,
            Duration exclusiveFor) {
        var waiting = "";
        var elsewhere = new HashMap<String, String>();
        for (var node : partition.nodes()) {
            var status = store.node(node.name()).orElse(null);
            if (status == null || node.name().equals(self)) {
                continue;
            }
            boolean current = node.member() && status.isCurrent(partition.ring());
            boolean expected = status.active() && node.online()
                    || !startup.down().contains(node.name()) && inRing.compareTo(REPORT_TIMEOUT) < 0;
            if (node.member() && !current && expected) {
                waiting = "waiting for " + node.name() + " to report its services";
            }
            Set<String> services = current && node.online()
                    ? status.startup().mayRun()
                    : fences.unfencedReports(node.name()).keySet();
            services.forEach(service -> elsewhere.put(service, node.name()));
        }
        var unaccounted = startup.unaccounted(partition, exclusiveFor);
        return new StartGate(
                unaccounted,
                startup.unseen(partition),
                hold(unaccounted, partition, startup, fences),
                waiting,
                elsewhere,
                "");
    }

    private static String hold(List<String> nodes, Partition partition, StartupFencing startup, Fences fences) {
        if (nodes.isEmpty()) {
            return "";
        }
        var details = nodes.stream()
                .map(node -> {
                    long lease = partition.isHalf() && partition.isExclusive() ? startup.lease(node) : 0;
                    var failure = fences.failure(node);
                    return lease > 0
                            ? "; the watchdog of " + node + " takes up to " + lease + " s"
                            : failure.isEmpty() ? "" : "; fencing " + node + " failed: " + failure;
                })
                .collect(Collectors.joining());
        return "startup fencing: no service is started, because " + String.join(", ", nodes)
                + " may be running services in another partition. Restore the connection or wait for fencing."
                + " If you have verified that a node is off, run "
                + nodes.stream().map(node -> "'quorate fence ack " + node + "'").collect(Collectors.joining(", "))
                + details;
    }

    /** Returns a gate that also keeps this node from starting services for a reason, unless that is empty. */
    StartGate waitingFor(String reason) {
        return reason.isEmpty() ? this : new StartGate(unaccounted, unseen, hold, reason, elsewhere, watchdogProblem);
    }

    /** Returns a gate that also keeps this node from starting and receiving services, unless the problem is empty. */
    StartGate withWatchdogProblem(String problem) {
        return new StartGate(unaccounted, unseen, hold, waiting, elsewhere, problem).waitingFor(problem);
    }

    /** Returns why this node must not start a service now; empty if it may. */
    String obstacle(String service) {
        if (!hold.isEmpty()) {
            return "waiting for startup fencing of " + String.join(", ", unaccounted);
        }
        var node = elsewhere.get(service);
        return node == null ? waiting : "it may still be running on " + node;
    }
}
