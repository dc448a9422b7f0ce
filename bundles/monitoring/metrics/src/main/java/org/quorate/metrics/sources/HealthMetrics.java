package org.quorate.metrics.sources;

import java.util.Locale;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Health;
import org.quorate.health.Severity;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Reports the results of this node's health checks. */
@Component
public final class HealthMetrics implements MetricSource {
    private final Health health;

    /** Created by the component runtime. */
    @Activate
    public HealthMetrics(@Reference Health health) {
        this.health = health;
    }

    @Override
    public void collect(MetricSink sink) {
        for (var check : health.local()) {
            sink.flag(
                    "quorate_health_check_passed",
                    "Whether the check has a current result without a critical finding.",
                    check.passed(),
                    "check",
                    check.name());
            for (var severity : Severity.values()) {
                long count = check.findings().stream()
                        .filter(finding -> finding.severity() == severity)
                        .count();
                sink.gauge(
                        "quorate_health_findings",
                        "Findings of the check on this node.",
                        (double) count,
                        "check",
                        check.name(),
                        "severity",
                        severity.name().toLowerCase(Locale.ROOT));
            }
        }
    }
}
