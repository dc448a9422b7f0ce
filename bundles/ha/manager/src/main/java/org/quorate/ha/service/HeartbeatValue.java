package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Duration;
import java.util.Arrays;
import org.quorate.status.ClusterStatus;

/** Carries HA's heartbeats as a status value, which is not stored and adds nothing to the history. Thread safe. */
final class HeartbeatValue {
    private static final String KEY = "ha-heartbeat";
    private static final long INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    private final ClusterStatus status;
    private long sentNanos = System.nanoTime() - INTERVAL_NANOS;

    HeartbeatValue(ClusterStatus status) {
        this.status = status;
    }

    /** Publishes a new value, unless the last one is recent. */
    synchronized void send() {
        long now = System.nanoTime();
        if (now - sentNanos >= INTERVAL_NANOS) {
            sentNanos = now;
            status.put(KEY, Long.toString(now).getBytes(US_ASCII));
        }
    }

    /** Returns a number that changes with each heartbeat of a node. */
    long of(int nodeId) {
        return status.value(nodeId, KEY).map(Arrays::hashCode).orElse(0);
    }
}
