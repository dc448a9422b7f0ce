package org.quorate.health.checks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.ring.ClusterLinks;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.ring.LinkMatrix.Row;
import org.quorate.spi.health.HealthCheck;

/** Reports links whose round trip stays above the limit of a cluster network. */
@Component(property = HealthCheck.NAME + "=latency")
public final class LatencyCheck implements HealthCheck {
    private static final Duration MAX_ROUND_TRIP = Duration.ofMillis(5);

    /** A burst of load ends sooner. Nodes repeat their reports every 30 s, so this covers at least two. */
    private static final Duration PERSISTENCE = Duration.ofMinutes(1);

    private final ClusterLinks links;

    /** Guarded by this. */
    private Map<Connection, Long> slowSinceNanos = Map.of();

    private record Connection(int link, List<String> nodes) {}

    /** Creates the check. */
    @Activate
    public LatencyCheck(@Reference ClusterLinks links) {
        this.links = links;
    }

    @Override
    public List<Finding> check() {
        return check(System.nanoTime());
    }

    synchronized List<Finding> check(long nowNanos) {
        var rows = links.matrix().rows();
        var since = new HashMap<Connection, Long>();
        var pairsByLink = new TreeMap<Integer, List<List<String>>>();
        for (var connection : connections(rows, LatencyCheck::isSlow)) {
            long began = slowSinceNanos.getOrDefault(connection, nowNanos);
            since.put(connection, began);
            if (nowNanos - began >= PERSISTENCE.toNanos()) {
                pairsByLink
                        .computeIfAbsent(connection.link(), _ -> new ArrayList<>())
                        .add(connection.nodes());
            }
        }
        slowSinceNanos = since;
        var used = connections(rows, Cell::used);
        var findings = new ArrayList<Finding>();
        pairsByLink.forEach((link, pairs) -> {
            boolean standby = pairs.stream().noneMatch(pair -> used.contains(new Connection(link, pair)));
            findings.add(Finding.ofCluster(
                    standby ? Severity.INFO : Severity.WARNING,
                    "the round trip on " + (standby ? "the standby " : "") + "link " + link + " exceeds "
                            + MAX_ROUND_TRIP.toMillis() + " ms between " + LinkCheck.describe(pairs, rows),
                    "move other traffic off that network, and check the load of the nodes; ring:matrix shows the"
                            + " times, and 'pvecm netcheck' tells a slow network from a busy machine"));
        });
        return findings;
    }

    private static boolean isSlow(Cell cell) {
        return cell.connected() && cell.measured() && cell.roundTripNanos() > MAX_ROUND_TRIP.toNanos();
    }

    /** Lists the connections for which either direction matches. */
    private static List<Connection> connections(List<Row> rows, Predicate<Cell> matches) {
        var connections = new ArrayList<Connection>();
        for (int i = 0; i < rows.size(); i++) {
            var a = rows.get(i);
            for (var b : rows.subList(i + 1, rows.size())) {
                Stream.concat(cells(a, b), cells(b, a))
                        .filter(matches)
                        .map(Cell::link)
                        .distinct()
                        .forEach(link -> connections.add(new Connection(link, List.of(a.name(), b.name()))));
            }
        }
        return connections;
    }

    private static Stream<Cell> cells(Row from, Row to) {
        return from.cells().stream().filter(cell -> cell.nodeId() == to.nodeId());
    }
}
