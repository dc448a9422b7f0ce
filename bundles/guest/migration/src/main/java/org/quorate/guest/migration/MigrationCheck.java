package org.quorate.guest.migration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.NodeHome;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.spi.health.HealthCheck;

/** Reports the interrupted migrations that this node cannot finish yet. */
@Component(property = HealthCheck.NAME + "=guest-migrations")
@OnDemand(Subsystem.GUESTS)
public final class MigrationCheck implements HealthCheck {
    private final NodeHome home;

    /** Creates the check. */
    @Activate
    public MigrationCheck(@Reference NodeHome home) {
        this.home = home;
    }

    @Override
    public List<Finding> check() {
        var journal = new Journal(home);
        var findings = new ArrayList<Finding>();
        try {
            for (var token : journal.tokens()) {
                journal.find(token)
                        .filter(entry -> !entry.problem().isEmpty())
                        .map(MigrationCheck::finding)
                        .ifPresent(findings::add);
            }
        } catch (IOException e) {
            findings.add(Finding.ofNode(
                    Severity.WARNING,
                    "the journal of guest migrations is damaged: " + Failures.describe(e),
                    "check the guest's processes, lock and disks on both nodes, then delete the file"));
        }
        return findings;
    }

    private static Finding finding(Entry entry) {
        var subject = entry.subject();
        return Finding.ofNode(
                Severity.WARNING,
                "the migration of " + subject.label() + " with node " + subject.peer() + " is unfinished: "
                        + entry.problem(),
                "remove the cause, and the node finishes by itself; if node " + subject.peer()
                        + " is lost permanently, remove it from the cluster");
    }
}
