package org.quorate.group.host;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.quorate.totem.DetectionStatus;

/** Totals since the start, and the current heartbeat timeout: written by the ring thread, read by any thread. */
final class Counters {
    /** What is counted; the keys are those of corosync's {@code stats.srp} where it has one. */
    enum Counter {
        TOKENS("orf_token_rx"),
        MULTICASTS("mcast_rx"),
        JOINS("memb_join_rx"),
        COMMIT_TOKENS("memb_commit_token_rx"),
        MERGE_DETECTS("memb_merge_detect_rx"),
        HOLD_CANCELS("token_hold_cancel_rx"),
        REPORTS("report_rx"),
        RELAYED("relayed_rx"),
        HEARTBEATS("heartbeat_rx"),
        HEARTBEAT_TIMEOUT("heartbeat_timeout_ms"),
        FALSE_EXCLUSIONS("false_exclusions"),
        STALLED("stalled_total_ms"),
        SENT("frames_tx"),
        RETRANSMITS("mcast_retx"),
        RINGS("operational_entered"),
        GATHERS("gather_entered"),
        TOKENS_LOST("operational_token_lost"),
        DROPPED_GARBAGE("rx_msg_dropped_garbage"),
        DROPPED_BYTE_ORDER("rx_msg_dropped_byte_order"),
        DROPPED_VERSION("rx_msg_dropped_version"),
        DROPPED_UNLISTED("rx_msg_dropped_unlisted"),
        DROPPED_SIZE("rx_msg_dropped_size"),
        DROPPED_FOREIGN("rx_msg_dropped_foreign"),
        DROPPED_UNAUTHENTICATED("rx_msg_dropped_unauthenticated"),
        DROPPED_MALFORMED("rx_msg_dropped_malformed"),
        DROPPED_REFLECTED("rx_msg_dropped_reflected"),
        DROPPED_REPEATED("rx_msg_dropped_repeated"),
        DROPPED_REPLAYED("rx_msg_dropped_replayed"),
        DROPPED_FORGED("rx_msg_dropped_forged"),
        DROPPED_STALE("rx_msg_dropped_stale"),
        DELIVERED("messages_delivered"),
        SUBMITTED("messages_submitted"),
        ROTATIONS("token_rotations"),
        ROTATION_NANOS("token_rotations_total_ns"),
        ROTATIONS_1("token_rotations_le_1ms"),
        ROTATIONS_5("token_rotations_le_5ms"),
        ROTATIONS_25("token_rotations_le_25ms"),
        ROTATIONS_125("token_rotations_le_125ms");

        private final String key;

        Counter(String key) {
            this.key = key;
        }
    }

    private static final Counter[] ALL = Counter.values();

    private static final Counter[] ROTATIONS_WITHIN = {
        Counter.ROTATIONS_1, Counter.ROTATIONS_5, Counter.ROTATIONS_25, Counter.ROTATIONS_125
    };
    private static final int[] WITHIN_MILLIS = {1, 5, 25, 125};

    private final AtomicLongArray values = new AtomicLongArray(ALL.length);

    /** One thread at a time. */
    void count(Counter counter) {
        int index = counter.ordinal();
        values.setRelease(index, values.getPlain(index) + 1);
    }

    /** One rotation of the token. On the ring thread only. */
    void rotated(long nanos) {
        count(Counter.ROTATIONS);
        set(Counter.ROTATION_NANOS, values.getPlain(Counter.ROTATION_NANOS.ordinal()) + nanos);
        for (int i = 0; i < ROTATIONS_WITHIN.length; i++) {
            if (nanos <= WITHIN_MILLIS[i] * 1_000_000L) {
                count(ROTATIONS_WITHIN[i]);
            }
        }
    }

    /** Records the state of the failure detection. On the ring thread only. */
    void detection(DetectionStatus status) {
        set(Counter.HEARTBEAT_TIMEOUT, TimeUnit.NANOSECONDS.toMillis(status.timeoutNanos()));
        set(Counter.FALSE_EXCLUSIONS, status.falseExclusions());
        set(Counter.STALLED, TimeUnit.NANOSECONDS.toMillis(status.stalledNanos()));
    }

    /** On the ring thread only. */
    void set(Counter counter, long value) {
        values.setRelease(counter.ordinal(), value);
    }

    SortedMap<String, Long> snapshot() {
        var snapshot = new TreeMap<String, Long>();
        for (var counter : ALL) {
            snapshot.put(counter.key, values.getAcquire(counter.ordinal()));
        }
        return Collections.unmodifiableSortedMap(snapshot);
    }
}
