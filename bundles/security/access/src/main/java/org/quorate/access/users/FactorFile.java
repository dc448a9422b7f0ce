package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonConfig;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParsingException;
import java.io.StringReader;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.access.SecondFactors;

/** One version of {@code priv/tfa.cfg}. An edit keeps every member that it does not concern. The old line format is converted to JSON. */
record FactorFile(JsonObject json) {
    static final String PATH = "priv/tfa.cfg";
    static final JsonProvider JSON = JsonProvider.provider();

    private static final String USERS = "users";
    private static final Pattern OLD_LINE = Pattern.compile("([^\\s\\p{Z}:]+@[^\\s\\p{Z}:]+):([a-z0-9]+):(\\S*)");

    /** The member of a user's record for each type of the line format. */
    private static final Map<String, String> OLD_TYPES =
            Map.of("oath", SecondFactors.TOTP, "u2f", "u2f", "yubico", "yubico");

    /** The file cannot be parsed. The message quotes nothing of it. */
    static final class InvalidException extends Exception {
        private static final long serialVersionUID = 1L;

        private final int line;

        InvalidException(int line, String message) {
            super(message, null, false, false);
            this.line = line;
        }

        /** Returns the line number, or 0 if it is unknown. */
        int line() {
            return line;
        }
    }

    static FactorFile parse(byte[] content) throws InvalidException {
        var text = new String(content, UTF_8).replaceFirst("^\uFEFF", "");
        return text.strip().startsWith("{") ? ofJson(text) : ofLines(text);
    }

    private static FactorFile ofJson(String text) throws InvalidException {
        JsonObject json;
        try {
            json = read(text);
        } catch (RuntimeException e) { // the parser reports excessive nesting as a plain RuntimeException
            int line = e instanceof JsonParsingException syntax
                    ? (int) Math.max(0, syntax.getLocation().getLineNumber())
                    : 0;
            var hint = text.contains("\u00A0") ? " (the file contains a no-break space)" : "";
            throw new InvalidException(line, "invalid JSON or a repeated key" + hint);
        }
        if (!(json.getOrDefault(USERS, JsonValue.EMPTY_JSON_OBJECT) instanceof JsonObject users)
                || !users.values().stream().allMatch(JsonObject.class::isInstance)) {
            throw new InvalidException(0, "'users' must be an object that has an object for each user");
        }
        return new FactorFile(json);
    }

    /** Refuses a repeated key, which could hide a factor. */
    private static JsonObject read(String text) {
        try (var reader = JSON.createReaderFactory(Map.of(JsonConfig.KEY_STRATEGY, JsonConfig.KeyStrategy.NONE))
                .createReader(new StringReader(text))) {
            var object = reader.readObject();
            try (var parser = JSON.createParser(new StringReader(text))) {
                while (parser.hasNext()) { // unlike the reader, refuses text after the object
                    parser.next();
                }
            }
            return object;
        }
    }

    private static FactorFile ofLines(String text) throws InvalidException {
        var file = new FactorFile(JsonValue.EMPTY_JSON_OBJECT);
        int number = 0;
        for (var line : text.lines().map(String::strip).toList()) {
            number++;
            var parts = OLD_LINE.matcher(line);
            if (parts.matches()) {
                var user = file.user(parts.group(1));
                // An unknown member would make the file unreadable for Proxmox VE. As a Yubico ID that matches no key,
                // the data is kept and the user stays enrolled.
                var type = OLD_TYPES.getOrDefault(parts.group(2), "yubico");
                var entries = OLD_TYPES.containsKey(parts.group(2))
                        ? oldEntries(parts.group(2), parts.group(3))
                        : List.<JsonValue>of(JSON.createValue(parts.group(2) + ":" + parts.group(3)));
                for (int i = 0; i < entries.size(); i++) {
                    user = user.withNew(type, "v1-" + number + "-" + i, "imported", 0, entries.get(i));
                }
                file = file.with(parts.group(1), user);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                var hint = line.contains("\u00A0") ? " (the line contains a no-break space)" : "";
                throw new InvalidException(number, "neither JSON nor USER:TYPE:BASE64" + hint);
            }
        }
        return file;
    }

    /** Returns at least one entry. Data that cannot be converted is kept as it is, so that the user stays enrolled. */
    private static List<JsonValue> oldEntries(String type, String base64) {
        JsonObject data;
        try {
            data = read(new String(Base64.getDecoder().decode(base64), UTF_8));
        } catch (RuntimeException e) {
            return List.of(JSON.createValue(base64));
        }
        var options = new HashMap<String, String>();
        if (data.get("config") instanceof JsonObject config) {
            config.forEach((key, value) ->
                    options.put(key, value instanceof JsonString string ? string.getString() : value.toString()));
        }
        var entries = FactorPolicy.words(data.getString("keys", "")).stream()
                .map(key -> type.equals("oath")
                        ? Totp.ofOldSecret(key, options).map(Totp::uri).orElse(key)
                        : key)
                .<JsonValue>map(JSON::createValue)
                .toList();
        return entries.isEmpty() ? List.of(data) : entries;
    }

    private JsonObject users() {
        return json.getOrDefault(USERS, JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
    }

    Set<String> userIds() {
        return users().keySet();
    }

    Optional<UserFactors> find(String user) {
        return Optional.ofNullable(users().getJsonObject(user)).map(UserFactors::new);
    }

    /** Returns the record of a user, or an empty one. */
    UserFactors user(String user) {
        return find(user).orElse(UserFactors.NONE);
    }

    /** Replaces the record of a user. An empty record is removed. */
    FactorFile with(String user, UserFactors factors) {
        var users = JSON.createObjectBuilder(users());
        if (factors.json().isEmpty()) {
            users.remove(user);
        } else {
            users.add(user, factors.json());
        }
        return new FactorFile(JSON.createObjectBuilder(json).add(USERS, users).build());
    }

    byte[] bytes() {
        return (json + "\n").getBytes(UTF_8);
    }

    @Override
    public String toString() {
        return PATH;
    }
}
