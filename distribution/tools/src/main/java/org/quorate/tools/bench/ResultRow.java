package org.quorate.tools.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A metric and its results.
 *
 * @param features the value of {@code --features} to which the row applies
 * @param quorate Quorate's median; empty if not measured, in which case the note may give the reason
 * @param peer the peer's result, if any
 * @param origin the source of the peer's result
 */
record ResultRow(
        Metric metric,
        Optional<String> features,
        List<Double> samples,
        OptionalDouble quorate,
        List<Double> peerSamples,
        OptionalDouble peer,
        Origin origin,
        Optional<String> note) {
    /** Whether a result was measured in this run or recorded on another machine. */
    enum Origin {
        LIVE,
        RECORDED
    }

    /** Returns a row for each metric and feature list. */
    static List<ResultRow> of(BenchOptions options, Measurements measurements, RecordedResults recorded) {
        List<ResultRow> rows = new ArrayList<>();
        for (Series series : options.quorateSeries()) {
            for (Metric metric : Metric.of(options)) {
                OptionalDouble peer = measurements.median(Series.PEER, metric.id());
                rows.add(new ResultRow(
                        metric,
                        options.features(series),
                        measurements.samples(series, metric.id()),
                        measurements.median(series, metric.id()),
                        measurements.samples(Series.PEER, metric.id()),
                        peer.isPresent() ? peer : recorded.value(metric.id()),
                        peer.isPresent() ? Origin.LIVE : Origin.RECORDED,
                        measurements.noteFor(metric.id())));
            }
        }
        return rows;
    }

    /** Returns Quorate's result divided by the peer's. */
    OptionalDouble ratio() {
        return quorate.isPresent() && peer.isPresent() && peer.getAsDouble() != 0
                ? OptionalDouble.of(quorate.getAsDouble() / peer.getAsDouble())
                : OptionalDouble.empty();
    }

    String heading() {
        return metric.heading()
                + features.map(list -> " (features: " + list + ")").orElse("");
    }
}
