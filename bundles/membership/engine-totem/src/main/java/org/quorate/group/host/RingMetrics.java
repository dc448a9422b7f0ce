package org.quorate.group.host;

import java.util.concurrent.TimeUnit;
import org.quorate.spi.metrics.DurationHistogram;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.totem.DetectionStatus;

/** The timings of the ring. Written by the ring thread, and read by any thread. */
final class RingMetrics {
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final DurationHistogram rotations =
            DurationHistogram.withBounds(0.00025, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.125, 0.5, 1);
    private final DurationHistogram formations =
            DurationHistogram.withBounds(0.01, 0.05, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60);

    private volatile boolean forming;
    private volatile long formingSinceNanos;
    private volatile DetectionStatus detection = new DetectionStatus(0, 0, 0, 0, 0);

    void detection(DetectionStatus status) {
        detection = status;
    }

    void rotated(long nanos) {
        rotations.recordNanos(nanos);
    }

    /** Notes the start of a gather phase. Further ones before the next ring belong to the same formation. */
    void gathering(long nowNanos) {
        if (!forming) {
            formingSinceNanos = nowNanos;
            forming = true;
        }
    }

    void installed(long nowNanos) {
        if (forming) {
            formations.recordNanos(nowNanos - formingSinceNanos);
            forming = false;
        }
    }

    void collect(MetricSink sink, Outgoing outgoing, long nowNanos) {
        sink.histogram(
                "quorate_token_rotation_seconds",
                "Token rotations without a token hold; an idle ring has few.",
                rotations);
        sink.histogram("quorate_membership_forming_seconds", "Time from the gather phase to a new ring.", formations);
        sink.flag(
                "quorate_membership_stuck",
                "Whether a ring has been forming for more than 60 s.",
                forming && nowNanos - formingSinceNanos > STUCK_NANOS);
        sink.gauge(
                "quorate_heartbeat_timeout_seconds",
                "Silence after which this node declares a member failed; 0 without heartbeats.",
                detection.timeoutNanos() / 1e9);
        sink.counter(
                "quorate_false_exclusions_total",
                "Exclusions of members that were alive.",
                detection.falseExclusions());
        sink.counter(
                "quorate_ring_stalled_seconds_total",
                "Time by which the ring thread was late.",
                detection.stalledNanos() / 1e9);
        sink.gauge("quorate_send_queue_messages", "Messages that wait for the ring thread.", outgoing.size());
        sink.counter(
                "quorate_flow_control_blocked_seconds_total",
                "Time that senders have waited for room in the send queue.",
                outgoing.blockedNanos() / 1e9);
    }
}
