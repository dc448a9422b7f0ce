package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The valid values of a key, and their conversion to the JSON types of Proxmox VE's API: {@code String}, {@code Long}, {@code Double},
 * {@code List} and {@code Map}. Error messages never quote the value, which may be a secret.
 */
public final class ValueType {
    /** Any string. */
    public static final ValueType STRING = new ValueType(value -> value);

    /** Percent-encoded free text, such as a comment. Converts to the decoded text. */
    public static final ValueType TEXT = new ValueType(TextEncoding::decode);

    /** A {@linkplain Values#bool boolean}. Converts to 0 or 1. */
    public static final ValueType BOOLEAN = new ValueType(
            value -> Values.bool(value).orElseThrow(() -> new FormatException("must be 0 or 1")) ? 1L : 0L);

    /** An integer of at least 0. */
    public static final ValueType INTEGER = integer(0, Long.MAX_VALUE);

    /** A decimal number of at least 0. */
    public static final ValueType NUMBER = number(0, Long.MAX_VALUE);

    /** A {@linkplain #list list} of any strings. */
    public static final ValueType LIST = list(STRING);

    /** A {@link CalendarEvent}. Converts to its text. */
    public static final ValueType CALENDAR = new ValueType(value -> {
        CalendarEvent.parse(value);
        return value;
    });

    private static final Pattern WHOLE = Pattern.compile("[+-]?[0-9]{1,18}");
    private static final Pattern DECIMAL = Pattern.compile("[+-]?([0-9]{1,18}(\\.[0-9]*)?|\\.[0-9]+)");

    interface Parser {
        Object parse(String value) throws FormatException;
    }

    private final Parser parser;

    private ValueType(Parser parser) {
        this.parser = parser;
    }

    static ValueType of(Parser parser) {
        return new ValueType(parser);
    }

    /** Converts a value, for a type that builds on this one. The message of a failure lacks the key. */
    Object convert(String value) throws FormatException {
        return parser.parse(value);
    }

    /** Returns the type of integers in an inclusive range. */
    public static ValueType integer(long minimum, long maximum) {
        return new ValueType(value -> {
            if (!WHOLE.matcher(value).matches() || Long.parseLong(value) < minimum || Long.parseLong(value) > maximum) {
                throw new FormatException("must be an integer " + range(minimum, maximum));
            }
            return Long.valueOf(value);
        });
    }

    /** Returns the type of decimal numbers in an inclusive range. A value without a decimal point converts to a {@code Long}. */
    public static ValueType number(long minimum, long maximum) {
        return new ValueType(value -> {
            if (!DECIMAL.matcher(value).matches()
                    || Double.parseDouble(value) < (double) minimum
                    || Double.parseDouble(value) > (double) maximum) {
                throw new FormatException("must be a number " + range(minimum, maximum));
            }
            if (WHOLE.matcher(value).matches()) {
                return Long.valueOf(value);
            }
            return Double.valueOf(value);
        });
    }

    private static String range(long minimum, long maximum) {
        return maximum == Long.MAX_VALUE ? "of at least " + minimum : "from " + minimum + " to " + maximum;
    }

    /** Returns an enumeration. Letter case matters. */
    public static ValueType oneOf(String... choices) {
        var valid = List.of(choices);
        return new ValueType(value -> {
            if (!valid.contains(value)) {
                var hint = InvisibleCharacters.find(value).isEmpty() ? Spelling.hint(value, valid) : "";
                throw new FormatException("must be one of " + String.join(", ", valid) + hint);
            }
            return value;
        });
    }

    /**
     * Returns the type of strings that match a regular expression.
     *
     * @param description completes "must be", as in {@code an email address}
     */
    public static ValueType matching(String regex, String description) {
        var pattern = Pattern.compile(regex);
        return new ValueType(value -> {
            if (!pattern.matcher(value).matches()) {
                throw new FormatException("must be " + description);
            }
            return value;
        });
    }

    /** Returns the type of a {@linkplain Values#list list} that converts to one string with commas, as most lists in the API do. */
    public static ValueType list(ValueType item) {
        var array = array(item);
        return new ValueType(value -> {
            array.parser.parse(value);
            return String.join(",", Values.list(value));
        });
    }

    /** Returns the type of a {@linkplain Values#list list} that converts to a {@code List}. */
    public static ValueType array(ValueType item) {
        return new ValueType(value -> {
            var items = new ArrayList<Object>();
            for (var text : Values.list(value)) {
                try {
                    items.add(item.parser.parse(text));
                } catch (FormatException e) {
                    throw new FormatException("item " + (items.size() + 1) + " " + e.getMessage());
                }
            }
            return List.copyOf(items);
        });
    }

    /**
     * Returns the type of a {@link PropertyString} that converts to a {@code Map}.
     *
     * @param defaultKey the key of a part without {@code =}; empty if every part needs a key
     */
    public static ValueType properties(String defaultKey, KeySchema keys) {
        var format = new PropertyString(defaultKey, keys.requiredKeys(), Set.copyOf(keys.keys()));
        return new ValueType(value -> {
            try {
                var values = format.parse(value);
                for (var entry : values.entrySet()) {
                    keys.parse(entry.getKey(), entry.getValue());
                }
                return keys.typed(values);
            } catch (FormatException e) {
                throw new FormatException("is invalid: " + e.getMessage());
            }
        });
    }

    /** Returns a type that accepts the same values, but leaves them as they are written. */
    public ValueType asString() {
        return new ValueType(value -> {
            parser.parse(value);
            return value;
        });
    }

    /**
     * Converts a value.
     *
     * @throws FormatException if the value is invalid; the message begins with the key
     */
    public Object parse(String key, String value) throws FormatException {
        try {
            return parser.parse(value);
        } catch (FormatException e) {
            var message = key + " " + e.getMessage();
            var hint = InvisibleCharacters.hint(value);
            throw new FormatException(message.endsWith(hint) ? message : message + hint);
        }
    }
}
