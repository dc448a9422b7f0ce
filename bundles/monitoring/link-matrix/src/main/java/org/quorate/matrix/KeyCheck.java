package org.quorate.matrix;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.ClusterRing;
import org.quorate.spi.health.HealthCheck;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Reports the nodes that have another cluster key, as findings and as metrics. */
@Component(property = HealthCheck.NAME + "=cluster-key")
public final class KeyCheck implements HealthCheck, MetricSource {
    private final ClusterRing ring;

    /** Called by the component runtime. */
    @Activate
    public KeyCheck(@Reference ClusterRing ring) {
        this.ring = ring;
    }

    @Override
    public List<Finding> check() {
        return ring.authenticationFailures().stream()
                .filter(AuthenticationFailures::keyMismatch)
                .map(peer -> Finding.ofNode(Severity.CRITICAL, peer.problem(), AuthenticationFailures.REMEDY))
                .toList();
    }

    @Override
    public void collect(MetricSink sink) {
        for (var peer : ring.authenticationFailures()) {
            sink.counter(
                    "quorate_peer_authentication_failures_total",
                    "Packets from the addresses of a node that failed authentication; absent before the first.",
                    peer.packets(),
                    "peer",
                    peer.name());
            sink.flag(
                    "quorate_peer_key_mismatch",
                    "Whether a node has a different cluster key or cipher; absent until a packet fails"
                            + " authentication.",
                    peer.keyMismatch(),
                    "peer",
                    peer.name());
        }
    }
}
