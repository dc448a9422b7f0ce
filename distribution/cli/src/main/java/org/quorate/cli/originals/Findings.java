package org.quorate.cli.originals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.health.ClusterFinding;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.health.report.HealthReport;

/** Collects the findings of one examination. Remedies that name a node's commands get those of the originals. Not thread safe. */
final class Findings {
    private final boolean proxmox;
    private final List<ClusterFinding> findings = new ArrayList<>();
    private final Set<String> texts = new HashSet<>();

    /** Creates an empty collection. With Proxmox VE, a remedy may name its {@code pvecm}. */
    Findings(boolean proxmox) {
        this.proxmox = proxmox;
    }

    void add(String check, Severity severity, String message, String remedy) {
        findings.add(new ClusterFinding(check, List.of(), Finding.ofNode(severity, message, remedy), false));
    }

    /** Adds the findings of one of a node's checks. */
    void addAll(String check, List<Finding> found) {
        found.forEach(finding -> add(check, finding.severity(), finding.message(), forOriginals(finding.remedy())));
    }

    /** Adds a text of the form "problem; remedy", unless another check has added it. */
    void addText(String check, Severity severity, String prefix, String text, String defaultRemedy) {
        if (texts.add(text)) {
            var parts = text.split("; ", 2);
            boolean hasRemedy = parts.length == 2 && !parts[0].isBlank() && !parts[1].isBlank();
            add(check, severity, prefix + (hasRemedy ? parts[0] : text), hasRemedy ? parts[1] : defaultRemedy);
        }
    }

    /** Reports what only root can examine. */
    void addNeedsRoot(String check, String subject) {
        add(
                check,
                Severity.WARNING,
                "not examined, because this user lacks access: " + subject,
                "run the command as root");
    }

    private String forOriginals(String remedy) {
        var text = remedy.replace(
                        "'quorate ring matrix' shows all links", "'corosync-cfgtool -n' shows this node's links")
                .replace("'pvecm explain'", "'corosync-quorumtool -s'")
                .replace(", or see the node's log", "")
                .replace("the node's log has", "'journalctl -u corosync-qdevice' has")
                .replace("the node's log", "'journalctl -u corosync'");
        return proxmox
                ? text
                : text.replace("pvecm expected", "corosync-quorumtool -e").replaceAll(" with 'pvecm [^']*'", "");
    }

    /** Returns the findings, worst first, and otherwise in the order of the examination. */
    HealthReport report() {
        return new HealthReport(findings.stream()
                .sorted(Comparator.comparing(
                                (ClusterFinding entry) -> entry.finding().severity())
                        .reversed())
                .toList());
    }
}
