package org.quorate.ha.control;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.control.Ports.Proof;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Report;
import org.quorate.tree.TreeException;

/** Fences nodes by their devices or waits for their watchdogs. The results are proofs in the cluster file system. */
final class Fences {
    private static final long RETRY_NANOS = Duration.ofSeconds(30).toNanos();
    private static final long QUERY_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    private final Ports.Devices devices;
    private final HaStore store;
    private final Ports.Host host;
    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

    private final Map<String, Attempt> queries = new ConcurrentHashMap<>();

    /** By node: the version of the last proof that this process recorded after waiting for the node's watchdog. */
    private final Map<String, Long> byWatchdog = new ConcurrentHashMap<>();

    /**
     * An attempt.
     *
     * @param problem why it failed; empty if it succeeded or is under way
     * @param nextNanos earliest time of the next attempt
     */
    private record Attempt(boolean ended, String problem, long nextNanos) {}

    Fences(Ports ports) {
        this.devices = ports.devices();
        this.store = ports.store();
        this.host = ports.host();
    }

    /** Begins to fence a node, unless an attempt is under way or has just ended. */
    void fence(String node, Partition partition) {
        var last = attempts.get(node);
        if (!isDue(last)) {
            return;
        }
        attempts.put(node, new Attempt(false, last == null ? "" : last.problem(), 0));
        boolean fencedBefore =
                host.absentNodes().stream().anyMatch(absent -> absent.name().equals(node) && absent.fenced());
        devices.begin(node, partition.mayRebootOthers(fencedBefore), problem -> {
            attempts.put(node, new Attempt(true, problem, host.nanos() + RETRY_NANOS));
            host.wake();
        });
    }

    /** Begins to ask the devices whether a node is already off, unless a query is under way or has just ended. */
    void confirmPowerLoss(String node) {
        if (isDue(queries.get(node)) && isDue(attempts.get(node))) {
            queries.put(node, new Attempt(false, "", 0));
            devices.confirmPowerLoss(node, () -> {
                queries.put(node, new Attempt(true, "", host.nanos() + QUERY_INTERVAL_NANOS));
                host.wake();
            });
        }
    }

    private boolean isDue(@Nullable Attempt last) {
        return last == null || (last.ended() && host.nanos() - last.nextNanos() >= 0);
    }

    /** Returns the seconds after which a node's watchdog has ended its services when it is cut off; 0 if that is not guaranteed. */
    long end(String node) {
        return store.node(node).map(NodeDocument::end).orElse(0L);
    }

    /**
     * Records a proof if the node's watchdog has had its time, or if the node has stopped its services for a shutdown.
     *
     * @param exclusiveFor time for which no other partition can have been quorate; only then does the node notice that it is cut off
     * @param accounted whether startup fencing has accounted for the node, so that its last status is not outdated
     * @return whether the node's services have ended
     */
    boolean confirmEnd(Partition.Node node, Duration exclusiveFor, boolean accounted)
            throws TreeException, InterruptedException {
        BooleanSupplier ended = () -> hasEnded(node, exclusiveFor) || (accounted && hasHalted(node));
        if (!ended.getAsBoolean()) {
            return false;
        }
        long version = store.catchUp();
        if (ended.getAsBoolean()) { // the node's status may have changed
            byWatchdog.put(node.name(), version);
            devices.selfFenced(node.name(), version);
        }
        return true;
    }

    /** Returns whether this process recorded the proof after waiting for the watchdog. The node may then still be powered on. */
    boolean isByWatchdog(String node, Proof proof) {
        return byWatchdog.getOrDefault(node, -1L) == proof.version();
    }

    private boolean hasEnded(Partition.Node node, Duration exclusiveFor) {
        long end = end(node.name());
        return end > 0
                && exclusiveFor.toSeconds() >= end
                && host.lostFor(node.id()).toSeconds() >= end;
    }

    /** The devices are tried first, because they also restart a machine that hangs in its reboot. */
    private boolean hasHalted(Partition.Node node) {
        return !node.member()
                && !failure(node.name()).isEmpty()
                && store.node(node.name()).filter(NodeDocument::halted).isPresent();
    }

    /** Returns whether a node has a fence device or a running watchdog. */
    boolean isPossible(String node) {
        return end(node) > 0 || hasDevice(node);
    }

    boolean hasDevice(String node) {
        return devices.nodes().contains(node);
    }

    /** An error in the configuration must not turn a node that has to be fenced into one without a device. */
    boolean mayHaveDevice(String node) {
        return hasDevice(node) || !devices.areNodesKnown();
    }

    /** Returns why this node is not unfenced yet; empty if it is, or needs no unfencing. */
    String unfencing() {
        return devices.unfencing();
    }

    /** Forgets the last attempt, because the node has rejoined. */
    void forget(String node) {
        attempts.computeIfPresent(node, (_, last) -> last.ended() ? null : last);
    }

    /** Returns why the last attempt failed; empty if it did not. */
    String failure(String node) {
        var last = attempts.get(node);
        return last == null ? "" : last.problem();
    }

    /** Returns why a node is not fenced yet; empty if no obstacle is known. */
    String problem(String node, Partition partition) {
        long end = end(node);
        return end > 0 && partition.isExclusive()
                ? "its services stop within " + end + " s, or its watchdog resets it"
                : failure(node);
    }

    /** Returns the version up to which a node's claims are void; 0 if it was never fenced. */
    long overUpTo(String node) {
        return devices.proof(node).map(Proof::version).orElse(0L);
    }

    /**
     * Returns whether a proof ends the claim of an absent node. A node that wrote its status after the proof, in the same boot, disproves
     * it: the wrong machine was fenced or acknowledged.
     */
    boolean isVoid(Claim claim) {
        long fenced = overUpTo(claim.node());
        return claim.version() <= fenced
                && (store.statusVersion(claim.node()) <= fenced
                        || store.node(claim.node())
                                .filter(status -> status.boot().equals(claim.boot()))
                                .isEmpty());
    }

    /** Returns the services that a node last reported as running or not stopped, unless it was fenced since. */
    Map<String, Report> unfencedReports(String node) {
        var reports = new TreeMap<>(store.node(node).map(NodeDocument::reports).orElse(Map.of()));
        reports.values().removeIf(report -> !report.isAlive());
        return reports.isEmpty() || overUpTo(node) >= store.statusVersion(node) ? Map.of() : reports;
    }
}
