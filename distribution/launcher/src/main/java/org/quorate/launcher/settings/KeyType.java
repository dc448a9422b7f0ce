package org.quorate.launcher.settings;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The values that a key accepts. A number or a flag may be quoted, because the component runtime converts it.
 *
 * @param element the Metatype name of the type of the value or of its elements
 * @param options the allowed values; empty if all are allowed
 */
record KeyType(
        String element,
        boolean list,
        @Nullable BigDecimal min,
        @Nullable BigDecimal max,
        List<String> options) {
    private static final String SCALAR = "String|Integer|Long|Float|Double|Byte|Short|Character|Boolean";
    private static final Pattern SUFFIX = Pattern.compile(
            "(" + SCALAR + "|int|long|float|double|byte|short|char|boolean)(\\[])?|Collection(?:<(" + SCALAR + ")>)?");

    /** The element type of a suffix that accepts text, numbers and flags alike. */
    private static final String ANY = "Any";

    /** Parses the type in a key of the form {@code NAME:TYPE}; empty if the Configurator does not know it. */
    static Optional<KeyType> ofSuffix(String suffix) {
        var matcher = SUFFIX.matcher(suffix);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String name = matcher.group(1) != null ? matcher.group(1) : matcher.group(3);
        var element = switch (name) {
            case null -> ANY;
            case "String" -> ANY;
            case "int" -> "Integer";
            default -> name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
        };
        return Optional.of(
                new KeyType(element, matcher.group(1) == null || matcher.group(2) != null, null, null, List.of()));
    }

    boolean accepts(JsonValue value) {
        return value instanceof JsonArray array
                ? list && array.stream().allMatch(this::acceptsElement)
                : acceptsElement(value);
    }

    private boolean acceptsElement(JsonValue value) {
        if (!(value instanceof JsonString
                || value instanceof JsonNumber
                || value.equals(JsonValue.TRUE)
                || value.equals(JsonValue.FALSE))) {
            return false;
        }
        var text = text(value);
        try {
            return switch (element) {
                case "Long" -> fits(value, Long.SIZE);
                case "Integer" -> fits(value, Integer.SIZE);
                case "Short" -> fits(value, Short.SIZE);
                case "Byte" -> fits(value, Byte.SIZE);
                case "Double", "Float" -> Double.isFinite(new BigDecimal(text).doubleValue());
                case "Boolean" -> text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
                case "Char", "Character" -> text.length() == 1;
                case ANY -> true;
                default -> value instanceof JsonString;
            };
        } catch (NumberFormatException | ArithmeticException _) {
            return false;
        }
    }

    private static boolean fits(JsonValue value, int bits) {
        long number = value instanceof JsonNumber json
                ? json.bigDecimalValue().longValueExact()
                : Long.parseLong(text(value));
        return number << (Long.SIZE - bits) >> (Long.SIZE - bits) == number;
    }

    /** Returns whether an {@linkplain #accepts accepted} value is within the range or among the options. */
    boolean allows(JsonValue value) {
        if (value instanceof JsonArray array) {
            return array.stream().allMatch(this::allows);
        }
        if (!options.isEmpty()) {
            return options.stream().anyMatch(text(value)::equalsIgnoreCase);
        }
        if (!isNumeric()) {
            return true;
        }
        var number = new BigDecimal(text(value));
        return (min == null || number.compareTo(min) >= 0) && (max == null || number.compareTo(max) <= 0);
    }

    private boolean isNumeric() {
        return element.matches("Long|Integer|Short|Byte|Double|Float");
    }

    /** Describes the valid values. */
    String expected() {
        var one = !options.isEmpty()
                ? "one of " + String.join(", ", options)
                : switch (element) {
                    case "Long", "Integer", "Short", "Byte" -> "a whole number" + range();
                    case "Double", "Float" -> "a number" + range();
                    case "Boolean" -> "true or false";
                    case "Char", "Character" -> "one character";
                    default -> "text in double quotes";
                };
        return list ? "a list, each element " + one : one;
    }

    private String range() {
        if (min != null && max != null) {
            return " from " + min + " to " + max;
        }
        return min != null ? " of at least " + min : max != null ? " of at most " + max : "";
    }

    static String text(JsonValue value) {
        return value instanceof JsonString string ? string.getString() : value.toString();
    }
}
