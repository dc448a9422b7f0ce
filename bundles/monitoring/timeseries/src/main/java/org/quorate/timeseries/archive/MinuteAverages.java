package org.quorate.timeseries.archive;

import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.timeseries.measurement.Kind;
import org.quorate.timeseries.measurement.Measurement;

/** Combines the measurements between two writes of the archives: the mean of each gauge, and the last value of each counter. */
final class MinuteAverages {
    private record Key(Kind kind, String name) {}

    private final Map<Key, Map<String, DoubleSummaryStatistics>> columns = new HashMap<>();
    private Map<Key, Measurement> previous = Map.of();

    /** Adds the measurements that have changed. That of a failed node stays published for five minutes, and must not count again. */
    void add(List<Measurement> measurements) {
        var current = new HashMap<Key, Measurement>();
        measurements.forEach(measurement -> current.put(new Key(measurement.kind(), measurement.name()), measurement));
        current.forEach((key, measurement) -> {
            if (!measurement.equals(previous.get(key))) {
                var statistics = columns.computeIfAbsent(key, _ -> new HashMap<>());
                measurement.values().forEach((column, value) -> {
                    if (Kind.isCounter(column)) {
                        statistics.remove(column);
                    }
                    statistics
                            .computeIfAbsent(column, _ -> new DoubleSummaryStatistics())
                            .accept(value);
                });
            }
        });
        previous = current;
    }

    /** Returns one measurement for each object, and starts the next period. */
    List<Measurement> drain() {
        var averages = columns.entrySet().stream()
                .map(object -> new Measurement(
                        object.getKey().kind(),
                        object.getKey().name(),
                        object.getValue().entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        column -> column.getValue().getAverage()))))
                .toList();
        columns.clear();
        return averages;
    }
}
