package quorate.notifications.config;

import java.util.List;
import java.util.Map;
import org.quorate.pve.formats.Values;

/**
 * A target or a matcher.
 *
 * @param origin {@code user-created}, {@code builtin} or {@code modified-builtin}
 * @param keys the values of its section in both files, so including the secrets
 */
public record Entry(String type, String name, String origin, Map<String, List<String>> keys) {
    /** Returns the values of a repeatable key. */
    public List<String> all(String key) {
        return keys.getOrDefault(key, List.of());
    }

    /** Returns the value of a key, or a default. */
    public String get(String key, String fallback) {
        return all(key).stream().findFirst().orElse(fallback);
    }

    /** Returns whether a boolean key is true. */
    public boolean isSet(String key) {
        return Values.bool(get(key, "0")).orElse(false);
    }

    /** Returns whether this is a matcher, and not a target. */
    public boolean isMatcher() {
        return type.equals(Schema.MATCHER);
    }

    /** Omits the keys, because some are secret. */
    @Override
    public String toString() {
        return type + ":" + name;
    }
}
