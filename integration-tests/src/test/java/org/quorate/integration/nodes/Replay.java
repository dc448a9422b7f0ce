package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replays the calls of an API client and checks the JSON types of the replies. Each line of a script is
 *
 * <pre>METHOD PATH [FORM] -> [STATUS] [[KEY=VALUE]] FIELD...</pre>
 *
 * <p>{@code [KEY=VALUE]} selects an element of a list, and {@code []} requires any list. A field is a path with slashes, a type, and
 * optionally {@code =VALUE}. The type is {@code #} for an integer, {@code ~} for a number, {@code []}, <code>{}</code>, {@code !} for an
 * absent field, or nothing for a string. A 404 reply must say that the object does not exist.
 */
final class Replay {
    private static final Pattern SELECTOR = Pattern.compile("\\[(.+?)=(.+)]");
    private static final Pattern FIELD = Pattern.compile("([^#~!\\[{=]+)(#|~|!|\\[]|\\{}|)(?:=(.*))?");

    private final ApiClient api;
    private final List<String> failures = new ArrayList<>();

    private Replay(ApiClient api) {
        this.api = api;
    }

    /** Runs all lines, then reports all differences. */
    static void run(ApiClient api, String script) throws IOException, InterruptedException {
        var replay = new Replay(api);
        for (var line : script.lines().filter(text -> !text.isBlank()).toList()) {
            replay.call(line.strip());
        }
        assertThat(replay.failures).isEmpty();
    }

    private void call(String line) throws IOException, InterruptedException {
        var sides = line.split(" *-> *", -1);
        var request = sides[0].split(" ");
        var expected = new ArrayList<>(sides[1].isEmpty() ? List.of() : List.of(sides[1].split(" +")));
        int status = sides[1].matches("\\d{3}") ? Integer.parseInt(expected.removeFirst()) : 200;
        var response = api.call(request[0], request[1], request.length > 2 ? request[2] : "");
        if (response.statusCode() != status
                || (status == 404 && !response.body().contains("does not exist"))) {
            failures.add(sides[0] + ": status " + response.statusCode() + ", " + response.body());
            return;
        }
        try (var reader = Json.createReader(new StringReader(response.body()))) {
            var wrong = differences(reader.readObject().get("data"), expected);
            if (!wrong.isEmpty()) {
                failures.add(sides[0] + ": expected " + wrong + " in " + response.body());
            }
        }
    }

    private static List<String> differences(@Nullable JsonValue data, List<String> expected) {
        if (expected.equals(List.of("[]"))) {
            return data instanceof JsonArray ? List.of() : expected;
        }
        if (expected.equals(List.of("{}"))) {
            return data instanceof JsonObject ? List.of() : expected;
        }
        var selector = SELECTOR.matcher(expected.isEmpty() ? "" : expected.getFirst());
        if (!selector.matches()) {
            return expected.stream().filter(field -> !matches(data, field)).toList();
        }
        return (data instanceof JsonArray list ? list : JsonValue.EMPTY_JSON_ARRAY)
                .stream()
                        .filter(element -> selector.group(2).equals(text(member(element, selector.group(1)))))
                        .findFirst()
                        .map(element -> differences(element, expected.subList(1, expected.size())))
                        .orElse(expected.subList(0, 1));
    }

    private static boolean matches(@Nullable JsonValue data, String expectation) {
        var field = FIELD.matcher(expectation);
        assertThat(field.matches()).as(expectation).isTrue();
        var value = member(data, field.group(1));
        boolean hasType = switch (field.group(2)) {
            case "#" -> value instanceof JsonNumber number && number.isIntegral();
            case "~" -> value instanceof JsonNumber;
            case "[]" -> value instanceof JsonArray;
            case "{}" -> value instanceof JsonObject;
            case "!" -> value == null;
            default -> value instanceof JsonString;
        };
        return hasType && (field.group(3) == null || field.group(3).equals(text(value)));
    }

    /** Follows a path, in which {@code ^} stands for a slash within a key. Returns null if there is no such member. */
    private static @Nullable JsonValue member(@Nullable JsonValue root, String path) {
        var value = root;
        for (var step : path.split("/")) {
            value = switch (value) {
                case JsonObject object -> object.get(step.replace('^', '/'));
                case JsonArray list when Integer.parseInt(step) < list.size() -> list.get(Integer.parseInt(step));
                case null, default -> null;
            };
        }
        return value;
    }

    private static String text(@Nullable JsonValue value) {
        return value instanceof JsonString string ? string.getString() : String.valueOf(value);
    }
}
