package org.quorate.health.checks;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.health.Finding;
import org.quorate.health.Health;
import org.quorate.health.Severity;
import org.quorate.node.NodeHome;
import org.quorate.node.demand.Demands;
import org.quorate.node.mode.PassiveMode;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumExplainer;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.advice.DeviceState;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.spi.health.HealthCheck;

/** Checks that this partition is quorate and tolerates a failure, and that the quorum device votes. */
@Component(property = {HealthCheck.NAME + "=quorum", HealthCheck.TAGS + "=" + Health.READY})
public final class QuorumCheck implements HealthCheck {
    private final Demands demands;

    @Reference(
            target = "(" + NodeHome.ENGINE + "=" + NodeHome.LOCAL + ")",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable NodeHome localHome;

    /** Called by the component runtime. */
    @Activate
    public QuorumCheck(@Reference Demands demands) {
        this.demands = demands;
    }

    @Override
    public List<Finding> check() {
        var home = localHome;
        if (home != null) {
            return Files.exists(home.configFile())
                    ? List.of(Finding.ofNode(
                            Severity.WARNING,
                            "the node runs in local mode, apart from its cluster",
                            PassiveMode.isBelowProxmox()
                                    ? "if it has left the cluster, remove /etc/corosync/corosync.conf; otherwise restore /etc/pve/corosync.conf and run 'systemctl restart corosync pve-cluster'"
                                    : "restart it without --local when the repair is done"))
                    : List.of();
        }
        var tally = demands.find(Quorum.class).orElse(null);
        var reasons = demands.find(QuorumExplainer.class).orElse(null);
        return tally == null || reasons == null
                ? Findings.notRunning(Severity.CRITICAL, "the quorum service", "corosync")
                : findings(
                        tally.status(),
                        reasons.explain(Set.of()),
                        demands.find(QuorumAdvisor.class).flatMap(QuorumAdvisor::device));
    }

    static List<Finding> findings(QuorumStatus status, QuorumExplanation explanation, Optional<DeviceState> described) {
        var findings = new ArrayList<Finding>();
        var remedy = explanation.remedies().isEmpty()
                ? "see 'pvecm explain' and the node's log"
                : String.join("; or ", explanation.remedies());
        if (!explanation.quorate()) {
            // Not cluster-wide: another partition may be quorate.
            findings.add(Finding.ofNode(Severity.CRITICAL, "no quorum: " + explanation.reason(), remedy));
        } else if (status.provider().equals(QuorumStatus.NO_PROVIDER)) {
            findings.add(Finding.ofCluster(
                    Severity.WARNING,
                    "votes are not counted, so every partition accepts writes",
                    "set quorum.provider to corosync_votequorum in corosync.conf"));
        } else if (explanation.tolerated() == 0) {
            findings.add(intolerant(explanation, remedy, status.device().isPresent()));
        }
        described
                .filter(device -> !device.voting())
                .ifPresent(device -> findings.add(Finding.ofNode(
                        Severity.WARNING,
                        device.problem(),
                        device.remedies().isEmpty()
                                ? "see 'pvecm explain' and the node's log"
                                : String.join("; or ", device.remedies()))));
        status.device()
                .filter(_ -> described.isEmpty()) // corosync-qdevice does not describe itself
                .filter(device -> !Arrays.asList(device.seen()
                                .getOrDefault(status.localNodeId(), "")
                                .split(","))
                        .contains("V"))
                .ifPresent(_ -> findings.add(Finding.ofNode(
                        Severity.WARNING,
                        "the QDevice casts no vote: the QNetd server is unreachable, or votes for another partition",
                        "check corosync-qnetd and its TCP port, by default 5403; the node's log has the reason")));
        return findings;
    }

    private static Finding intolerant(QuorumExplanation explanation, String remedy, boolean hasDevice) {
        if (explanation.lacksStorage()) {
            return Finding.ofCluster(
                    Severity.CRITICAL, "too few members can store changes: " + explanation.reason(), remedy);
        }
        if (explanation.sources().size() == 1) {
            return Finding.ofCluster(
                    Severity.INFO, "the cluster has only one node", "for redundancy, add two nodes with 'pvecm add'");
        }
        var fatal = explanation.fatal().isEmpty() ? "another node" : String.join(" or ", explanation.fatal());
        var missing = explanation.sources().stream()
                .filter(source -> !source.counted())
                .map(QuorumExplanation.Source::name)
                .toList();
        return Finding.ofCluster(
                Severity.WARNING,
                "the cluster tolerates no failure: writes stop if " + fatal + " fails",
                !explanation.remedies().isEmpty()
                        ? remedy
                        : missing.isEmpty()
                                ? remedyWithAllVotes(explanation, hasDevice)
                                : "start or reconnect " + String.join(", ", missing));
    }

    /** Votes that were raised by hand during a recovery stay in effect, and so do the expected votes that they caused. */
    private static String remedyWithAllVotes(QuorumExplanation explanation, boolean hasDevice) {
        if (explanation.expected() > explanation.present()) {
            return "more votes are expected than exist; run 'pvecm expected " + explanation.present() + "'";
        }
        return hasDevice
                ? "if you raised a node's votes, restore them with 'corosync-quorumtool -v VOTES' and 'pvecm expected VOTES';"
                        + " otherwise give the nodes equal votes in corosync.conf"
                : "add a node, or a QDevice with 'pvecm qdevice setup'";
    }
}
