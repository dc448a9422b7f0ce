package org.quorate.pve.formats;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * One section of a {@link GuestConfig}.
 *
 * @param description the decoded comment lines, joined by newlines; empty if there are none
 * @param values the settings, sorted by key; each is a {@code String}, {@code Boolean}, {@code Long} or {@code Double}
 * @param lxc a container's raw LXC settings in file order; a key can occur more than once
 */
public record GuestSettings(String description, Map<String, Object> values, List<Map.Entry<String, String>> lxc) {
    static final GuestSettings EMPTY = new GuestSettings("", Map.of(), List.of());

    /** Copies the collections. */
    public GuestSettings {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
        lxc = List.copyOf(lxc);
    }

    /** Returns all settings as text, sorted by key. A boolean is {@code 0} or {@code 1}. */
    public Map<String, String> asText() {
        var texts = new TreeMap<String, String>();
        values.forEach((key, value) -> texts.put(key, asText(value)));
        return Collections.unmodifiableMap(texts);
    }

    private static String asText(Object value) {
        return switch (value) {
            case Boolean flag -> flag ? "1" : "0";
            case Double fraction ->
                BigDecimal.valueOf(fraction).stripTrailingZeros().toPlainString();
            default -> value.toString();
        };
    }

    /** Returns a setting whose value is text. */
    public Optional<String> text(String key) {
        return values.get(key) instanceof String text ? Optional.of(text) : Optional.empty();
    }

    /** Returns a setting whose value is a boolean. */
    public Optional<Boolean> flag(String key) {
        return values.get(key) instanceof Boolean flag ? Optional.of(flag) : Optional.empty();
    }

    /** Returns a setting whose value is a whole number. */
    public OptionalLong integer(String key) {
        return values.get(key) instanceof Long number ? OptionalLong.of(number) : OptionalLong.empty();
    }

    /** Returns one part of a property string, such as {@code size} of {@code scsi0}. */
    public Optional<String> property(String key, String part) {
        return text(key).stream()
                .flatMap(text -> List.of(text.split(",", -1)).stream())
                .map(String::strip)
                .filter(item -> item.startsWith(part + "="))
                .map(item -> item.substring(part.length() + 1))
                .findFirst();
    }
}
