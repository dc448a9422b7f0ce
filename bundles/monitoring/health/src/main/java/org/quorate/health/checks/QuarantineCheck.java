package org.quorate.health.checks;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.ring.ClusterRing;
import org.quorate.spi.health.HealthCheck;

/** Reports the nodes that are quarantined. */
@Component(property = HealthCheck.NAME + "=quarantine")
public final class QuarantineCheck implements HealthCheck {
    private final ClusterRing ring;

    /** Creates the check. Without a ring, {@link QuorumCheck} fails. */
    @Activate
    public QuarantineCheck(@Reference ClusterRing ring) {
        this.ring = ring;
    }

    @Override
    public List<Finding> check() {
        return ring.quarantined().stream()
                .map(node -> Finding.ofCluster(Severity.WARNING, node.problem(), node.remedy()))
                .toList();
    }
}
