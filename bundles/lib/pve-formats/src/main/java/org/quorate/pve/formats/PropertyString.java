package org.quorate.pve.formats;

import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The format of a value such as {@code secure,network=10.0.0.0/24}. There is no quoting.
 *
 * @param defaultKey the key of a part without {@code =}; empty if every part needs a key
 * @param required the keys that must be present
 * @param optional the other keys
 */
public record PropertyString(String defaultKey, Set<String> required, Set<String> optional) {
    /** Copies the sets. */
    public PropertyString {
        required = Set.copyOf(required);
        optional = Set.copyOf(optional);
    }

    /**
     * Returns the values by key. Empty parts are skipped.
     *
     * @throws FormatException if a key is unknown, repeated or missing, or a value is empty
     */
    public SortedMap<String, String> parse(String text) throws FormatException {
        var values = new TreeMap<String, String>();
        for (var part : text.split(",", -1)) {
            if (part.isBlank()) {
                continue;
            }
            int equals = part.indexOf('=');
            if (equals < 0 && defaultKey.isEmpty()) {
                throw new FormatException("'" + part.strip() + "' must be KEY=VALUE");
            }
            var key = equals < 0 ? defaultKey : part.substring(0, equals).strip();
            if (values.put(key, part.substring(equals + 1).strip()) != null) {
                throw new FormatException("duplicate key " + key + "; remove one");
            }
        }
        validate(values);
        return Collections.unmodifiableSortedMap(values);
    }

    /**
     * Formats values: first the default key, then the required keys, then the others, each group sorted.
     *
     * @throws FormatException if {@link #parse} would not return the same values
     */
    public String format(Map<String, String> values) throws FormatException {
        validate(values);
        var keys = new TreeSet<>(Comparator.<String, Boolean>comparing(key -> !key.equals(defaultKey))
                .thenComparing(key -> !required.contains(key))
                .thenComparing(Comparator.naturalOrder()));
        keys.addAll(values.keySet());
        var text = new StringJoiner(",");
        for (var key : keys) {
            var value = values.getOrDefault(key, "");
            Lines.requireOneLine(key, value);
            if (value.contains(",") || !value.equals(value.strip())) {
                throw new FormatException(key + " must not contain a comma, or begin or end with white space");
            }
            text.add(key.equals(defaultKey) && !value.contains("=") ? value : key + "=" + value);
        }
        return text.toString();
    }

    private void validate(Map<String, String> values) throws FormatException {
        var known = new TreeSet<>(optional);
        known.addAll(required);
        if (!defaultKey.isEmpty()) {
            known.add(defaultKey);
        }
        for (var value : values.entrySet()) {
            if (!known.contains(value.getKey())) {
                throw new FormatException("unknown key '" + value.getKey() + "'; valid keys are "
                        + String.join(", ", known) + Spelling.hint(value.getKey(), known));
            }
            if (value.getValue().isEmpty()) {
                throw new FormatException(value.getKey() + " needs a value");
            }
        }
        for (var key : new TreeSet<>(required)) {
            if (!values.containsKey(key)) {
                throw new FormatException(key + " is required");
            }
        }
    }
}
