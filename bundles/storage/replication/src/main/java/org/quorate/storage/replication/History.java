package org.quorate.storage.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The numbers of the states from which a guest's disks descend, such as {@code 1-40,44-}. The last range is open. A recovery from state 40
 * abandons the later states, and opens a new range.
 */
record History(List<Range> ranges) {
    static final History FIRST = new History(List.of(new Range(1, Range.OPEN)));

    /** A copy from before this many recoveries counts as diverged. */
    private static final int MAX_RANGES = 64;

    record Range(long first, long last) {
        static final long OPEN = Long.MAX_VALUE;
    }

    /** Throws {@link IllegalArgumentException} for invalid text. */
    static History parse(String text) {
        if (!text.matches("([0-9]{1,18}-[0-9]{1,18},){0," + MAX_RANGES + "}[0-9]{1,18}-")) {
            throw new IllegalArgumentException("invalid history '" + text + "'");
        }
        return new History(Stream.of(text.split(",", -1))
                .map(range -> range.split("-", -1))
                .map(ends ->
                        new Range(Long.parseLong(ends[0]), ends[1].isEmpty() ? Range.OPEN : Long.parseLong(ends[1])))
                .toList());
    }

    /** Returns the first number since the last recovery. */
    long branch() {
        return ranges.getLast().first();
    }

    /**
     * Returns whether the disks have all writes of a state.
     *
     * @param number 0 if it is unknown, as for a copy of release 0.2, which is an ancestor until the first recovery
     */
    boolean contains(long branch, long number) {
        return number == 0
                ? equals(FIRST)
                : ranges.stream()
                        .anyMatch(range -> range.first() == branch && number >= branch && number <= range.last());
    }

    /** Returns the history of disks that continue from a state of the open range, with the numbers from {@code next} on. */
    History continuedFrom(long number, long next) {
        var kept = new ArrayList<>(ranges.subList(Math.max(0, ranges.size() - MAX_RANGES), ranges.size() - 1));
        if (number >= branch()) {
            kept.add(new Range(branch(), number));
        }
        kept.add(new Range(next, Range.OPEN));
        return new History(List.copyOf(kept));
    }

    String text() {
        return ranges.stream()
                .map(range -> range.first() + "-" + (range.last() == Range.OPEN ? "" : range.last()))
                .collect(Collectors.joining(","));
    }
}
