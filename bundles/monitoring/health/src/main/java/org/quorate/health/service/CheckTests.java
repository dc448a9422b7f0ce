package org.quorate.health.service;

import java.util.Optional;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.gate.FunctionTests;
import org.quorate.health.CheckResult;
import org.quorate.health.Finding;
import org.quorate.health.Severity;

/** Runs each health check for the health gate. A check passes if it returns, and has no critical finding. */
@Component
public final class CheckTests implements FunctionTests {
    private final HealthService health;

    /** Called by the component runtime. */
    @Activate
    public CheckTests(@Reference HealthService health) {
        this.health = health;
    }

    @Override
    public void run(Round round) {
        health.checks().stream()
                .collect(Collectors.groupingBy(RegisteredCheck::name))
                .forEach((name, checks) -> round.probe("the health check " + name, () -> {
                    for (var check : checks) {
                        var result = check.runNow();
                        if (!result.passed()) {
                            return problem(result);
                        }
                    }
                    return Optional.empty();
                }));
    }

    /** The last finding of a stale result gives the reason. */
    private static Optional<String> problem(CheckResult result) {
        return result.findings().reversed().stream()
                .filter(finding -> result.stale() || finding.severity() == Severity.CRITICAL)
                .map(Finding::message)
                .findFirst();
    }
}
