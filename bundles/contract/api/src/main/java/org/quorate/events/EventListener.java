package org.quorate.events;

import org.osgi.annotation.versioning.ConsumerType;

/** Receives the events that this node records from now on. Register it as an OSGi service. {@link EventLog#follow} covers all nodes. */
@ConsumerType
@FunctionalInterface
public interface EventListener {
    /** Receives one event. Calls are ordered, on a thread of the listener's own. A listener that falls far behind misses events. */
    void recorded(Event event);
}
