package org.quorate.events.service;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.events.EventListener;

/** Binds the listeners. It is separate from the {@link Recorder}, so that a listener can reference the event log without a cycle. */
@Component(immediate = true)
public final class ListenerBindings {
    private final Listeners listeners;

    /** Creates the component. */
    @Activate
    public ListenerBindings(@Reference Recorder log) {
        this.listeners = log.listeners();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addListener(EventListener listener) {
        listeners.add(listener);
    }

    void removeListener(EventListener listener) {
        listeners.remove(listener);
    }
}
