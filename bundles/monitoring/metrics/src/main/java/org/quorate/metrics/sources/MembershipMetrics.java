package org.quorate.metrics.sources;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.KnownNodes;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.LinkQuality;
import org.quorate.ring.LinkStatus;
import org.quorate.ring.RingStatus;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Reports the members of the ring and this node's links. */
@Component
public final class MembershipMetrics implements MetricSource {
    private static final String DROPPED = "rx_msg_dropped_";

    private final ClusterRing ring;
    private final KnownNodes known;

    /** Created by the component runtime. */
    @Activate
    public MembershipMetrics(@Reference ClusterRing ring, @Reference KnownNodes known) {
        this.ring = ring;
        this.known = known;
    }

    @Override
    public void collect(MetricSink sink) {
        var status = ring.status();
        var names = new NodeNames(known);
        sink.gauge(
                "quorate_membership_size",
                "Members of the ring.",
                status.members().size());
        sink.gauge("quorate_membership_epoch", "Sequence number of the ring.", (double)
                status.ring().sequence());
        for (var node : known.members().nodes()) {
            sink.flag(
                    "quorate_node_reachable",
                    "Whether the configured node is in this node's ring.",
                    status.members().contains(node.nodeId()),
                    "node",
                    names.of(node.nodeId()));
        }
        for (var link : status.links()) {
            if (link.nodeId() != status.localNodeId()) {
                String[] labels = {"peer", names.of(link.nodeId()), "link", Integer.toString(link.link())};
                sink.flag("quorate_link_up", "Whether the link reaches the peer.", link.connected(), labels);
                link.quality().ifPresent(quality -> quality(sink, quality, link.connected(), labels));
            }
        }
        counters(sink, status);
        rings(sink, status);
    }

    private static void quality(MetricSink sink, LinkQuality link, boolean connected, String[] labels) {
        sink.flag("quorate_link_selected", "Whether messages to the peer use the link.", link.used(), labels);
        sink.gauge("quorate_link_loss_ratio", "Share of recent pings without a reply.", link.lossShare(), labels);
        sink.counter("quorate_link_transitions_total", "Times that the link went down.", link.timesDown(), labels);
        sink.counter("quorate_link_sent_packets_total", "Packets sent.", (double) link.sent(), labels);
        sink.counter(
                "quorate_link_received_packets_total", "Valid packets received.", (double) link.received(), labels);
        if (connected && link.roundTripNanos() > 0) {
            sink.gauge(
                    "quorate_link_rtt_seconds",
                    "Median round-trip time of the last 31 pings, while the link is up.",
                    link.roundTripNanos() / 1e9,
                    labels);
        }
        if (connected && link.mtuBytes() > 0) {
            sink.gauge("quorate_link_mtu_bytes", "Path MTU, while the link is up.", link.mtuBytes(), labels);
        }
    }

    /** An engine that lacks a counter has no series for it. */
    private static void counters(MetricSink sink, RingStatus status) {
        status.counters().forEach((key, total) -> {
            double value = total.doubleValue();
            switch (key) {
                case "mcast_retx" ->
                    sink.counter("quorate_retransmits_total", "Messages that this node retransmitted.", value);
                case "operational_token_lost" ->
                    sink.counter("quorate_token_loss_total", "Tokens lost in an operational ring.", value);
                case DROPPED + "unauthenticated" ->
                    sink.counter(
                            "quorate_link_auth_failures_total",
                            "Packets from any address that failed authentication.",
                            value);
                default -> {}
            }
            if (key.startsWith(DROPPED)) {
                var reason = key.substring(DROPPED.length());
                sink.counter("quorate_dropped_packets_total", "Discarded packets.", value, "reason", reason);
            }
        });
    }

    /** For ha_cluster_exporter, a ring is a link number. It is faulty unless it reaches all nodes. */
    private static void rings(MetricSink sink, RingStatus status) {
        int faulty = 0;
        for (var own : status.links()) {
            if (own.nodeId() == status.localNodeId()) {
                boolean healthy = status.links().stream()
                        .filter(link -> link.link() == own.link())
                        .allMatch(LinkStatus::connected);
                faulty += healthy ? 0 : 1;
                sink.flag(
                        "ha_cluster_corosync_rings",
                        "Whether the link reaches all nodes.",
                        healthy,
                        "ring_id",
                        status.ring().toString(),
                        "node_id",
                        Integer.toUnsignedString(own.nodeId()),
                        "number",
                        Integer.toString(own.link()),
                        "address",
                        own.address());
            }
        }
        sink.gauge("ha_cluster_corosync_ring_errors", "Links that do not reach all nodes.", faulty);
    }
}
