package org.quorate.health.service;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.health.ClusterFinding;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.inventory.ClusterNode;
import org.quorate.node.mode.PassiveMode;

/** Merges the reports of the nodes, so that equal findings are listed once. Not thread safe. */
final class ClusterReport {
    private static final String NODES = "nodes";

    /** The checks whose findings often cause others, and therefore come first within a severity, in this order. */
    private static final List<String> CAUSES = List.of("duplicate", "quarantine", NODES, "quorum");

    /** The subcommands that the {@code pvecm} of Proxmox VE lacks. */
    private static final Pattern OWN_COMMAND =
            Pattern.compile("(?<!quorate )\\bpvecm (config|explain|leave|netcheck|qdisk|token)\\b");

    private final Map<NodeReport.Entry, SortedSet<String>> nodesByEntry = new LinkedHashMap<>();

    void add(String node, NodeReport report) {
        for (var entry : report.entries()) {
            var nodes = nodesByEntry.computeIfAbsent(entry, _ -> new TreeSet<>());
            if (!entry.finding().clusterWide()) {
                nodes.add(node);
            }
        }
    }

    /** Adds the status value of another node, or the reason why there is none. The value of an offline node is outdated. */
    void addPeer(ClusterNode node, Optional<byte[]> value) {
        if (!node.online()) {
            addGap(
                    node.name(),
                    "the node is offline or unreachable",
                    "start it, or run 'quorate doctor' there and check the network; if it is permanently lost, remove it with 'pvecm delnode'");
        } else if (value.isEmpty() && PassiveMode.isBelowProxmox()) {
            addNote(
                    node.name(),
                    "the node is a member, but does not report its health: it runs pmxcfs, or is starting",
                    "to include it, install quorate-pve there; if it is installed, run 'quorate doctor' there");
        } else if (value.isEmpty()) {
            addGap(
                    node.name(),
                    "the node is a member, but does not report its health: it is starting, or runs Quorate 0.1.0 or corosync",
                    "upgrade or migrate it; otherwise check that 'quorate bundle list' shows org.quorate.health as active there");
        } else {
            NodeReport.decode(value.get())
                    .ifPresentOrElse(
                            report -> add(node.name(), report),
                            () -> addGap(
                                    node.name(),
                                    "the node's health report cannot be read",
                                    "run 'quorate doctor' there"));
        }
    }

    /** Notes a member that runs without health checks, which is no fault. */
    void addWithoutHealth(String node) {
        addNote(
                node,
                "the node is a member, but does not report its health, because the feature health is not running",
                "to include it, run 'quorate feature enable health' there");
    }

    private void addNote(String node, String message, String remedy) {
        var note = Finding.ofNode(Severity.INFO, message, remedy);
        add(node, new NodeReport(List.of(new NodeReport.Entry(NODES, note, false))));
    }

    /** Adds a warning that the report is incomplete. */
    void addGap(String node, String message, String remedy) {
        add(
                node,
                new NodeReport(List.of(
                        new NodeReport.Entry(NODES, Finding.ofNode(Severity.WARNING, message, remedy), false))));
    }

    /** Returns the findings, worst first. */
    List<ClusterFinding> findings() {
        return nodesByEntry.entrySet().stream()
                .map(merged -> new ClusterFinding(
                        merged.getKey().check(),
                        List.copyOf(merged.getValue()),
                        forThisHost(merged.getKey().finding()),
                        merged.getKey().stale()))
                .sorted(Comparator.comparing(
                                (ClusterFinding entry) -> entry.finding().severity())
                        .reversed()
                        .thenComparing(entry -> CAUSES.indexOf(entry.check()), Integer::compareUnsigned) // -1 is last
                        .thenComparing(ClusterFinding::check)
                        .thenComparing(entry -> entry.finding().message()))
                .toList();
    }

    private static Finding forThisHost(Finding finding) {
        return PassiveMode.isBelowProxmox()
                ? new Finding(
                        finding.severity(),
                        finding.clusterWide(),
                        qualified(finding.message()),
                        qualified(finding.remedy()))
                : finding;
    }

    private static String qualified(String text) {
        return OWN_COMMAND.matcher(text).replaceAll("quorate $0");
    }
}
