package org.quorate.health.checks;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.ring.ClusterRing;
import org.quorate.spi.health.HealthCheck;

/** Reports another machine with this node's identity. */
@Component(property = HealthCheck.NAME + "=duplicate")
public final class DuplicateCheck implements HealthCheck {
    private final ClusterRing ring;

    /** Creates the check. Without a ring, {@link QuorumCheck} fails. */
    @Activate
    public DuplicateCheck(@Reference ClusterRing ring) {
        this.ring = ring;
    }

    @Override
    public List<Finding> check() {
        return ring.duplicate().stream()
                .map(other -> Finding.ofNode(
                        other.stoodDown() ? Severity.CRITICAL : Severity.WARNING, other.problem(), other.remedy()))
                .toList();
    }
}
