package org.quorate.operations.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table that has been read back from the text of a {@link Table}. Commands and renderers, also those of released plugins, return their
 * tables as text.
 *
 * @param indent the number of spaces before each line
 */
record TextTable(int indent, List<String> titles, List<List<String>> rows) {
    private static final int GAP = 2;
    private static final Pattern TITLE = Pattern.compile("\\S+(?: \\S+)*");
    private static final Pattern VALID_TITLE = Pattern.compile("[\\p{L}%][\\w ()%./-]*");

    /** Reads the table that begins with the first line. The layout must be exact: each column is as wide as its widest cell. */
    static Optional<TextTable> at(List<String> lines) {
        var header = TITLE.matcher(lines.getFirst()).results().toList();
        if (header.size() < 2
                || !header.stream()
                        .allMatch(title -> VALID_TITLE.matcher(title.group()).matches())) {
            return Optional.empty();
        }
        var starts = header.stream().map(MatchResult::start).toList();
        return read(lines, starts)
                .or(() -> starts.getFirst() > GAP // the first column may have no title
                        ? read(
                                lines,
                                Stream.concat(Stream.of(0), starts.stream()).toList())
                        : Optional.empty());
    }

    private static Optional<TextTable> read(List<String> lines, List<Integer> starts) {
        var rows = new ArrayList<List<String>>();
        for (var line : lines) {
            // The last line of a text may have lost its padding.
            boolean complete = line.length() >= starts.getLast()
                    || (rows.size() == lines.size() - 1 && line.length() > starts.get(1));
            var padded = line + " ".repeat(Math.max(0, starts.getLast() - line.length()));
            if (!complete
                    || !padded.substring(0, starts.getFirst()).isBlank()
                    || !starts.stream().skip(1).allMatch(start -> padded.startsWith(" ".repeat(GAP), start - GAP))) {
                break;
            }
            rows.add(IntStream.range(0, starts.size())
                    .mapToObj(i -> padded.substring(
                                    starts.get(i), i + 1 < starts.size() ? starts.get(i + 1) : padded.length())
                            .stripTrailing())
                    .toList());
        }
        boolean exact = !rows.isEmpty()
                && IntStream.range(0, starts.size() - 1)
                        .allMatch(i -> rows.stream()
                                .anyMatch(row -> row.get(i).length() + GAP == starts.get(i + 1) - starts.get(i)));
        return exact && (rows.size() > 1 || starts.getFirst() == 0)
                ? Optional.of(new TextTable(starts.getFirst(), rows.getFirst(), rows.subList(1, rows.size())))
                : Optional.empty();
    }
}
