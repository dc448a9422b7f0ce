package org.quorate.timeseries.export;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats points in Graphite's plaintext protocol and in InfluxDB's line protocol. No text can break a line or add a field. */
final class LineFormats {
    private static final Set<String> NOT_FOR_GRAPHITE = Set.of("template", "pid", "agent", "serial");

    private LineFormats() {}

    static List<String> graphite(String root, List<Point> points, long seconds) {
        var lines = new ArrayList<String>();
        for (var point : points) {
            var prefix = Stream.concat(point.object().stream(), point.group().stream())
                    .map(LineFormats::component)
                    .collect(Collectors.joining(".", root + ".", "."));
            new TreeMap<>(point.values()).forEach((key, value) -> {
                if (value instanceof Number number && !NOT_FOR_GRAPHITE.contains(key)) {
                    lines.add(prefix + component(key) + " " + plain(number) + " " + seconds + "\n");
                }
            });
        }
        return lines;
    }

    static List<String> influx(List<Point> points, long seconds) {
        return points.stream()
                .filter(point -> !point.values().isEmpty())
                .map(point -> series(point) + " " + fields(point.values()) + " " + seconds + "000000000\n")
                .toList();
    }

    private static String series(Point point) {
        var tags = new TreeMap<>(point.tags());
        if (point.group().size() > 1) {
            tags.put("instance", point.group().get(1));
        }
        var series = new StringBuilder(
                point.group().isEmpty() ? "system" : point.group().getFirst());
        tags.forEach((key, value) -> {
            if (!value.isEmpty()) {
                series.append(',').append(key).append('=');
                series.append(value.replaceAll("[\\p{Cntrl}\\\\]", "_").replaceAll("[,= ]", "\\\\$0"));
            }
        });
        return series.toString();
    }

    private static String fields(Map<String, ?> values) {
        return new TreeMap<>(values)
                .entrySet().stream()
                        .map(field -> field.getKey() + "="
                                + (field.getValue() instanceof Number number
                                        ? plain(number)
                                        : quoted(field.getValue())))
                        .collect(Collectors.joining(","));
    }

    private static String quoted(Object text) {
        return '"' + text.toString().replaceAll("\\p{Cntrl}", " ").replaceAll("[\"\\\\]", "\\\\$0") + '"';
    }

    private static String component(String name) {
        return name.replaceAll("[^A-Za-z0-9_-]", "-");
    }

    private static String plain(Number number) {
        return new BigDecimal(number.toString()).stripTrailingZeros().toPlainString();
    }
}
