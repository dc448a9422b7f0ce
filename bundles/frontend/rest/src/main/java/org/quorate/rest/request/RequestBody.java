package org.quorate.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.input.JsonLimits;
import org.quorate.operations.declaration.Declaration;
import org.quorate.rest.response.ApiException;

/** Parameters in the body of a request: a form, or a JSON object with texts, numbers and truth values. */
final class RequestBody {
    private static final JsonProvider JSON = JsonProvider.provider();

    static final String FORM = MediaType.APPLICATION_FORM_URLENCODED;

    private static final int BAD = 400;
    private static final int OF_OTHER_TYPE = 415;

    /** A character needs at most 9 bytes in a form; the rest is room for the names. */
    private static final int MAX_BYTES_PER_CHAR = 10;

    private RequestBody() {}

    /** Returns the body limit. It is lower without a login, but never too low for the declared parameters. */
    static int maxBytes(Declaration declaration) {
        if (!declaration.isForWorld()) {
            return RequestLimits.MAX_BODY_BYTES;
        }
        long declared = declaration.parameters().values().stream()
                .mapToLong(rule -> (long) rule.field().longest() * MAX_BYTES_PER_CHAR)
                .sum();
        return Math.clamp(declared, RequestLimits.MAX_ANONYMOUS_BODY_BYTES, RequestLimits.MAX_BODY_BYTES);
    }

    static boolean hasParameters(ContainerRequestContext request, Declaration declaration) {
        return List.of("POST", "PUT").contains(request.getMethod()) && !declaration.upload();
    }

    /** Reads the parameters of the query and the body. */
    static Map<String, List<String>> parameters(ContainerRequestContext request, Declaration declaration)
            throws IOException {
        var given = new TreeMap<String, List<String>>(request.getUriInfo().getQueryParameters());
        if (hasParameters(request, declaration)) {
            given.putAll(parameters(request.getMediaType(), request.getEntityStream(), maxBytes(declaration)));
            // Some clients repeat this parameter for each key.
            given.computeIfPresent(
                    "delete", (_, values) -> values.size() > 1 ? List.of(String.join(",", values)) : values);
        }
        return given;
    }

    static Map<String, List<String>> parameters(@Nullable MediaType type, InputStream body, int maxBytes)
            throws IOException {
        byte[] content = body.readNBytes(maxBytes + 1);
        if (content.length > maxBytes) {
            throw RequestLimits.tooLarge(maxBytes);
        }
        if (content.length == 0) {
            return Map.of();
        }
        if (type != null && type.isCompatible(MediaType.APPLICATION_JSON_TYPE)) {
            return ofJson(content);
        }
        if (type == null || type.isCompatible(MediaType.APPLICATION_FORM_URLENCODED_TYPE)) {
            return ofForm(new String(content, UTF_8));
        }
        throw new ApiException(
                OF_OTHER_TYPE, "send parameters as application/x-www-form-urlencoded or application/json");
    }

    private static Map<String, List<String>> ofForm(String text) {
        RequestLimits.checkFields("form", text.chars().filter(c -> c == '&').count() + 1);
        var parameters = new TreeMap<String, List<String>>();
        for (var pair : text.split("&")) {
            int equals = pair.indexOf('=');
            if (!pair.isBlank()) {
                var name = decoded(equals < 0 ? pair : pair.substring(0, equals));
                parameters
                        .computeIfAbsent(name, _ -> new ArrayList<>())
                        .add(equals < 0 ? "" : decoded(pair.substring(equals + 1)));
            }
        }
        return parameters;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            throw new ApiException(BAD, "the form contains a % that is not followed by two hexadecimal digits");
        }
    }

    private static Map<String, List<String>> ofJson(byte[] content) {
        var text = decoded(content);
        JsonLimits.violation(text).ifPresent(problem -> {
            throw new ApiException(BAD, "the JSON body exceeds a limit in " + problem);
        });
        try (var reader = JSON.createReader(new StringReader(text))) {
            countFields(text);
            var parameters = new TreeMap<String, List<String>>();
            reader.readObject().forEach((name, value) -> parameters.put(name, texts(value)));
            return parameters;
        } catch (JsonException | IllegalStateException e) {
            throw new ApiException(BAD, "the body is not a JSON object: " + e.getMessage());
        } catch (NumberFormatException _) {
            throw new ApiException(BAD, "the JSON body has a number whose exponent is out of range");
        }
    }

    /** JSON text may be in UTF-8, UTF-16 or UTF-32. Its first character is ASCII, so the zero bytes show which. */
    private static String decoded(byte[] json) {
        var head = HexFormat.of().formatHex(json, 0, Math.min(json.length, Integer.BYTES));
        var charset = UTF_8;
        if (head.matches("0000....")) {
            charset = StandardCharsets.UTF_32BE;
        } else if (head.matches("....0000")) {
            charset = StandardCharsets.UTF_32LE;
        } else if (head.matches("(00|feff).*")) {
            charset = StandardCharsets.UTF_16BE;
        } else if (head.matches("(..00|fffe).*")) {
            charset = StandardCharsets.UTF_16LE;
        }
        var text = new String(json, charset);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Counts every value below the outermost object, without building any. Also refuses text after that object. */
    private static void countFields(String json) {
        try (var parser = JSON.createParser(new StringReader(json))) {
            int fields = -1;
            while (parser.hasNext()) {
                switch (parser.next()) {
                    case KEY_NAME, END_ARRAY, END_OBJECT -> {}
                    default -> RequestLimits.checkFields("JSON body", ++fields);
                }
            }
        }
    }

    private static List<String> texts(JsonValue value) {
        return switch (value) {
            case JsonArray array ->
                array.stream().flatMap(element -> texts(element).stream()).toList();
            case JsonString string -> List.of(string.getString());
            default -> value == JsonValue.NULL ? List.of() : List.of(value.toString());
        };
    }

    static byte[] form(Map<String, List<String>> parameters) {
        return parameters.entrySet().stream()
                .flatMap(entry -> entry.getValue().stream()
                        .map(value -> URLEncoder.encode(entry.getKey(), UTF_8) + "=" + URLEncoder.encode(value, UTF_8)))
                .collect(Collectors.joining("&"))
                .getBytes(UTF_8);
    }
}
