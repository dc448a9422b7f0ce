package org.quorate.events.service;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.events.observe.LinkTracker;
import org.quorate.events.observe.MembershipTracker;
import org.quorate.events.observe.QuarantineTracker;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.ClusterRing;
import org.quorate.threads.Supervised;

/** Records the changes of links, quarantines, membership and quorum. */
@Component(service = RingObserver.class, immediate = true)
public final class RingObserver {
    private final Recorder log;
    private final MembershipTracker membership;
    private final LinkTracker links;
    private final QuarantineTracker quarantines;
    private final ServiceRegistration<QuorumListener> listener;
    private final ScheduledExecutorService timer = Supervised.executor(
            Thread.ofPlatform().name("quorate-events-links").daemon().factory());

    /** Guarded by {@link #membership}. */
    private boolean awaitsBaseline;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterRing ring;

    /** Registers the listener by hand; as a provided service it would form a cycle with the ring. */
    @Activate
    public RingObserver(BundleContext context, @Reference Recorder log) {
        this.log = log;
        this.membership = new MembershipTracker(log::record, log::name);
        this.links = new LinkTracker(log::record, log::name);
        this.quarantines = new QuarantineTracker(log::record);
        this.awaitsBaseline = log.isResumed();
        this.listener = context.registerService(QuorumListener.class, this::quorumChanged, null);
        if (log.localId() != 0) {
            timer.scheduleWithFixedDelay(this::pollLinks, 1, 1, TimeUnit.SECONDS);
        }
    }

    @Deactivate
    void close() {
        timer.shutdownNow();
        listener.unregister();
    }

    /** Records on the calling thread, so that the loss of a member precedes the fencing that it triggers. */
    private void quorumChanged(QuorumStatus status) {
        if (log.localId() == 0 || log.isNodeStopping()) {
            return;
        }
        if (log.engine().equals("totem")) { // the corosync engine would have to ask its daemon
            pollLinks();
        }
        synchronized (membership) {
            log.setView(status.ring().sequence());
            if (awaitsBaseline) {
                membership.assume(status);
            } else {
                membership.observe(status, System.nanoTime());
            }
            awaitsBaseline = false;
        }
    }

    private void pollLinks() {
        var present = ring;
        if (present != null && !log.isNodeStopping()) {
            synchronized (links) {
                links.observe(present.status(), this::hasAnnounced, System.nanoTime());
                quarantines.observe(present.quarantined(), System.nanoTime());
            }
        }
    }

    /** Notes that a node has announced its stop. */
    void announced(int nodeId) {
        synchronized (membership) {
            membership.announced(nodeId);
        }
    }

    private boolean hasAnnounced(int nodeId) {
        synchronized (membership) {
            return membership.hasAnnounced(nodeId);
        }
    }
}
