package org.quorate.events.timeline;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.events.EventTypes;

/** Compares the value of {@code --type} with the event types that Quorate itself records. */
final class KnownTypes {
    private static final List<String> TYPES = Stream.of(EventTypes.class.getFields())
            .map(KnownTypes::value)
            .filter(value -> value.contains(".")) // the other constants name data fields
            .sorted()
            .toList();

    private KnownTypes() {}

    /** Returns whether a type is the selector, or starts with its words. */
    static boolean selects(String selector, String type) {
        return type.equals(selector) || type.startsWith(selector + ".");
    }

    /** Returns a note for a selector that matches no known type. It lists the types with the same first word, or else all first words. */
    static Optional<String> note(String selector) {
        if (TYPES.stream().anyMatch(type -> selects(selector, type))) {
            return Optional.empty();
        }
        var related = TYPES.stream()
                .filter(type -> selects(firstWord(selector), type))
                .toList();
        var known = related.isEmpty()
                ? TYPES.stream().map(KnownTypes::firstWord).distinct().toList()
                : related;
        return Optional.of("'" + selector + "' is not a known event type. Known types: " + String.join(", ", known)
                + ". Plugins may record others.");
    }

    private static String firstWord(String type) {
        return type.split("\\.", 2)[0];
    }

    private static String value(Field constant) {
        try {
            return String.valueOf(constant.get(null));
        } catch (IllegalAccessException e) {
            throw new LinkageError(constant + " is not accessible", e);
        }
    }
}
