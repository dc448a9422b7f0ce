package org.quorate.node.runtime.demand;

import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.node.demand.NodeStart;
import org.quorate.status.ClusterStatus;

/** Publishes {@link NodeStart#KEY} from the moment at which the status service exists. */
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

    private void publish() {
        if (status != null) {
            status.put(NodeStart.KEY, new byte[] {(byte) (starting ? '1' : '0')});
        }
    }
}
