package org.quorate.operations.reply;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.StandardJson;

/** Prints a result that has no renderer: a list of objects as a table, and any other value as indented lines. */
public final class ReplyText {
    private ReplyText() {}

    /** Returns whether a result is a {@link Reply} or a list of them. */
    public static boolean handles(Object result) {
        return result instanceof Reply
                || result instanceof StandardJson
                || (result instanceof Collection<?> list
                        && !list.isEmpty()
                        && list.stream().allMatch(Reply.class::isInstance));
    }

    /** Returns the text, which is empty or ends with a newline. */
    public static String of(Object result) {
        return text(ResultJson.ORDERED.tree(result));
    }

    private static String text(JsonElement value) {
        if (value instanceof JsonObject object) {
            return object.entrySet().stream()
                    .map(field -> Table.printable(field.getKey()) + ":"
                            + (isFlat(field.getValue())
                                    ? (" " + cell(field.getValue())).stripTrailing() + "\n"
                                    : "\n" + text(field.getValue()).indent(2)))
                    .collect(Collectors.joining());
        }
        if (value instanceof JsonArray array) {
            var items = array.asList();
            return items.stream().allMatch(JsonElement::isJsonObject)
                    ? table(items.stream().map(JsonElement::getAsJsonObject).toList())
                    : items.stream().map(item -> cell(item) + "\n").collect(Collectors.joining());
        }
        return value.isJsonNull()
                ? ""
                : value.getAsString()
                        .lines()
                        .map(line -> Table.printable(line.replace('\t', ' ')) + "\n")
                        .collect(Collectors.joining());
    }

    private static boolean isFlat(JsonElement value) {
        return value instanceof JsonArray array
                ? array.asList().stream().allMatch(JsonElement::isJsonPrimitive)
                : value.isJsonNull()
                        || (value.isJsonPrimitive() && !value.getAsString().contains("\n"));
    }

    /** Omits {@code digest}, which is the same in every row. */
    private static String table(List<JsonObject> rows) {
        var columns = rows.stream()
                .flatMap(row -> row.keySet().stream())
                .distinct()
                .filter(name -> !name.equals("digest"))
                .toList();
        if (columns.isEmpty()) {
            return "";
        }
        var table = new Table(columns.stream().map(Table::printable).toArray(String[]::new));
        rows.forEach(row -> table.row(columns.stream()
                .map(name -> row.has(name) ? cell(row.get(name)) : "-")
                .toArray(String[]::new)));
        return table.toString();
    }

    private static String cell(JsonElement value) {
        return switch (value) {
            case JsonPrimitive flag when flag.isBoolean() -> flag.getAsBoolean() ? "yes" : "no";
            case JsonPrimitive scalar -> Table.printable(scalar.getAsString());
            case JsonArray array -> array.asList().stream().map(ReplyText::cell).collect(Collectors.joining(", "));
            case JsonObject object ->
                object.entrySet().stream()
                        .map(field -> Table.printable(field.getKey()) + "=" + cell(field.getValue()))
                        .collect(Collectors.joining(" "));
            default -> "-";
        };
    }
}
