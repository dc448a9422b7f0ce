package org.quorate.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A position in the events of all nodes. It is valid on every node, so a singleton can store {@link #toString} for its successor.
 *
 * @param start where the events of a node without a position begin
 * @param positions by node name, the {@linkplain Event#clock logical clock} of the last event that was read
 */
public record EventCursor(Instant start, Map<String, Long> positions) {
    /** Copies the positions. */
    public EventCursor {
        positions = Collections.unmodifiableMap(new TreeMap<>(positions));
    }

    /** Returns the position before the events that are recorded at a time or later. */
    public static EventCursor since(Instant start) {
        return new EventCursor(start, Map.of());
    }

    /**
     * Parses the result of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is not a cursor
     */
    public static EventCursor parse(String text) {
        var words = List.of(text.strip().split(" ", -1));
        try {
            var positions = new HashMap<String, Long>();
            for (var word : words.subList(1, words.size())) {
                var pair = word.split("=", 2);
                positions.put(URLDecoder.decode(pair[0], UTF_8), Long.valueOf(pair.length == 2 ? pair[1] : ""));
            }
            return new EventCursor(Instant.parse(words.getFirst()), positions);
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an event cursor; pass the text of EventCursor.toString", e);
        }
    }

    /** Returns one line of text, which later releases can also parse. */
    @Override
    public String toString() {
        var text = new StringBuilder(start.toString());
        positions.forEach((node, clock) -> text.append(" " + URLEncoder.encode(node, UTF_8) + "=" + clock));
        return text.toString();
    }
}
