package org.quorate.cli.api;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes JSON values as block-style YAML. A string that could be read as anything else is quoted as in JSON, which YAML accepts. */
final class Yaml {
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z/][\\w/@.-]*");

    /** JSON permits these in a string, but YAML forbids them or reads them as line breaks. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7F-\\x9F\\u2028\\u2029\\uFEFF\\uFFFE\\uFFFF]");

    private Yaml() {}

    static String of(JsonValue value) {
        return "---\n" + String.join("\n", lines(value)) + "\n";
    }

    private static List<String> lines(JsonValue value) {
        var lines = new ArrayList<String>();
        switch (value) {
            case JsonArray list
            when !list.isEmpty() ->
                list.forEach(item -> {
                    var nested = lines(item);
                    lines.add("- " + nested.getFirst());
                    nested.stream().skip(1).forEach(line -> lines.add("  " + line));
                });
            case JsonObject object
            when !object.isEmpty() ->
                new TreeMap<>(object).forEach((key, field) -> {
                    if (isBlock(field)) {
                        lines.add(scalar(key) + ":");
                        lines(field).forEach(line -> lines.add("  " + line));
                    } else {
                        lines.add(scalar(key) + ": " + lines(field).getFirst());
                    }
                });
            case JsonString text -> lines.add(scalar(text.getString()));
            default -> lines.add(value.toString());
        }
        return lines;
    }

    private static boolean isBlock(JsonValue value) {
        return value instanceof JsonArray list && !list.isEmpty()
                || value instanceof JsonObject object && !object.isEmpty();
    }

    private static String scalar(String text) {
        return PLAIN.matcher(text).matches()
                ? text
                : UNPRINTABLE
                        .matcher(Json.createValue(text).toString())
                        .replaceAll(found -> Matcher.quoteReplacement(
                                "\\u%04x".formatted((int) found.group().charAt(0))));
    }
}
