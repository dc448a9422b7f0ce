package org.quorate.ha.command;

import java.util.Map;
import java.util.Optional;
import org.quorate.ha.HaSection;
import org.quorate.pve.formats.Values;
import org.quorate.spi.operation.Numeric;

/** Converts between the values of a section and those of requests and replies. */
final class SectionValues {
    static final int MAX_LIST_CHARS = 65_536;

    private SectionValues() {}

    static Optional<String> text(HaSection section, String key) {
        return Optional.ofNullable(section.values().get(key));
    }

    /** Returns a boolean as 0 or 1, or as it is written if it is invalid. */
    static Optional<Numeric> flag(HaSection section, String key) {
        return text(section, key)
                .map(text -> new Numeric(
                        Values.bool(text).map(set -> set ? "1" : "0").orElse(text)));
    }

    static Optional<String> list(HaSection section, String key) {
        return text(section, key).map(SectionValues::joined);
    }

    static Optional<Map<String, String>> errors(HaSection section) {
        return Optional.of(section.errors()).filter(errors -> !errors.isEmpty());
    }

    /** Adds a parameter that was given, in the form of the file. */
    static void put(Map<String, String> values, String key, Optional<?> given) {
        given.ifPresent(value -> values.put(key, value instanceof Boolean set ? (set ? "1" : "0") : value.toString()));
    }

    static String joined(String list) {
        return String.join(",", Values.list(list));
    }
}
