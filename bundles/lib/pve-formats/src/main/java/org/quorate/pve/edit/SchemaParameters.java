package org.quorate.pve.edit;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.KeySchema;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.TextEncoding;
import org.quorate.pve.formats.ValueType;
import org.quorate.spi.operation.OperationException;

/** Validates request parameters that become the keys of a section. */
public final class SchemaParameters {
    private SchemaParameters() {}

    /**
     * Returns the keys of a new section as they are written to the file.
     *
     * @throws OperationException with status 400 and an error for each unknown, invalid or missing key
     */
    public static Map<String, String> forCreate(KeySchema keys, Map<String, String> given) {
        var errors = new TreeMap<String, String>();
        keys.requiredKeys().stream()
                .filter(key -> given.getOrDefault(key, "").isBlank())
                .forEach(key -> errors.put(key, "is required"));
        return convert(keys, given, errors);
    }

    /**
     * Returns the changes of a section, as {@code SectionFile.with} expects them. Required keys are fixed at creation.
     *
     * @throws OperationException with status 400 and an error for each unknown, invalid or fixed key
     */
    public static Map<String, String> forUpdate(
            KeySchema keys, Section section, Map<String, String> given, UpdateParameters update) {
        var errors = new TreeMap<String, String>();
        for (var key : keys.requiredKeys()) {
            var fixed = section.properties().get(key);
            if (fixed != null && !given.getOrDefault(key, fixed).strip().equals(fixed)) {
                errors.put(key, "cannot be changed; delete " + section.name() + " and create it again");
            }
        }
        return update.changes(
                convert(keys, given, errors),
                key -> !keys.requiredKeys().contains(key)
                        && (keys.type(key).isPresent() || section.properties().containsKey(key)));
    }

    /**
     * Returns changed keys as they are written to the file. Required keys may change, but cannot become empty.
     *
     * @throws OperationException with status 400 and an error for each unknown or invalid key
     */
    public static Map<String, String> validated(KeySchema keys, Map<String, String> given) {
        var errors = new TreeMap<String, String>();
        keys.requiredKeys().stream()
                .filter(key -> given.containsKey(key) && given.get(key).isBlank())
                .forEach(key -> errors.put(key, "is required"));
        return convert(keys, given, errors);
    }

    /** An empty value stays empty, which removes its key. */
    private static Map<String, String> convert(KeySchema keys, Map<String, String> given, Map<String, String> errors) {
        var values = new TreeMap<String, String>();
        given.forEach((key, value) -> {
            try {
                if (keys.type(key).equals(Optional.of(ValueType.TEXT))) {
                    values.put(key, TextEncoding.encode(value.strip()));
                } else if (value.isBlank() && keys.type(key).isPresent()) {
                    values.put(key, "");
                } else if (value.strip().chars().anyMatch(c -> c != '\t' && Character.isISOControl(c))) {
                    errors.putIfAbsent(key, "must be one line of text");
                } else {
                    var parsed = keys.parse(key, value.strip());
                    values.put(
                            key,
                            parsed instanceof String || parsed instanceof Long ? parsed.toString() : value.strip());
                }
            } catch (FormatException e) {
                errors.putIfAbsent(
                        key, String.valueOf(e.getMessage()).replaceFirst("^" + Pattern.quote(key + " "), ""));
            }
        });
        if (!errors.isEmpty()) {
            throw OperationException.invalid(errors);
        }
        return values;
    }
}
