package org.quorate.fence;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The limit on how often devices fence nodes in the whole cluster.
 *
 * @param count the maximum number of fence actions within the window; 0 if there is no limit
 * @param recent the actions within the window, oldest first; recorded only while there is a limit
 * @param refusal why further actions are refused; empty if they are not
 */
public record FenceLimit(int count, Duration window, List<Entry> recent, String refusal) {
    /** Copies the entries. */
    public FenceLimit {
        recent = List.copyOf(recent);
    }

    /**
     * One fence action, including its retries.
     *
     * @param confirmed false while it is under way, or if its outcome is unknown
     */
    public record Entry(String node, Instant time, boolean confirmed) {}
}
