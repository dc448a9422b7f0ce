package org.quorate.metrics.sources;

import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.KnownNodes;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Reports the vote tally, also under the names of ha_cluster_exporter. */
@Component
public final class QuorumMetrics implements MetricSource {
    private final Quorum quorum;
    private final KnownNodes known;

    /** Created by the component runtime. */
    @Activate
    public QuorumMetrics(@Reference Quorum quorum, @Reference KnownNodes known) {
        this.quorum = quorum;
        this.known = known;
    }

    @Override
    public void collect(MetricSink sink) {
        var status = quorum.status();
        var names = new NodeNames(known);
        var votes = Map.of(
                "expected_votes", status.expectedVotes(),
                "highest_expected", status.highestExpected(),
                "total_votes", status.totalVotes(),
                "quorum", status.quorum());
        for (var name : List.of("quorate_quorum_quorate", "ha_cluster_corosync_quorate")) {
            sink.flag(name, "Whether this node is quorate.", status.quorate());
        }
        for (var name : List.of("quorate_quorum_votes", "ha_cluster_corosync_quorum_votes")) {
            votes.forEach((type, count) -> sink.gauge(
                    name,
                    "The vote tally: expected_votes, highest_expected, total_votes and quorum.",
                    count,
                    "type",
                    type));
        }
        for (var node : status.nodes()) {
            var help = "Votes of each member.";
            var name = names.of(node.nodeId());
            sink.gauge("quorate_quorum_member_votes", help, node.votes(), "node", name);
            sink.gauge(
                    "ha_cluster_corosync_member_votes",
                    help,
                    node.votes(),
                    "node_id",
                    Integer.toUnsignedString(node.nodeId()),
                    "node",
                    name,
                    "local",
                    Boolean.toString(node.nodeId() == status.localNodeId()));
        }
        sink.gauge(
                "quorate_quorum_reason_info",
                "Always 1. Why this node is or is not quorate: enough_votes, tie_breaker, no_provider,"
                        + " too_few_votes, wait_for_all or blocked.",
                1,
                "reason",
                reason(status));
        status.device().ifPresent(device -> {
            var flags =
                    List.of(device.seen().getOrDefault(status.localNodeId(), "").split(",", -1));
            sink.flag(
                    "quorate_witness_up",
                    "Whether the QDevice or quorum disk is alive. The label is qdevice for both.",
                    flags.contains("A"),
                    "witness",
                    "qdevice");
            sink.flag(
                    "quorate_witness_voting",
                    "Whether the witness's votes count here.",
                    device.cast(),
                    "witness",
                    "qdevice");
        });
    }

    static String reason(QuorumStatus status) {
        if (status.provider().equals(QuorumStatus.NO_PROVIDER)) {
            return "no_provider";
        }
        boolean enough = status.totalVotes() >= status.quorum();
        if (status.quorate()) {
            return enough ? "enough_votes" : "tie_breaker";
        }
        if (!enough) {
            return "too_few_votes";
        }
        return status.flags().contains(QuorumStatus.Flag.WAIT_FOR_ALL) ? "wait_for_all" : "blocked";
    }
}
