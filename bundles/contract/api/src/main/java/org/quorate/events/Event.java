package org.quorate.events;

import java.time.Instant;

/**
 * An occurrence that a node has recorded.
 *
 * @param id identifies the event in the cluster; opaque
 * @param time the wall clock of the recording node
 * @param clock a hybrid logical clock in microseconds since the epoch; it increases with each event of a node, even if the wall clock is
 *     set back
 * @param view the sequence number of the ring that the node was in; 0 if there was none
 * @param node the name of the recording node
 */
public record Event(String id, Instant time, long clock, long view, String node, Occurrence what) {
    /** Returns the type of the occurrence. */
    public String type() {
        return what.type();
    }
}
