package org.quorate.health.checks;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.fence.FencePath;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.Fencing;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.spi.health.HealthCheck;

/** Checks {@code ha/fence.cfg} and the results of this node's probes. It does not contact a device. */
@Component(property = HealthCheck.NAME + "=fencing")
@OnDemand(Subsystem.FENCING)
public final class FenceCheck implements HealthCheck {
    /** Matters only if the periodic probes are disabled or rare. */
    private static final Duration MAX_PROBE_AGE = Duration.ofDays(7);

    private final NodeIdentity identity;
    private final Demands demands;

    /** Creates the check. */
    @Activate
    public FenceCheck(@Reference NodeIdentity identity, @Reference Demands demands) {
        this.demands = demands;
        this.identity = identity;
    }

    @Override
    public List<Finding> check() {
        var service = demands.find(Fencing.class).orElse(null);
        if (service == null) {
            return List.of(); // see FeatureCheck
        }
        try {
            return findings(identity.name(), service.paths(), Instant.now());
        } catch (FenceRefusedException e) {
            return List.of(Finding.ofCluster(
                    Severity.CRITICAL,
                    String.valueOf(e.getMessage()),
                    "correct ha/fence.cfg, then run 'quorate fence check'"));
        }
    }

    /** Ignores the devices of this node, which never fences itself and often cannot reach its own BMC. */
    static List<Finding> findings(String self, List<FencePath> paths, Instant now) {
        var findings = new ArrayList<Finding>();
        for (var path : paths) {
            if (path.node().equals(self)) {
                continue;
            }
            var device = "fence device " + path.device() + " for " + path.node();
            var test = "run 'quorate fence check " + path.node() + "' on each listed node";
            var probe = path.look().orElse(null);
            if (probe == null) {
                findings.add(Finding.ofNode(Severity.WARNING, device + " has not been tested", test));
            } else if (!probe.problem().isEmpty()) {
                findings.add(Finding.ofNode(
                        Severity.WARNING,
                        device + " failed its test: " + probe.problem(),
                        "repair the device or correct ha/fence.cfg, then " + test));
            } else if (probe.time().plus(MAX_PROBE_AGE).isBefore(now)) {
                findings.add(Finding.ofNode(
                        Severity.WARNING,
                        device + " has not been tested for " + MAX_PROBE_AGE.toDays() + " days",
                        test));
            }
        }
        return findings;
    }
}
