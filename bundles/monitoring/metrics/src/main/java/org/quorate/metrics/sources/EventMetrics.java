package org.quorate.metrics.sources;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.quorate.events.Event;
import org.quorate.events.EventListener;
import org.quorate.events.EventLog;
import org.quorate.events.EventTypes;
import org.quorate.spi.metrics.DurationHistogram;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Counts the events of this node. While there is no event log, nothing is counted, so the series are omitted. */
@Component(immediate = true)
public final class EventMetrics implements MetricSource, EventListener {
    private final Map<String, Long> counts = new ConcurrentHashMap<>();
    private final DurationHistogram fencing = DurationHistogram.withBounds(1, 2.5, 5, 10, 30, 60, 120, 300);
    private final DurationHistogram recovery = DurationHistogram.withBounds(1, 2.5, 5, 10, 30, 60, 120, 300);
    private final DurationHistogram swaps = DurationHistogram.withBounds(0.05, 0.25, 1, 2.5, 10, 30);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    volatile @Nullable EventLog log;

    /** Created by the component runtime. */
    @Activate
    public EventMetrics() {}

    @Override
    public void recorded(Event event) {
        switch (event.type()) {
            case EventTypes.FENCE_CONFIRMED, EventTypes.FENCE_FAILED -> count(event, fencing);
            case EventTypes.PLUGIN_SWAPPED, EventTypes.PLUGIN_FAILED -> count(event, swaps);
            case EventTypes.HA_RECOVERED -> count(event, recovery);
            case EventTypes.QUORUM_LOST, EventTypes.MEMBER_JOINED, EventTypes.MEMBER_LEFT, EventTypes.MEMBER_LOST ->
                counts.merge(event.type(), 1L, Long::sum);
            default -> {}
        }
    }

    private void count(Event event, DurationHistogram durations) {
        counts.merge(event.type(), 1L, Long::sum);
        long millis = event.what().number(EventTypes.DURATION, -1);
        if (millis >= 0) {
            durations.record(Duration.ofMillis(millis));
        }
    }

    @Override
    public void collect(MetricSink sink) {
        if (log == null) {
            return;
        }
        sink.counter("quorate_quorum_lost_total", "Times that this node lost quorum.", total(EventTypes.QUORUM_LOST));
        Map.of("joined", EventTypes.MEMBER_JOINED, "left", EventTypes.MEMBER_LEFT, "lost", EventTypes.MEMBER_LOST)
                .forEach((cause, type) -> sink.counter(
                        "quorate_membership_changes_total",
                        "Nodes that joined, left (announced their departure) or were lost (failed).",
                        total(type),
                        "cause",
                        cause));
        Map.of("confirmed", EventTypes.FENCE_CONFIRMED, "failed", EventTypes.FENCE_FAILED)
                .forEach((result, type) -> sink.counter(
                        "quorate_fence_requests_total",
                        "Fencing by this node: confirmed or failed.",
                        total(type),
                        "result",
                        result));
        Map.of("ok", EventTypes.PLUGIN_SWAPPED, "failed", EventTypes.PLUGIN_FAILED)
                .forEach((result, type) -> sink.counter(
                        "quorate_plugin_swap_total",
                        "Plugins installed, replaced or removed: ok or failed.",
                        total(type),
                        "result",
                        result));
        sink.histogram("quorate_fence_seconds", "Duration of fencing by this node.", fencing);
        sink.histogram(
                "quorate_ha_recovery_seconds",
                "On the master: time from the wait for fencing to the new assignment of a service.",
                recovery);
        sink.histogram("quorate_plugin_swap_seconds", "Duration of a change of a plugin.", swaps);
    }

    private double total(String type) {
        return counts.getOrDefault(type, 0L).doubleValue();
    }
}
