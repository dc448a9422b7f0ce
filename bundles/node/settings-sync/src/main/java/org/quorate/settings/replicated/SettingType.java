package org.quorate.settings.replicated;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The description and the constraints of one key.
 *
 * @param type the boxed type of the value or of its elements
 * @param options the allowed values; empty if all are allowed
 * @param password whether Metatype declares it as a password
 */
record SettingType(
        String key,
        String description,
        Class<?> type,
        boolean list,
        List<String> defaults,
        List<String> options,
        @Nullable String min,
        @Nullable String max,
        boolean password) {
    private static final Pattern SECRET_KEY = Pattern.compile("(?i).*(password|passphrase|secret|token)");
    private static final String MASK = "********";

    boolean isSecret() {
        return password || type == String.class && SECRET_KEY.matcher(key).matches();
    }

    /** Converts text from the user. A list is separated by commas. */
    Object parse(String text) throws BadSettingsException {
        if (!list) {
            return element(text);
        }
        var elements = text.isEmpty() ? new String[0] : text.split(",", -1);
        var array = Array.newInstance(type, elements.length);
        for (int i = 0; i < elements.length; i++) {
            Array.set(array, i, element(elements[i].strip()));
        }
        return array;
    }

    private Object element(String text) throws BadSettingsException {
        try {
            var value = convert(text);
            if ((options.isEmpty() || options.contains(text)) && (!(value instanceof Number) || isInRange(text))) {
                return value;
            }
        } catch (IllegalArgumentException _) {
            // reported below
        }
        var limit = type == Integer.class && max == null && text.matches("[1-9][0-9]{9,}")
                ? ", and at most " + Integer.MAX_VALUE
                : "";
        throw new BadSettingsException(
                key + ": found '" + (isSecret() ? MASK : text) + "', must be " + expected() + limit);
    }

    private Object convert(String text) {
        return switch (type.getSimpleName()) {
            case "Long" -> Long.valueOf(text);
            case "Integer" -> Integer.valueOf(text);
            case "Short" -> Short.valueOf(text);
            case "Byte" -> Byte.valueOf(text);
            case "Double" -> Double.valueOf(text);
            case "Float" -> Float.valueOf(text);
            case "Boolean" -> Boolean.valueOf(matching(text.toLowerCase(Locale.ROOT), "true|false"));
            case "Character" ->
                Character.valueOf(matching(text, "[\\u0000-\\uffff]").charAt(0));
            default -> text;
        };
    }

    private static String matching(String text, String pattern) {
        if (!text.matches(pattern)) {
            throw new IllegalArgumentException(pattern);
        }
        return text;
    }

    private boolean isInRange(String text) {
        var number = new BigDecimal(text);
        return (min == null || number.compareTo(new BigDecimal(min)) >= 0)
                && (max == null || number.compareTo(new BigDecimal(max)) <= 0);
    }

    /** Describes the valid values. */
    String expected() {
        var one = !options.isEmpty()
                ? "one of " + String.join(", ", options)
                : switch (type.getSimpleName()) {
                    case "Boolean" -> "true or false";
                    case "Character" -> "one character";
                    case "String" -> "text";
                    case "Double", "Float" -> "a number" + range();
                    default -> "a whole number" + range();
                };
        return list ? "a comma-separated list, each " + one : one;
    }

    private String range() {
        if (min != null && max != null) {
            return " from " + min + " to " + max;
        }
        return min != null ? " of at least " + min : max != null ? " of at most " + max : "";
    }

    /** Returns the value as the user would type it; a secret is masked. */
    String display(Object value) {
        var text = text(value);
        return isSecret() && !text.isEmpty() ? MASK : text;
    }

    static String text(Object value) {
        return elements(value).stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    static List<?> elements(Object value) {
        if (value.getClass().isArray()) {
            return IntStream.range(0, Array.getLength(value))
                    .mapToObj(index -> Array.get(value, index))
                    .toList();
        }
        return value instanceof java.util.Collection<?> values ? Arrays.asList(values.toArray()) : List.of(value);
    }
}
