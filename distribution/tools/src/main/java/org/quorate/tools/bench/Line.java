package org.quorate.tools.bench;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A row with its figures.
 *
 * @param ours the median; absent if it was not measured, and then the note says why
 * @param peer absent if there is none
 * @param origin of the peer's figure
 */
record Line(
        Row row,
        List<Double> samples,
        OptionalDouble ours,
        List<Double> peerSamples,
        OptionalDouble peer,
        Origin origin,
        Optional<String> note) {
    /** Measured in this run, on another machine, or there and scaled to this one. */
    enum Origin {
        LIVE,
        RECORDED,
        SCALED
    }

    static List<Line> of(List<Row> rows, Figures figures, Recorded recorded) {
        return rows.stream().map(row -> of(row, figures, recorded)).toList();
    }

    private static Line of(Row row, Figures figures, Recorded recorded) {
        Side side = figures.samples(Side.SCALED, row.id()).isEmpty() ? Side.PEER : Side.SCALED;
        OptionalDouble peer = figures.median(side, row.id());
        return new Line(
                row,
                figures.samples(Side.OURS, row.id()),
                figures.median(Side.OURS, row.id()),
                figures.samples(side, row.id()),
                peer.isPresent() ? peer : recorded.figure(row.id()),
                peer.isEmpty() ? Origin.RECORDED : side == Side.PEER ? Origin.LIVE : Origin.SCALED,
                figures.noteFor(row.id()));
    }

    /** Ours in terms of the peer's. */
    OptionalDouble ratio() {
        return ours.isPresent() && peer.isPresent() && peer.getAsDouble() != 0
                ? OptionalDouble.of(ours.getAsDouble() / peer.getAsDouble())
                : OptionalDouble.empty();
    }

    Optional<Boolean> met() {
        return ours.isPresent() ? row.aim().met(ours.getAsDouble(), peer) : Optional.empty();
    }
}
