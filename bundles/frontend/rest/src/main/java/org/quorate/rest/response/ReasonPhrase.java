package org.quorate.rest.response;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Derives the text of the HTTP status line from an error. Some clients, such as proxmoxer, show nothing else. */
public final class ReasonPhrase {
    /** The request attribute that carries the text to the HTTP server. */
    public static final String ATTRIBUTE = ReasonPhrase.class.getName();

    static final int MAX_CHARS = 512;

    private static final JsonProvider JSON = JsonProvider.provider();
    private static final String ELLIPSIS = "...";

    private ReasonPhrase() {}

    /** Returns the message and the parameter errors as one line of printable ASCII; empty if the entity has neither. */
    static Optional<String> of(@Nullable Object entity) {
        var text = switch (entity) {
            case ResponseBody body -> joined(body.message(), body.errors());
            case ForwardedBody body -> forwarded(body.json());
            case null, default -> "";
        };
        var line = text.replaceAll("\\s+", " ").replaceAll("[^ -~]", "?").strip();
        if (line.length() > MAX_CHARS) {
            return Optional.of(line.substring(0, MAX_CHARS - ELLIPSIS.length()) + ELLIPSIS);
        }
        return line.isEmpty() ? Optional.empty() : Optional.of(line);
    }

    private static String joined(String message, Map<String, String> errors) {
        return errors.entrySet().stream()
                .map(error -> error.getKey() + ": " + error.getValue())
                .collect(Collectors.joining("; ", message + " ", ""));
    }

    /** Java's HTTP client does not expose the status line, and release 0.1.0 does not fill it. */
    private static String forwarded(byte[] json) {
        try (var reader = JSON.createReader(new StringReader(new String(json, UTF_8)))) {
            var body = reader.readObject();
            var errors = new LinkedHashMap<String, String>();
            if (body.get("errors") instanceof JsonObject given) {
                given.keySet().forEach(name -> errors.put(name, given.getString(name, "")));
            }
            return joined(body.getString("message", ""), errors);
        } catch (JsonException _) {
            return ""; // an error page of the HTTP server
        }
    }
}
