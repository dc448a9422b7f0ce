package org.quorate.events;

import java.time.Duration;
import org.osgi.annotation.versioning.ProviderType;

/** Reads the events of all nodes from their logs. A feed belongs to one thread, holds no resources and needs no quorum. */
@ProviderType
public interface EventFeed {
    /**
     * Returns the next events with their causes, and moves the cursor past them. Each event is returned once, and the events of one node
     * in the order of recording. The events of an unreachable node follow when it returns.
     *
     * <p>The result is {@linkplain Timeline#truncated truncated} if a node may have deleted events that were not yet read. It has no
     * entries if the timeout has expired.
     *
     * @param timeout how long to wait for an event; a node that does not reply can prolong the call by up to 30 seconds
     */
    Timeline next(Duration timeout) throws InterruptedException;

    /** Returns the position after the events that {@link #next} has returned. */
    EventCursor cursor();
}
