package org.quorate.node.runtime.demand;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.runtime.feature.FeatureBundles;
import org.quorate.status.ClusterStatus;

/** Publishes {@link NodeStart#KEY} and {@link NodeFeatures#KEY} from the moment at which the status service exists. */
@Component(service = StartAnnouncement.class, immediate = true)
public final class StartAnnouncement {
    private boolean starting = NodeStart.isUnderWay();
    private @Nullable ClusterStatus status;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    synchronized void bindStatus(ClusterStatus service) {
        status = service;
        publish();
    }

    synchronized void unbindStatus(ClusterStatus service) {
        status = status == service ? null : status;
    }

    synchronized void end() {
        if (starting) {
            starting = false;
            publish();
        }
    }

    /** Publishes the current values. */
    public synchronized void publish() {
        if (status != null) {
            var features = String.join(",", FeatureBundles.running());
            if (!features.isEmpty()) {
                status.put(NodeFeatures.KEY, features.getBytes(StandardCharsets.UTF_8));
            }
            status.put(NodeStart.KEY, new byte[] {(byte) (starting ? '1' : '0')});
        }
    }
}
