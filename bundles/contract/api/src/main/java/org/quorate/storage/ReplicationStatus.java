package org.quorate.storage;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of a replication job on the node of its guest.
 *
 * @param lastSync the point in time that the last complete copy shows
 * @param lastTry when the last run began
 * @param nextSync when the next run is due; empty if there is none
 * @param failures the number of runs that have failed since the last success
 * @param duration how long the last run took
 * @param bytes the disk data that the last successful run sent
 * @param error why the last run failed, or why the job cannot run
 */
public record ReplicationStatus(
        String id,
        long guest,
        String target,
        boolean enabled,
        boolean running,
        Optional<Instant> lastSync,
        Optional<Instant> lastTry,
        Optional<Instant> nextSync,
        int failures,
        Duration duration,
        long bytes,
        Optional<String> error) {}
