package org.quorate.health.checks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.health.HealthCheck;
import org.quorate.status.ClusterStatus;

/**
 * Reports the nodes whose clocks are ahead of this node's. Each node publishes its time. A delay only makes a clock seem to be behind, so
 * a time from the future proves a difference. Of two nodes, the one that is behind therefore reports it.
 */
@Component(property = HealthCheck.NAME + "=clocks")
public final class ClockCheck implements HealthCheck {
    /** The status value with a node's time, as decimal milliseconds since 1970. */
    static final String KEY = "quorate-clock";

    private static final Duration PUBLISH_INTERVAL = Duration.ofSeconds(10);

    /** How long an observed difference counts. It shrinks while the published time ages. */
    private static final Duration MEMORY = PUBLISH_INTERVAL.multipliedBy(3);

    private static final Duration MAX_DIFFERENCE = Duration.ofSeconds(1);

    /** Nodes refuse tickets that are dated further ahead. */
    private static final Duration TICKET_TOLERANCE = Duration.ofMinutes(5);

    private static final String REMEDY =
            "either clock may be wrong: compare timedatectl on both sides, and synchronize all nodes with the same time servers";

    private final ClusterStatus status;
    private final IntSupplier localNodeId;
    private final LongSupplier wallMillis;

    // Guarded by this.

    private @Nullable Long publishedNanos;

    /** By node: when its clock was last found to be ahead by more than each limit. */
    private final Map<String, Long> aheadNanos = new HashMap<>();

    private final Map<String, Long> farAheadNanos = new HashMap<>();

    /** Creates the check. */
    @Activate
    public ClockCheck(@Reference ClusterStatus status, @Reference NodeIdentity identity) {
        this(status, identity::nodeId, System::currentTimeMillis);
    }

    ClockCheck(ClusterStatus status, IntSupplier localNodeId, LongSupplier wallMillis) {
        this.status = status;
        this.localNodeId = localNodeId;
        this.wallMillis = wallMillis;
    }

    @Override
    public List<Finding> check() {
        return check(System.nanoTime());
    }

    synchronized List<Finding> check(long nowNanos) {
        var peers = status.nodes().stream()
                .filter(node -> node.online() && node.nodeId() != localNodeId.getAsInt())
                .toList();
        if (!peers.isEmpty() && (publishedNanos == null || nowNanos - publishedNanos >= PUBLISH_INTERVAL.toNanos())) {
            status.put(KEY, Long.toString(wallMillis.getAsLong()).getBytes(US_ASCII));
            publishedNanos = nowNanos;
        }
        for (var node : peers) {
            long published = publishedMillis(node.nodeId());
            long ahead = published - wallMillis.getAsLong(); // in this order, so that a pause causes no finding
            if (ahead > MAX_DIFFERENCE.toMillis()) {
                (ahead > TICKET_TOLERANCE.toMillis() ? farAheadNanos : aheadNanos).put(node.name(), nowNanos);
            }
        }
        Stream.of(aheadNanos, farAheadNanos)
                .forEach(seen -> seen.values().removeIf(nanos -> nowNanos - nanos > MEMORY.toNanos()));
        aheadNanos.keySet().removeAll(farAheadNanos.keySet());
        return Stream.concat(
                        finding(
                                Severity.CRITICAL,
                                farAheadNanos.keySet(),
                                TICKET_TOLERANCE.toMinutes() + " minutes, so tickets issued there are refused"),
                        finding(Severity.WARNING, aheadNanos.keySet(), MAX_DIFFERENCE.toSeconds() + " s"))
                .toList();
    }

    /** Returns 0 if the node has not published a time. */
    private long publishedMillis(int nodeId) {
        return status.value(nodeId, KEY)
                .map(value -> new String(value, US_ASCII))
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    private static Stream<Finding> finding(Severity severity, Set<String> nodes, String amount) {
        return nodes.isEmpty()
                ? Stream.empty()
                : Stream.of(Finding.ofNode(
                        severity,
                        "the clock is behind that of " + String.join(", ", new TreeSet<>(nodes)) + " by more than "
                                + amount,
                        REMEDY));
    }
}
