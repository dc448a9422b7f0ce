package org.quorate.spi.command;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats rows of text in aligned columns; the last column is not padded. Not thread safe. */
public final class Table {
    private final List<List<String>> rows = new ArrayList<>();

    /** Creates a table with the given column titles. */
    public Table(String... titles) {
        rows.add(List.of(titles));
    }

    /** Replaces control characters with {@code ?}, so that text from other nodes or users cannot control the terminal. */
    public static String printable(String text) {
        return text.codePoints()
                .mapToObj(point -> Character.isISOControl(point) ? "?" : Character.toString(point))
                .collect(Collectors.joining());
    }

    /** Appends a row, which must have one cell per column. */
    public void row(String... cells) {
        rows.add(List.of(cells));
    }

    @Override
    public String toString() {
        int columns = rows.getFirst().size();
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        var text = new StringBuilder();
        for (List<String> row : rows) {
            for (int i = 0; i < columns - 1; i++) {
                String cell = row.get(i);
                text.append(cell).repeat(' ', widths[i] - cell.length() + 2);
            }
            text.append(row.getLast()).append('\n');
        }
        return text.toString();
    }
}
