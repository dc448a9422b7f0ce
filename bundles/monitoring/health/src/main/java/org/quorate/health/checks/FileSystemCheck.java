package org.quorate.health.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Health;
import org.quorate.health.Severity;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.spi.health.HealthCheck;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeProblem;
import org.quorate.tree.TreeStatus;

/** Checks this node's replica and store, the limits of the cluster file system, and merge conflicts. */
@Component(property = {HealthCheck.NAME + "=filesystem", HealthCheck.TAGS + "=" + Health.READY})
public final class FileSystemCheck implements HealthCheck {
    private static final int NEARLY_FULL_PERCENT = 80;
    private static final String REMEDY = "see 'quorate tree status' and the node's log";

    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public FileSystemCheck(@Reference Demands demands) {
        this.demands = demands;
    }

    @Override
    public List<Finding> check() {
        var replica = demands.find(ClusterTree.class).orElse(null);
        var self = demands.find(NodeIdentity.class).orElse(null);
        return replica == null || self == null
                ? Findings.notRunning(Severity.CRITICAL, "the cluster file system", "pve-cluster")
                : findings(self.nodeId(), replica.status(), replica.problems());
    }

    /** Only a problem of this node is critical, because it alone makes the node unready. */
    static List<Finding> findings(int self, TreeStatus status, List<TreeProblem> problems) {
        var findings = new ArrayList<Finding>();
        for (var problem : problems) {
            if (problem.kind().equals(TreeProblem.REPLICA_ABSENT)) {
                findings.add(Findings.split(Severity.WARNING, true, problem.node() + ": " + problem.message(), REMEDY));
            } else if (problem.nodeId() == self) {
                var severity = problem.blocksWrites() ? Severity.CRITICAL : Severity.WARNING;
                findings.add(Findings.split(
                        severity, problem.kind().equals(TreeProblem.MERGE_CONFLICT), problem.message(), REMEDY));
            }
        }
        // Without quorum the replica cannot synchronize, and the quorum check reports the cause.
        if (status.quorate()
                && !status.phase().equals("synced")
                && findings.stream().noneMatch(finding -> finding.severity() == Severity.CRITICAL)) {
            findings.add(Finding.ofNode(
                    Severity.CRITICAL,
                    "the cluster file system is not synchronized: " + status.phase(),
                    "if this lasts longer than a minute, " + REMEDY));
        }
        usage("max.bytes", status.bytes(), status.maxBytes()).ifPresent(findings::add);
        usage("max.entries", status.entries(), status.maxEntries()).ifPresent(findings::add);
        return findings;
    }

    /** Rounds down to steps of 5%, so that the finding does not change with each write. */
    private static Optional<Finding> usage(String setting, long used, long limit) {
        long percent = 100 * used / limit / 5 * 5;
        return percent < NEARLY_FULL_PERCENT
                ? Optional.empty()
                : Optional.of(Finding.ofCluster(
                        Severity.WARNING,
                        "the cluster file system has reached " + percent + "% of " + setting + " (" + limit + ")",
                        "remove files, or raise " + setting + " on all nodes"));
    }
}
