package org.quorate.ha.control;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects members whose HA logic is stalled, for example because their disk is frozen and none of their writes is acknowledged. Such a
 * node stays in the ring, but sends no {@linkplain Ports.Host#sendHeartbeat heartbeat}.
 *
 * <p>A stalled node counts as offline. A wrong verdict cannot start a service twice, because the node keeps its claims until it is
 * fenced. Thread safe.
 */
final class Heartbeats {
    /** Longer than the timeout of one write. */
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final String self;
    private final HaStore store;
    private final Ports.Host host;

    // Guarded by this.
    private final Map<String, Sample> samples = new HashMap<>();
    private final StartingNodes starting;
    private long ring;

    /**
     * The last heartbeat of a node.
     *
     * @param sinceNanos since when this node has been waiting for the next one
     */
    private record Sample(long value, long sinceNanos, boolean stalled) {}

    Heartbeats(String self, Ports ports) {
        this.self = self;
        this.store = ports.store();
        this.host = ports.host();
        this.starting = new StartingNodes(ports);
    }

    /** Sends a heartbeat after a successful poll, for as long as the published status makes other nodes expect one. */
    synchronized void send() {
        if (areExpectedFrom(self)) {
            host.sendHeartbeat();
            samples.put(self, new Sample(0, host.nanos(), false));
        }
    }

    /** Sends a heartbeat within a poll, whose writes can together take longer than the timeout. This node's own verdict follows the others'. */
    void progress() {
        host.sendHeartbeat();
        synchronized (this) {
            samples.computeIfPresent(self, (_, _) -> new Sample(0, host.nanos(), false));
        }
    }

    private boolean areExpectedFrom(String node) {
        return store.node(node)
                .filter(status -> status.active() && status.heartbeats())
                .isPresent();
    }

    /** Reads the heartbeats, and returns the partition with the other stalled or starting nodes marked as offline. */
    synchronized Partition filter(Partition partition) {
        if (partition.ring() != ring) {
            ring = partition.ring();
            restartTimers();
        }
        var nodes = partition.nodes().stream()
                .map(node -> observe(node, partition) && !node.name().equals(self) ? node.offline() : node)
                .toList();
        return new Partition(partition.ring(), partition.quorate(), nodes, partition.deviceVotes(), partition.traits());
    }

    private boolean observe(Partition.Node node, Partition partition) {
        if (!node.name().equals(self) && starting.observe(node, partition.ring())) {
            samples.remove(node.name());
            return true;
        }
        if (!partition.quorate() || !node.online() || !areExpectedFrom(node.name())) {
            samples.remove(node.name());
            return false;
        }
        long value = node.name().equals(self) ? 0 : host.heartbeat(node.id());
        var last = samples.get(node.name());
        var next = last == null || last.value() != value
                ? new Sample(value, host.nanos(), false)
                : new Sample(value, last.sinceNanos(), last.stalled() || hasWaited(last, TIMEOUT));
        samples.put(node.name(), next);
        if (last != null && last.stalled() != next.stalled()) {
            host.log(
                    next.stalled() ? Level.WARNING : Level.INFO,
                    "HA on " + node.name() + (next.stalled() ? " is stalled; " + remedy(node) : " responds again"));
        }
        return next.stalled();
    }

    /** Returns what the operator should do about a stalled node. */
    String remedy(Partition.Node node) {
        return host.lacksHa(node.id())
                ? "run 'quorate feature enable ha' there"
                : "check its disk and its network with 'quorate doctor'";
    }

    private boolean hasWaited(Sample sample, Duration time) {
        return host.nanos() - sample.sinceNanos() >= time.toNanos();
    }

    /** Restarts the wait for all other nodes, because a fault of the ring or of this node may have delayed them. Verdicts remain. */
    synchronized void restartTimers() {
        long now = host.nanos();
        samples.replaceAll(
                (node, sample) -> node.equals(self) ? sample : new Sample(sample.value(), now, sample.stalled()));
    }

    /** Returns the verdict of the last {@link #filter}. */
    synchronized boolean isStalled(String node) {
        var sample = samples.get(node);
        return sample != null && sample.stalled();
    }

    /** Returns whether the last {@link #filter} found that another member is still starting. */
    synchronized boolean isStarting(String node) {
        return starting.contains(node);
    }

    /** Returns true once each time that a stalled node has been silent for the given time. */
    synchronized boolean expire(String node, Duration time) {
        var sample = samples.get(node);
        if (sample == null || !sample.stalled() || !hasWaited(sample, time)) {
            return false;
        }
        samples.put(node, new Sample(sample.value(), host.nanos(), true));
        return true;
    }
}
