package org.quorate.health.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.health.CheckResult;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.health.report.HealthReport;
import org.quorate.inventory.ClusterNode;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.status.ClusterStatus;

class ClusterReportTest {
    private final ClusterReport report = new ClusterReport();

    private static NodeReport of(boolean stale, Finding... findings) {
        return NodeReport.of(List.of(new CheckResult("test", Set.of(), List.of(findings), stale)));
    }

    private static ClusterNode node(String name, boolean online) {
        return new ClusterNode(2, name, "", false, online);
    }

    @Test
    void equalFindingsAreListedOnceAndTheWorstFirst() {
        var shared = Finding.ofCluster(Severity.INFO, "one link", "add one");
        var own = Finding.ofNode(Severity.WARNING, "untested", "test it");
        report.add("n1", of(false, shared, own));
        report.addPeer(node("n2", true), Optional.of(of(false, shared, own).encode()));
        report.addPeer(
                node("n3", true),
                Optional.of(of(true, Finding.ofNode(Severity.CRITICAL, "für\n\u001b[2J<b>", "repair"))
                        .encode()));

        var result = new HealthReport(report.findings());
        assertThat(result.text()).isEqualTo("""
                CRITICAL  test on n3 (stale): für??[2J<b>
                          Remedy: repair
                WARNING   test on n1, n2: untested
                          Remedy: test it
                INFO      test: one link
                          Remedy: add one

                1 critical, 1 warning.
                """);
        assertThat(result.exitCode()).isEqualTo(4);
        assertThat(new HealthReport(result.findings().subList(1, 3)).exitCode()).isEqualTo(3);
        assertThat(new HealthReport(result.findings().subList(2, 3)).exitCode()).isZero();
    }

    @Test
    void lostQuorumPrecedesItsConsequences() {
        var findings = List.of(Finding.ofNode(Severity.CRITICAL, "broken", "repair"));
        report.add(
                "n1",
                NodeReport.of(List.of(
                        new CheckResult("ha", Set.of(), findings, false),
                        new CheckResult("quorum", Set.of(), findings, false))));
        assertThat(report.findings()).extracting(entry -> entry.check()).containsExactly("quorum", "ha");
    }

    @Test
    void nodesWithoutAUsableReportAreNamed() {
        report.addPeer(
                node("off", false),
                Optional.of(of(false, Finding.ofNode(Severity.CRITICAL, "outdated", "none"))
                        .encode()));
        report.addPeer(node("old", true), Optional.empty());
        for (var value : List.of("{", "{}", "[]", "{\"findings\":[1]}", "[".repeat(30_000))) {
            report.addPeer(node("bad", true), Optional.of(value.getBytes(UTF_8)));
        }
        assertThat(new HealthReport(report.findings()).text())
                .contains(
                        "on off: the node is offline",
                        "on old: the node is a member, but does not report",
                        "on bad: the node's health report cannot be read",
                        "0 critical, 3 warnings.")
                .doesNotContain("outdated");
    }

    @Test
    void aLargeReportFitsIntoAStatusValue() {
        var value = of(
                        false,
                        IntStream.range(0, 200)
                                .mapToObj(i -> Finding.ofNode(Severity.WARNING, i + "€".repeat(500), "r"))
                                .toArray(Finding[]::new))
                .encode();
        assertThat(value.length).isLessThanOrEqualTo(ClusterStatus.MAX_VALUE_BYTES);
        assertThat(NodeReport.decode(value)
                        .orElseThrow()
                        .entries()
                        .getLast()
                        .finding()
                        .message())
                .contains("more findings than it can send");
    }

    @Test
    void belowProxmoxAMemberWithPmxcfsIsNoFaultAndOwnCommandsAreQualified() {
        NodeLifecycle.current().setMode(NodeLifecycle.Mode.PROXMOX);
        try {
            report.addPeer(node("n2", true), Optional.empty());
            report.add(
                    "n1",
                    of(
                            false,
                            Finding.ofNode(
                                    Severity.INFO,
                                    "note",
                                    "'pvecm explain', 'quorate pvecm config', 'pvecm expected 1'")));
            var result = new HealthReport(report.findings());
            assertThat(result.exitCode()).isZero();
            assertThat(result.text())
                    .contains("runs pmxcfs", "'quorate pvecm explain', 'quorate pvecm config', 'pvecm expected 1'");
        } finally {
            NodeLifecycle.begin();
        }
    }
}
