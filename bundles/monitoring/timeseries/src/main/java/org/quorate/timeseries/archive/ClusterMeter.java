package org.quorate.timeseries.archive;

import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.ring.LinkStatus;
import org.quorate.timeseries.measurement.Kind;
import org.quorate.timeseries.measurement.Measurement;

/** Derives the cluster's measurement from data that this node already has, so it sends nothing. Not thread safe. */
final class ClusterMeter {
    static final String NAME = "cluster";

    private static final double NANOS_PER_SECOND = 1e9;

    private final Map<Integer, DoubleSummaryStatistics> roundTrips = new HashMap<>();
    private Rotations previous = Rotations.NONE;
    private Rotations period = Rotations.NONE;

    private record Rotations(long count, long nanos) {
        static final Rotations NONE = new Rotations(0, 0);
    }

    /** Adds a sample of the ring's counters and links. */
    void add(Map<String, Long> counters, List<LinkStatus> links, int localNodeId) {
        var total = new Rotations(
                counters.getOrDefault("token_rotations", 0L), counters.getOrDefault("token_rotations_total_ns", 0L));
        long count = total.count() - previous.count();
        long nanos = total.nanos() - previous.nanos();
        // The first sample has no start, and the counters restart with the engine.
        if (previous.count() > 0 && count > 0 && nanos > 0) {
            period = new Rotations(period.count() + count, period.nanos() + nanos);
        }
        previous = total;

        var slowest = new HashMap<Integer, Long>();
        for (var link : links) {
            link.quality()
                    .filter(quality -> link.connected() && link.nodeId() != localNodeId && quality.roundTripNanos() > 0)
                    .ifPresent(quality -> slowest.merge(link.link(), quality.roundTripNanos(), Math::max));
        }
        slowest.forEach((link, time) -> roundTrips
                .computeIfAbsent(link, _ -> new DoubleSummaryStatistics())
                .accept(time / NANOS_PER_SECOND));
    }

    /** Combines the samples with the nodes' averages for the same period, and starts the next period. */
    Measurement drain(List<Measurement> averages) {
        var values = new HashMap<String, Double>();
        var load = ofNodes(averages, "loadavg");
        if (load.getCount() > 0) {
            values.put("loadavg", load.getAverage());
            values.put("loadmax", load.getMax());
        }
        for (var column : List.of("memused", "memtotal")) {
            var memory = ofNodes(averages, column);
            if (memory.getCount() > 0) {
                values.put(column, memory.getSum());
            }
        }
        if (period.count() > 0) {
            values.put("rotation", period.nanos() / NANOS_PER_SECOND / period.count());
        }
        roundTrips.forEach((link, times) -> values.put("link" + link, times.getAverage()));
        period = Rotations.NONE;
        roundTrips.clear();
        return new Measurement(Kind.CLUSTER, NAME, values);
    }

    private static DoubleSummaryStatistics ofNodes(List<Measurement> averages, String column) {
        return averages.stream()
                .filter(measurement -> measurement.kind() == Kind.NODE)
                .map(measurement -> measurement.values().get(column))
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue)
                .summaryStatistics();
    }
}
