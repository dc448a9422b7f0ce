package org.quorate.ha.service;

import java.time.Duration;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.ha.manager.Losses;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;

/** Hears of each ring. A component of its own without references, as {@link TreeChanges}. */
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
