package org.quorate.cli.api;

import static java.util.stream.Collectors.joining;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.operations.terminal.TerminalStyle;

/** Formats a list of objects as a table with one column per field, and an object as a table of keys and values. */
record TextTable(boolean border, boolean header, Optional<TerminalStyle> style) {
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    String of(JsonValue result, List<String> firstColumns) {
        return switch (result) {
            case JsonArray list when list.isEmpty() && style.isPresent() -> "The list is empty.\n";
            case JsonObject object
            when !object.isEmpty() && style.isPresent() -> style.get().restyle(fields(object));
            case JsonArray list
            when list.stream().allMatch(JsonObject.class::isInstance) -> ofObjects(list, firstColumns);
            case JsonArray list -> list.stream().map(item -> cell(item) + "\n").collect(joining());
            case JsonObject object ->
                format(
                        List.of("key", "value"),
                        new TreeMap<>(object)
                                .entrySet().stream()
                                        .map(field -> List.of(printable(field.getKey()), cell(field.getValue())))
                                        .toList());
            case JsonString text ->
                text.getString().lines().map(line -> printable(line) + "\n").collect(joining());
            default -> result.equals(JsonValue.NULL) ? "" : result + "\n";
        };
    }

    /** Returns one line per field, with nested objects indented, as the shell prints them. */
    private static String fields(JsonObject object) {
        return new TreeMap<>(object)
                .entrySet().stream()
                        .map(field -> printable(field.getKey()) + ":"
                                + (field.getValue() instanceof JsonObject nested
                                        ? "\n" + fields(nested).indent(2)
                                        : " " + cell(field.getValue()) + "\n"))
                        .collect(joining());
    }

    private String ofObjects(JsonArray list, List<String> first) {
        var columns = list.stream()
                .flatMap(item -> item.asJsonObject().keySet().stream())
                .distinct()
                .sorted(Comparator.<String>comparingInt(
                                name -> first.contains(name) ? first.indexOf(name) : first.size())
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        return format(
                columns,
                list.stream()
                        .map(item -> columns.stream()
                                .map(name -> cell(item.asJsonObject().getOrDefault(name, JsonValue.NULL)))
                                .toList())
                        .toList());
    }

    /** Returns a value on one line. Control characters are escaped, so that a user's text cannot control the terminal. */
    static String cell(JsonValue value) {
        return value.equals(JsonValue.NULL)
                ? ""
                : printable(value instanceof JsonString text ? text.getString() : value.toString());
    }

    private static String printable(String text) {
        return CONTROL.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group()) {
                            case "\n" -> "\\n";
                            case "\t" -> "\\t";
                            default -> "\\x%02x".formatted((int) found.group().charAt(0));
                        }));
    }

    private String format(List<String> columns, List<List<String>> body) {
        if (body.isEmpty()) {
            return "";
        }
        if (style.isPresent()) {
            return style.get().table(columns.stream().map(TextTable::printable).toList(), body);
        }
        var rows = new ArrayList<>(body);
        if (header) {
            rows.addFirst(columns.stream().map(TextTable::printable).toList());
        }
        var widths = IntStream.range(0, columns.size())
                .mapToObj(column -> rows.stream()
                        .mapToInt(row -> width(row.get(column)))
                        .max()
                        .orElseThrow())
                .toList();
        var lines = rows.stream().map(row -> line(row, widths)).toList();
        if (!border) {
            return String.join("", lines);
        }
        return rule("┌─", "─┬─", "─┐\n", "─", widths)
                + (header ? lines.getFirst() + rule("╞═", "═╪═", "═╡\n", "═", widths) : "")
                + String.join(rule("├─", "─┼─", "─┤\n", "─", widths), lines.subList(header ? 1 : 0, lines.size()))
                + rule("└─", "─┴─", "─┘\n", "─", widths);
    }

    private String line(List<String> row, List<Integer> widths) {
        var cells = IntStream.range(0, row.size())
                .mapToObj(i -> row.get(i) + " ".repeat(widths.get(i) - width(row.get(i))));
        return border
                ? cells.collect(joining(" │ ", "│ ", " │\n"))
                : cells.collect(joining(" ")).stripTrailing() + "\n";
    }

    private static String rule(String left, String crossing, String right, String fill, List<Integer> widths) {
        return widths.stream().map(fill::repeat).collect(joining(crossing, left, right));
    }

    private static int width(String text) {
        return text.codePointCount(0, text.length());
    }
}
