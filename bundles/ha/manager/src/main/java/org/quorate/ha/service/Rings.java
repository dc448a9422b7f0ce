package org.quorate.ha.service;

import java.time.Duration;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.ha.manager.Losses;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;

/** Receives each new ring. A separate component without references, so that it cannot form a dependency cycle with the ring service. */
@Component(service = {QuorumListener.class, Rings.class})
public final class Rings implements QuorumListener {
    private volatile Losses losses = Losses.UNKNOWN;

    /** Made by the component runtime. */
    @Activate
    public Rings() {}

    @Override
    public synchronized void quorumChanged(QuorumStatus status) {
        var members = status.nodes().stream().map(QuorumStatus.Node::nodeId).collect(Collectors.toSet());
        losses = losses.next(status.ring().sequence(), status.quorate(), members, System.nanoTime());
    }

    /** For how long a node is certainly in no ring with this one. */
    Duration lostFor(int node) {
        return losses.of(node, System.nanoTime());
    }
}
