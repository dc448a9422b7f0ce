package org.quorate.metrics.scrape;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.quorate.input.Excerpt;
import org.quorate.spi.metrics.DurationHistogram;
import org.quorate.spi.metrics.MetricSink;

/** Validates and keeps the series of one call of a source. */
final class SeriesBuffer implements MetricSink {
    static final int MAX_SERIES = 10_000;
    private static final int MAX_TEXT_CHARS = 512;
    private static final int MAX_LABELS = 16;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]{0,127}");
    private static final Pattern RESERVED_PREFIX = Pattern.compile("(quorate|ha_cluster|jvm|process)_.*");
    private static final Pattern RESERVED_SUFFIX = Pattern.compile(".*_(total|count|sum|bucket|created)");
    private static final String TOTAL = "_total";

    private enum Type {
        GAUGE,
        COUNTER,
        HISTOGRAM
    }

    private record Family(Type type, String help, List<String> labelNames, Map<Labels, DataPointSnapshot> series) {}

    private final boolean builtIn;

    /** By name; that of a counter lacks its suffix, as in the Prometheus client. */
    private final Map<String, Family> families = new TreeMap<>();

    private int size;

    /** @param builtIn whether the source may use the reserved prefixes */
    SeriesBuffer(boolean builtIn) {
        this.builtIn = builtIn;
    }

    @Override
    public void gauge(String name, String help, double value, String... labels) {
        add(Type.GAUGE, name, help, labels, parsed -> new GaugeDataPointSnapshot(value, parsed, null));
    }

    @Override
    public void counter(String name, String help, double value, String... labels) {
        require(name.endsWith(TOTAL), name, "the name of a counter must end in " + TOTAL);
        require(value >= 0, name, "the value of a counter must be 0 or more");
        var family = name.substring(0, name.length() - TOTAL.length());
        add(Type.COUNTER, family, help, labels, parsed -> new CounterDataPointSnapshot(value, parsed, null, 0));
    }

    @Override
    public void histogram(String name, String help, DurationHistogram histogram, String... labels) {
        require(name.endsWith("_seconds"), name, "the name of a histogram must end in _seconds");
        add(
                Type.HISTOGRAM,
                name,
                help,
                labels,
                parsed -> HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(
                                ClassicHistogramBuckets.of(histogram.upperBounds(), histogram.counts()))
                        .sum(histogram.sumSeconds())
                        .labels(parsed)
                        .build());
    }

    private synchronized void add(
            Type type, String name, String help, String[] labels, Function<Labels, DataPointSnapshot> point) {
        require(NAME.matcher(name).matches(), name, "a name must match " + NAME);
        require(!RESERVED_SUFFIX.matcher(name).matches(), name, "the suffix is reserved for another metric type");
        require(builtIn || !RESERVED_PREFIX.matcher(name).matches(), name, "the prefix is reserved; use your own");
        require(
                !help.isBlank() && help.length() <= MAX_TEXT_CHARS,
                name,
                "the help text must have 1 to " + MAX_TEXT_CHARS + " characters");
        require(size < MAX_SERIES, name, "a source may report at most " + MAX_SERIES + " series");
        var parsed = parse(name, labels);
        var labelNames = parsed.stream().map(label -> label.getName()).toList();
        var family = families.computeIfAbsent(name, _ -> new Family(type, help, labelNames, new HashMap<>()));
        require(
                family.type == type,
                name,
                "it is already a " + family.type.name().toLowerCase(Locale.ROOT));
        require(family.labelNames.equals(labelNames), name, "it already has the labels " + family.labelNames);
        require(family.series.putIfAbsent(parsed, point.apply(parsed)) == null, name, "a series is reported twice");
        size++;
    }

    private static Labels parse(String metric, String[] labels) {
        require(
                labels.length % 2 == 0 && labels.length <= 2 * MAX_LABELS,
                metric,
                "labels must be at most " + MAX_LABELS + " pairs of a name and a value");
        for (int i = 0; i < labels.length; i += 2) {
            var name = Objects.requireNonNull(labels[i], "label name");
            var value = Objects.requireNonNull(labels[i + 1], "label value");
            require(
                    NAME.matcher(name).matches() && !name.equals("le") && !name.equals("quantile"),
                    metric,
                    "a label name must match " + NAME + ", and must not be le or quantile");
            require(
                    value.length() <= MAX_TEXT_CHARS,
                    metric,
                    "a label value may have at most " + MAX_TEXT_CHARS + " characters");
        }
        return Labels.of(labels);
    }

    private static void require(boolean condition, String metric, String problem) {
        if (!condition) {
            throw new IllegalArgumentException("metric " + Excerpt.of(metric, 128) + ": " + problem);
        }
    }

    /** Returns the metrics by name. */
    synchronized Map<String, MetricSnapshot> metrics() {
        var metrics = new TreeMap<String, MetricSnapshot>();
        families.forEach((name, family) -> metrics.put(name, snapshot(name, family)));
        return metrics;
    }

    private static MetricSnapshot snapshot(String name, Family family) {
        var series = family.series.values();
        return switch (family.type) {
            case GAUGE -> {
                var builder = GaugeSnapshot.builder().name(name).help(family.help);
                series.forEach(point -> builder.dataPoint((GaugeDataPointSnapshot) point));
                yield builder.build();
            }
            case COUNTER -> {
                var builder = CounterSnapshot.builder().name(name).help(family.help);
                series.forEach(point -> builder.dataPoint((CounterDataPointSnapshot) point));
                yield builder.build();
            }
            case HISTOGRAM -> {
                var builder = HistogramSnapshot.builder().name(name).help(family.help);
                series.forEach(point -> builder.dataPoint((HistogramDataPointSnapshot) point));
                yield builder.build();
            }
        };
    }
}
