package org.quorate.firewall.service;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.filter.Firewall;
import org.quorate.filter.FirewallStatus.State;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.spi.health.HealthCheck;

/** Reports rules that are not in effect. Silent while cluster.fw does not enable the firewall. */
@Component(property = HealthCheck.NAME + "=firewall")
@OnDemand(Subsystem.FIREWALL)
public final class FirewallCheck implements HealthCheck {
    private static final int MAX_LINES = 20;

    private final Firewall firewall;

    /** Creates the check. */
    @Activate
    public FirewallCheck(@Reference Firewall firewall) {
        this.firewall = firewall;
    }

    /** Returns the operator's next step; empty if the state needs none. */
    static String remedy(State state) {
        return switch (state) {
            case NOT_ENFORCED -> "unless another firewall runs on this machine, " + FirewallService.ENFORCE;
            case REVERTED ->
                "correct the rules, or run 'quorate firewall apply' on this node, with --force if the effect is intended";
            case FAILED -> "fix the cause; the rules that were loaded stay in effect, and the node keeps trying";
            case DISABLED, PENDING, VERIFYING, ACTIVE -> "";
        };
    }

    @Override
    public List<Finding> check() {
        var status = firewall.status();
        var findings = new ArrayList<Finding>();
        var remedy = remedy(status.state());
        switch (status.state()) {
            case NOT_ENFORCED ->
                findings.add(Finding.ofNode(
                        Severity.WARNING,
                        FirewallFile.CLUSTER + " enables the firewall, but this node does not enforce it",
                        remedy));
            case REVERTED ->
                findings.add(Finding.ofNode(
                        Severity.CRITICAL, "a firewall change is not in effect, because " + status.reason(), remedy));
            case FAILED ->
                findings.add(
                        Finding.ofNode(Severity.CRITICAL, "cannot apply the firewall: " + status.reason(), remedy));
            case DISABLED, PENDING, VERIFYING, ACTIVE -> {}
        }
        if (status.enabled() || status.enforce()) {
            addProblems(findings);
        }
        return findings;
    }

    private void addProblems(List<Finding> findings) {
        try {
            var problems = firewall.problems();
            problems.stream()
                    .limit(MAX_LINES)
                    .forEach(problem -> findings.add(Finding.ofCluster(
                            Severity.WARNING,
                            problem.file() + ":" + problem.line() + ": " + problem.message(),
                            problem.remedy())));
            if (problems.size() > MAX_LINES) {
                findings.add(Finding.ofNode(
                        Severity.WARNING,
                        "the firewall files have " + (problems.size() - MAX_LINES) + " more problems",
                        "run 'quorate firewall status'"));
            }
        } catch (IOException e) {
            findings.add(Finding.ofNode(
                    Severity.WARNING,
                    "cannot check the firewall files: " + e.getMessage(),
                    "run 'quorate firewall status'"));
        }
    }
}
