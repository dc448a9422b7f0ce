package org.quorate.fence.service;

import java.util.ArrayList;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.spi.health.HealthCheck;

/** Reports that the limit on fence actions is reached, or that this node could not be unfenced. */
@Component(property = HealthCheck.NAME + "=fence-readiness")
@OnDemand(Subsystem.FENCING)
public final class ReadinessCheck implements HealthCheck {
    private final FenceService fencing;

    /** Creates the check. */
    @Activate
    public ReadinessCheck(@Reference FenceService fencing) {
        this.fencing = fencing;
    }

    @Override
    public List<Finding> check() {
        var findings = new ArrayList<Finding>();
        var refusal = fencing.limit().status().refusal();
        if (!refusal.isEmpty()) {
            findings.add(Finding.ofCluster(
                    Severity.CRITICAL, refusal, "find out why nodes keep failing, then run 'quorate fence resume'"));
        }
        var failure = fencing.unfencingFailure();
        if (!failure.isEmpty()) {
            findings.add(Finding.ofNode(
                    Severity.CRITICAL, failure, "HA starts no service on this node until then; it retries every 30 s"));
        }
        return findings;
    }
}
