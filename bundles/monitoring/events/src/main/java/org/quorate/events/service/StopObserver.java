package org.quorate.events.service;

import java.util.concurrent.atomic.AtomicBoolean;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;

/** Records the beginning of the node's stop, while the ring still runs. */
@Component(service = StopObserver.class, immediate = true)
public final class StopObserver {
    private final BundleContext context;
    private final Recorder log;
    private final SynchronousBundleListener listener = this::bundleChanged;
    private final AtomicBoolean seen = new AtomicBoolean();
    private volatile Runnable announcement = () -> {};

    /** Starts to listen. */
    @Activate
    public StopObserver(BundleContext context, @Reference Recorder log) {
        this.context = context;
        this.log = log;
        context.addBundleListener(listener);
    }

    @Deactivate
    void close() {
        context.removeBundleListener(listener);
    }

    /** Sets the non-blocking task that announces the stop to the other nodes. */
    void onStop(Runnable task) {
        announcement = task;
    }

    private void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPING && log.isNodeStopping() && seen.compareAndSet(false, true)) {
            log.record(Occurrence.of(EventTypes.NODE_STOPPING, Severity.INFO, "the node is stopping"));
            announcement.run();
        }
    }
}
