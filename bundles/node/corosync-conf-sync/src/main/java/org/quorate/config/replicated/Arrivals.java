package org.quorate.config.replicated;

import java.util.List;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;

/**
 * Tells who is in the ring. A component of its own without references, so that who counts, who looks for listeners, and who looks for
 * the tree do not wait for each other.
 */
@Component(service = {QuorumListener.class, Arrivals.class})
public final class Arrivals implements QuorumListener {
    private static final Runnable NOBODY = () -> {};
    private static final QuorumStatus UNCOUNTED =
            new QuorumStatus("", 0, RingId.NONE, false, 0, 0, 0, 0, Set.of(), List.of());

    private Runnable listener = NOBODY;
    private QuorumStatus status = UNCOUNTED;

    /** Made by the component runtime. */
    @Activate
    public Arrivals() {}

    @Override
    public void quorumChanged(QuorumStatus next) {
        Runnable told;
        synchronized (this) {
            status = next;
            told = listener;
        }
        told.run();
    }

    /** The last count. */
    synchronized QuorumStatus status() {
        return status;
    }

    boolean isMember(String name) {
        return status().nodes().stream().anyMatch(node -> node.name().equals(name));
    }

    /** Runs this after each count. It must return at once. */
    synchronized void tell(Runnable next) {
        listener = next;
    }

    synchronized void tellNobody() {
        listener = NOBODY;
    }
}
