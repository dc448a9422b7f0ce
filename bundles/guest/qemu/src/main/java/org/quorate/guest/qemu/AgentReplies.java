package org.quorate.guest.qemu;

import jakarta.json.JsonException;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;

/** Parses the untrusted JSON of a guest agent into maps, lists, strings, numbers and booleans. Nulls are omitted. */
final class AgentReplies {
    private static final JsonProvider JSON = JsonProvider.provider();
    private static final int MAX_DEPTH = 16;
    private static final int MAX_VALUES = 100_000;

    private final JsonParser parser;
    private int values;

    private AgentReplies(JsonParser parser) {
        this.parser = parser;
    }

    static Map<?, ?> parse(String line) throws IOException {
        try (var parser = JSON.createParser(new StringReader(line))) {
            if (new AgentReplies(parser).value(parser.next(), 0).orElse("") instanceof Map<?, ?> reply) {
                return reply;
            }
            throw new IOException("the guest agent's reply is not a JSON object");
        } catch (JsonException | NoSuchElementException e) {
            throw new IOException("the guest agent's reply is not valid JSON", e);
        }
    }

    private Optional<Object> value(JsonParser.Event event, int depth) throws IOException {
        if (depth > MAX_DEPTH || ++values > MAX_VALUES) {
            throw new IOException(
                    "the guest agent's reply has more than " + MAX_DEPTH + " levels or " + MAX_VALUES + " values");
        }
        return switch (event) {
            case START_OBJECT -> {
                var object = new TreeMap<String, Object>();
                while (parser.next() == JsonParser.Event.KEY_NAME) {
                    var key = parser.getString();
                    value(parser.next(), depth + 1).ifPresent(value -> object.put(key, value));
                }
                yield Optional.of(object);
            }
            case START_ARRAY -> {
                var array = new ArrayList<Object>();
                for (var next = parser.next(); next != JsonParser.Event.END_ARRAY; next = parser.next()) {
                    value(next, depth + 1).ifPresent(array::add);
                }
                yield Optional.of(array);
            }
            case VALUE_STRING -> Optional.of(parser.getString());
            case VALUE_NUMBER -> Optional.of(number(parser.getString()));
            case VALUE_TRUE, VALUE_FALSE -> Optional.of(event == JsonParser.Event.VALUE_TRUE);
            default -> Optional.empty();
        };
    }

    private static Number number(String text) {
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException _) {
            return Math.clamp(Double.parseDouble(text), -Double.MAX_VALUE, Double.MAX_VALUE);
        }
    }
}
