package org.quorate.operations.terminal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/** Fits a table into a width. Long cells wrap. A column for which no room is left goes below each row, with its title. */
final class TableLayout {
    private static final int GAP = 2;
    private static final int MAX_UNWRAPPED = 24;
    private static final String DETAIL_INDENT = "    ";

    /** The share of the cells whose words must fit. A few long names break, rather than move their column below the rows. */
    private static final double MOST = 0.9;

    /** The columns that stay longest. */
    private static final Pattern ESSENTIAL = Pattern.compile("(?i)name|node|type|state|status|health");

    private final List<String> titles;
    private final List<List<String>> rows;
    private final int limit;
    private final Colors colors;
    private final List<Integer> shown = new ArrayList<>();
    private final Set<Integer> below = new TreeSet<>();
    private final int[] natural;
    private final int[] widths;

    TableLayout(List<String> titles, List<List<String>> rows, int limit, Colors colors) {
        this.titles = titles;
        this.rows = rows;
        this.limit = limit;
        this.colors = colors;
        natural = new int[titles.size()];
        widths = new int[titles.size()];
        for (int i = 0; i < titles.size(); i++) {
            shown.add(i);
            natural[i] = measure(i, Lines::width, 1);
            int words = measure(i, Lines::unbreakable, i == 0 ? 1 : MOST);
            widths[i] = Math.min(limit, Math.max(words, Math.min(natural[i], MAX_UNWRAPPED)));
        }
        while (room() < 0) {
            Integer moved = shown.stream()
                    .skip(1)
                    .filter(column -> natural[column] > MAX_UNWRAPPED)
                    .max(Comparator.comparingInt(column -> natural[column]))
                    .or(() -> shown.reversed().stream()
                            .filter(column -> column > 0
                                    && !ESSENTIAL.matcher(titles.get(column)).matches())
                            .min(Comparator.comparingLong(this::filledCells)))
                    .orElse(shown.getLast());
            shown.remove(moved);
            below.add(moved);
        }
        while (room() > 0 && shown.stream().anyMatch(column -> widths[column] < natural[column])) {
            shown.stream()
                    .filter(column -> widths[column] < natural[column])
                    .min(Comparator.comparingInt(column -> widths[column]))
                    .ifPresent(column -> widths[column]++);
        }
    }

    /** Returns the width that is enough for the title and for a share of the cells. */
    private int measure(int column, ToIntFunction<String> width, double share) {
        int[] sorted = rows.stream()
                .map(row -> row.get(column))
                .mapToInt(width)
                .sorted()
                .toArray();
        return Math.max(
                Lines.width(titles.get(column)),
                rows.isEmpty() ? 0 : sorted[(int) Math.ceil(share * sorted.length) - 1]);
    }

    private long filledCells(int column) {
        return rows.stream().filter(row -> !isEmpty(row.get(column))).count();
    }

    private static boolean isEmpty(String cell) {
        return cell.isEmpty() || cell.equals("-");
    }

    private int room() {
        return limit - shown.stream().mapToInt(column -> widths[column] + GAP).sum() + GAP;
    }

    /** Returns the lines, without trailing spaces. */
    List<String> lines() {
        var lines = new ArrayList<String>();
        cells(
                titles.stream().map(title -> title.toUpperCase(Locale.ROOT)).toList(),
                (_, text) -> colors.bold(text),
                lines);
        for (var row : rows) {
            cells(row, colors::value, lines);
            details(row, lines);
        }
        return lines;
    }

    private void cells(List<String> row, BinaryOperator<String> paint, List<String> lines) {
        var wrapped = shown.stream()
                .map(column -> Lines.wrapCell(row.get(column), widths[column]))
                .toList();
        int height = wrapped.stream().mapToInt(List::size).max().orElse(0);
        for (int level = 0; level < height; level++) {
            var line = new StringBuilder();
            for (int i = 0; i < shown.size(); i++) {
                var text = level < wrapped.get(i).size() ? wrapped.get(i).get(level) : "";
                line.append(paint.apply(titles.get(shown.get(i)), text))
                        .repeat(' ', Math.max(0, widths[shown.get(i)] - Lines.width(text)) + GAP);
            }
            lines.add(line.toString().stripTrailing());
        }
    }

    /** Short values share a line. */
    private void details(List<String> row, List<String> lines) {
        int room = Math.max(1, limit - DETAIL_INDENT.length());
        int used = room;
        for (int column : below) {
            var value = row.get(column);
            if (isEmpty(value)) {
                continue;
            }
            var label = titles.get(column).toLowerCase(Locale.ROOT) + ": ";
            int width = Lines.width(label + value);
            var painted = label + colors.value(titles.get(column), value);
            if (used + GAP + width <= room) {
                lines.add(lines.removeLast() + " ".repeat(GAP) + painted);
                used += GAP + width;
            } else {
                (width <= room ? List.of(painted) : Lines.wrapCell(label + value, room))
                        .forEach(part -> lines.add(DETAIL_INDENT + part));
                used = width;
            }
        }
    }
}
