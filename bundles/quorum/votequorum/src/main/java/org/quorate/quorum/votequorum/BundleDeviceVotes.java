package org.quorate.quorum.votequorum;

import java.lang.System.Logger.Level;
import java.util.Objects;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ServiceScope;
import org.quorate.ring.RingId;
import org.quorate.spi.quorum.DeviceVotes;

/** Passes on the device votes of one bundle, and withdraws them when that bundle releases the service without {@link #leave}. */
@Component(scope = ServiceScope.BUNDLE)
public final class BundleDeviceVotes implements DeviceVotes {
    private static final System.Logger LOG = System.getLogger(BundleDeviceVotes.class.getName());

    private final VotequorumEngine engine;
    private volatile boolean registered;
    private volatile boolean closed;

    /** Created by the component runtime for each bundle. */
    @Activate
    public BundleDeviceVotes(@Reference VotequorumEngine engine) {
        this.engine = engine;
    }

    @Override
    public boolean say(Opinion opinion, RingId ring) throws InterruptedException {
        Objects.requireNonNull(opinion, "DeviceVotes.say: the opinion is null");
        Objects.requireNonNull(ring, "DeviceVotes.say: the ring is null");
        return call(() -> engine.say(opinion, ring));
    }

    @Override
    public boolean lease(RingId ring, long deadlineNanos) throws InterruptedException {
        Objects.requireNonNull(ring, "DeviceVotes.lease: the ring is null");
        return call(() -> engine.lease(ring, deadlineNanos));
    }

    private interface Vote {
        boolean cast() throws InterruptedException;
    }

    private boolean call(Vote vote) throws InterruptedException {
        if (closed) {
            return false;
        }
        registered = true;
        try {
            return vote.cast() && !closed;
        } finally {
            if (closed) {
                engine.leave(); // the vote may have been queued after the withdrawal
            }
        }
    }

    @Override
    public void leave() {
        // An unused client must not withdraw the vote of another bundle's device.
        if (!closed && registered) {
            registered = false;
            engine.leave();
        }
    }

    @Deactivate
    void close() {
        closed = true;
        if (registered) {
            LOG.log(Level.WARNING, "quorum: the QDevice client stopped without leaving; its vote is withdrawn");
            engine.leave();
        }
    }
}
