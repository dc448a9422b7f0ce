package org.quorate.health.checks;

import java.util.List;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.ring.ClusterRing;
import org.quorate.spi.health.HealthCheck;

/** Reports the nodes that are quarantined, and the faults that stall the ring without an eviction. */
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
        return Stream.concat(
                        ring.stalls().stream()
                                .map(stall -> Finding.ofCluster(Severity.CRITICAL, stall.problem(), stall.remedy())),
                        ring.quarantined().stream()
                                .map(node -> Finding.ofCluster(Severity.WARNING, node.problem(), node.remedy())))
                .toList();
    }
}
