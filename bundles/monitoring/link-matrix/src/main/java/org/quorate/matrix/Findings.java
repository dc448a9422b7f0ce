package org.quorate.matrix;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.ring.LinkMatrix.Row;
import org.quorate.ring.LinkMatrix.Telling;

/** Describes the links that are too slow, and those of which two nodes have different views. */
final class Findings {
    private static final double NANOS_OF_MILLI = 1e6;
    private static final int MAX_ROUND_TRIP_MILLIS = 5;
    private static final int PERCENT = 100;

    private final List<String> found = new ArrayList<>();

    private final Map<Direction, Cell> cells = new HashMap<>();
    private final Set<Integer> links = new TreeSet<>();

    private record Direction(int from, int to, int link) {}

    private Findings(List<Row> rows) {
        for (var row : rows) {
            for (var cell : row.cells()) {
                cells.putIfAbsent(new Direction(row.nodeId(), cell.nodeId(), cell.link()), cell);
                links.add(cell.link());
            }
        }
    }

    /** Ordered by pair and link. */
    static List<String> of(List<Row> rows) {
        var findings = new Findings(rows);
        for (int a = 0; a < rows.size(); a++) {
            for (int b = a + 1; b < rows.size(); b++) {
                findings.pair(rows.get(a), rows.get(b));
            }
        }
        return findings.found;
    }

    private void pair(Row a, Row b) {
        if (a.telling() != Telling.TELLS && b.telling() != Telling.TELLS) {
            return;
        }
        for (int link : links) {
            var there = cell(a, b, link);
            var back = cell(b, a, link);
            if (there.isPresent() && back.isPresent()) {
                both(a, there.get(), b, back.get());
            } else {
                there.ifPresent(cell -> one(a, b, cell));
                back.ifPresent(cell -> one(b, a, cell));
            }
            Stream.concat(there.stream(), back.stream())
                    .filter(Findings::isSlow)
                    .max(Comparator.comparingLong(Cell::roundTripNanos))
                    .ifPresent(cell -> say(
                            cell,
                            "the round trip between " + a.name() + " and " + b.name() + " takes " + millis(cell)
                                    + "; it should be below " + MAX_ROUND_TRIP_MILLIS + " ms"));
        }
    }

    static boolean isSlow(Cell cell) {
        return cell.connected() && cell.measured() && cell.roundTripNanos() > MAX_ROUND_TRIP_MILLIS * NANOS_OF_MILLI;
    }

    private Optional<Cell> cell(Row from, Row to, int link) {
        return Optional.ofNullable(cells.get(new Direction(from.nodeId(), to.nodeId(), link)));
    }

    private void both(Row a, Cell there, Row b, Cell back) {
        if (!there.measured() || !back.measured()) {
            return;
        }
        if (there.heard() != back.heard()) {
            var hearing = there.heard() ? a : b;
            var deaf = there.heard() ? b : a;
            say(
                    there,
                    hearing.name() + " receives from " + deaf.name() + ", " + deaf.name() + " does not receive from "
                            + hearing.name());
        } else if (there.connected() != back.connected()) {
            var reaching = there.connected() ? a : b;
            var failing = there.connected() ? b : a;
            say(
                    there,
                    reaching.name() + " reaches " + failing.name() + ", " + failing.name() + " does not reach "
                            + reaching.name());
        }
        if (!there.connected() || !back.connected()) {
            return;
        }
        if (there.mtuBytes() != back.mtuBytes()) {
            say(
                    there,
                    "packets of " + there.mtuBytes() + " bytes arrive from " + a.name() + " at " + b.name() + ", of "
                            + back.mtuBytes() + " from " + b.name() + " at " + a.name());
        }
        if (Changes.timesDiffer(there, back)) {
            say(
                    there,
                    "the round trip from " + a.name() + " to " + b.name() + " takes " + millis(there) + ", from "
                            + b.name() + " to " + a.name() + " " + millis(back));
        }
        if (Changes.lossDiffers(there, back)) {
            say(
                    there,
                    a.name() + " loses " + percent(there) + " of its pings to " + b.name() + ", " + b.name() + " loses "
                            + percent(back) + " of its pings to " + a.name());
        }
    }

    /** The other one tells nothing. */
    private void one(Row a, Row b, Cell cell) {
        if (cell.measured() && cell.heard() && !cell.connected()) {
            say(cell, a.name() + " receives from " + b.name() + ", but gets no replies from it");
        }
    }

    private void say(Cell cell, String what) {
        found.add("link " + cell.link() + ": " + what);
    }

    private static String millis(Cell cell) {
        return String.format(Locale.ROOT, "%.3f ms", cell.roundTripNanos() / NANOS_OF_MILLI);
    }

    private static String percent(Cell cell) {
        return Math.round(PERCENT * cell.lossShare()) + "%";
    }
}
