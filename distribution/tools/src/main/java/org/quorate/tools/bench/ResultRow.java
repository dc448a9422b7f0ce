package org.quorate.tools.bench;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A metric and its results.
 *
 * @param quorate Quorate's median; empty if not measured, in which case the note may give the reason
 * @param peer the peer's result, if any
 * @param origin the source of the peer's result
 */
record ResultRow(
        Metric metric,
        List<Double> samples,
        OptionalDouble quorate,
        List<Double> peerSamples,
        OptionalDouble peer,
        Origin origin,
        Optional<String> note) {
    /** Whether a result was measured in this run, recorded on another machine, or recorded and scaled. */
    enum Origin {
        LIVE,
        RECORDED,
        SCALED
    }

    static List<ResultRow> of(List<Metric> rows, Measurements measurements, RecordedResults recorded) {
        return rows.stream().map(metric -> of(metric, measurements, recorded)).toList();
    }

    private static ResultRow of(Metric metric, Measurements measurements, RecordedResults recorded) {
        Series series = measurements.samples(Series.SCALED, metric.id()).isEmpty() ? Series.PEER : Series.SCALED;
        OptionalDouble peer = measurements.median(series, metric.id());
        return new ResultRow(
                metric,
                measurements.samples(Series.QUORATE, metric.id()),
                measurements.median(Series.QUORATE, metric.id()),
                measurements.samples(series, metric.id()),
                peer.isPresent() ? peer : recorded.value(metric.id()),
                peer.isEmpty() ? Origin.RECORDED : series == Series.PEER ? Origin.LIVE : Origin.SCALED,
                measurements.noteFor(metric.id()));
    }

    /** Returns Quorate's result divided by the peer's. */
    OptionalDouble ratio() {
        return quorate.isPresent() && peer.isPresent() && peer.getAsDouble() != 0
                ? OptionalDouble.of(quorate.getAsDouble() / peer.getAsDouble())
                : OptionalDouble.empty();
    }

    Optional<Boolean> met() {
        return quorate.isPresent() ? metric.target().met(quorate.getAsDouble(), peer) : Optional.empty();
    }
}
