package org.quorate.health.checks;

import java.time.Duration;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Health;
import org.quorate.health.Severity;
import org.quorate.ring.ClusterRing;
import org.quorate.spi.health.HealthCheck;

/** Checks that the thread that drives the ring is alive. */
@Component(
        property = {
            HealthCheck.NAME + "=ring",
            HealthCheck.TAGS + "=" + Health.LIVE,
            HealthCheck.TAGS + "=" + Health.READY
        })
public final class RingCheck implements HealthCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ClusterRing ring;

    /** Creates the check. Without a ring, {@link QuorumCheck} fails. */
    @Activate
    public RingCheck(@Reference ClusterRing ring) {
        this.ring = ring;
    }

    @Override
    public List<Finding> check() {
        return ring.respondsWithin(TIMEOUT)
                ? List.of()
                : List.of(Finding.ofNode(
                        Severity.CRITICAL,
                        "the ring thread has not responded for " + TIMEOUT.toSeconds() + " s",
                        "check the load of the machine; send SIGQUIT to the node for a thread dump, then restart it"));
    }
}
