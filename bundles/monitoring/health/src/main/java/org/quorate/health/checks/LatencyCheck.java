package org.quorate.health.checks;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.NodeIdentity;
import org.quorate.ring.ClusterLinks;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.spi.health.HealthCheck;

/**
 * Reports this node's links whose round trip stays above the limit of a cluster network. Unused links count too, because the ring may have
 * left a link for that reason.
 */
@Component(property = HealthCheck.NAME + "=latency")
public final class LatencyCheck implements HealthCheck {
    private static final Duration MAX_ROUND_TRIP = Duration.ofMillis(5);

    /** A burst of load ends sooner. Nodes repeat their reports every 30 s, so this covers at least two. */
    private static final Duration PERSISTENCE = Duration.ofMinutes(1);

    private final ClusterLinks links;
    private final NodeIdentity self;

    /** Guarded by this. */
    private Map<Connection, Long> slowSinceNanos = Map.of();

    private record Connection(int link, int nodeId) {}

    /** Creates the check. */
    @Activate
    public LatencyCheck(@Reference ClusterLinks links, @Reference NodeIdentity self) {
        this.links = links;
        this.self = self;
    }

    @Override
    public List<Finding> check() {
        return check(System.nanoTime());
    }

    synchronized List<Finding> check(long nowNanos) {
        var rows = links.matrix().rows();
        var cells = rows.stream()
                .filter(row -> row.nodeId() == self.nodeId())
                .flatMap(row -> row.cells().stream())
                .filter(LatencyCheck::isSlow)
                .toList();
        var since = new HashMap<Connection, Long>();
        var peersByLink = new TreeMap<Integer, SortedSet<String>>();
        for (var cell : cells) {
            var connection = new Connection(cell.link(), cell.nodeId());
            long began = slowSinceNanos.getOrDefault(connection, nowNanos);
            since.put(connection, began);
            if (nowNanos - began >= PERSISTENCE.toNanos()) {
                rows.stream()
                        .filter(row -> row.nodeId() == cell.nodeId())
                        .forEach(peer -> peersByLink
                                .computeIfAbsent(cell.link(), _ -> new TreeSet<>())
                                .add(peer.name()));
            }
        }
        slowSinceNanos = since;
        return peersByLink.entrySet().stream()
                .map(link -> Finding.ofNode(
                        Severity.WARNING,
                        "the round trip on link " + link.getKey() + " to " + String.join(", ", link.getValue())
                                + " exceeds " + MAX_ROUND_TRIP.toMillis() + " ms",
                        "move other traffic off that network, and check the load of the nodes; 'quorate ring matrix' shows the"
                                + " times, and 'pvecm netcheck' tells a slow network from a busy machine"))
                .toList();
    }

    private static boolean isSlow(Cell cell) {
        return cell.connected() && cell.measured() && cell.roundTripNanos() > MAX_ROUND_TRIP.toNanos();
    }
}
