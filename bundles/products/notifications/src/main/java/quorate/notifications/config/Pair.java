package quorate.notifications.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A header or a secret of a webhook. Files and routes have it as {@code name=NAME,value=BASE64}. */
public record Pair(String name, Optional<String> value) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]{1,128}");

    /** Parses the stored form, or throws an {@link IllegalArgumentException} that does not quote it. */
    public static Pair parse(String text) {
        var parts = new HashMap<String, String>();
        boolean valid = true;
        for (var part : text.split(",", -1)) {
            var words = part.strip().split("=", 2);
            valid &= words.length == 2
                    && Set.of("name", "value").contains(words[0])
                    && parts.put(words[0], words[1].replace("\"", "")) == null;
        }
        var name = parts.getOrDefault("name", "");
        if (!valid || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "must be name=NAME,value=BASE64; a name has letters, digits, '_', '.' and '-'");
        }
        return new Pair(name, Optional.ofNullable(parts.get("value")).map(Pair::decode));
    }

    /** Returns the values by name, without those that cannot be parsed. */
    public static Map<String, String> values(List<String> texts) {
        var values = new LinkedHashMap<String, String>();
        for (var text : texts) {
            try {
                var pair = parse(text);
                pair.value.ifPresent(value -> values.put(pair.name, value));
            } catch (IllegalArgumentException _) {
                // The schema reports it.
            }
        }
        return values;
    }

    /** Returns the stored form. */
    public static String format(String name, String value) {
        return "name=" + name + ",value=" + encode(value);
    }

    /** Encodes text as Base64. */
    public static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /** Decodes Base64, or throws an {@link IllegalArgumentException} that does not quote it. */
    public static String decode(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), UTF_8);
        } catch (IllegalArgumentException _) {
            throw new IllegalArgumentException("must have a value in Base64");
        }
    }
}
