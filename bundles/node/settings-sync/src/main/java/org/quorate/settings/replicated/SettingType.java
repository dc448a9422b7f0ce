package org.quorate.settings.replicated;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginSecrets;
import org.quorate.input.Excerpt;

/**
 * The description and the constraints of one key.
 *
 * @param type the boxed type of the value or of its elements
 * @param maxElements 0 for a single value
 * @param choices the allowed values with their labels; empty if all are allowed
 * @param password whether Metatype declares it as a password
 */
record SettingType(
        String key,
        String name,
        String description,
        Class<?> type,
        int maxElements,
        List<String> defaults,
        Map<String, String> choices,
        @Nullable String min,
        @Nullable String max,
        boolean password) {
    private static final Pattern SECRET_KEY = Pattern.compile("(?i).*(password|passphrase|secret|token)");
    private static final String MASK = PluginSecrets.MASK;

    /** Ignores case, and the leading dot that keeps a key out of service properties. */
    static final Comparator<String> KEY_ORDER =
            Comparator.comparing(key -> key.startsWith(".") ? key.substring(1) : key, String.CASE_INSENSITIVE_ORDER);

    /** Infers the type of a key without a description from one of its values. */
    static SettingType like(String key, Object value) {
        var elements = elements(value);
        Class<?> type = elements.isEmpty() ? String.class : elements.getFirst().getClass();
        return new SettingType(
                key, key, "", type, isList(value) ? Integer.MAX_VALUE : 0, List.of(), Map.of(), null, null, false);
    }

    private static boolean isList(Object value) {
        return value.getClass().isArray() || value instanceof Collection;
    }

    SettingType asSecret() {
        return new SettingType(key, name, description, type, maxElements, defaults, choices, min, max, true);
    }

    boolean list() {
        return maxElements > 0;
    }

    List<String> options() {
        return List.copyOf(choices.keySet());
    }

    boolean isSecret() {
        return password || type == String.class && SECRET_KEY.matcher(key).matches();
    }

    /** Converts text from the user. A list is separated by commas. */
    Object parse(String text) throws BadSettingsException {
        if (!list()) {
            return element(text);
        }
        return array(
                text.isEmpty()
                        ? List.of()
                        : Stream.of(text.split(",", -1)).map(String::strip).toList());
    }

    /** Checks a value from a file, and converts it to this type. */
    Object accept(Object value) throws BadSettingsException {
        if (!isList(value)) {
            boolean whole = value instanceof Double number
                    && number == Math.rint(number)
                    && Number.class.isAssignableFrom(type);
            return parse(whole ? String.format(Locale.ROOT, "%.0f", (Double) value) : value.toString());
        }
        if (!list()) {
            throw new BadSettingsException(key + ": found a list, must be " + expected());
        }
        var array = array(elements(value));
        return elements(array).equals(elements(value)) && !(value instanceof Object[]) ? value : array;
    }

    private Object array(List<?> elements) throws BadSettingsException {
        if (elements.size() > maxElements) {
            throw new BadSettingsException(
                    key + ": found " + elements.size() + " elements, must have at most " + maxElements);
        }
        var array = Array.newInstance(type, elements.size());
        for (int i = 0; i < elements.size(); i++) {
            Array.set(array, i, element(String.valueOf(elements.get(i))));
        }
        return array;
    }

    private Object element(String text) throws BadSettingsException {
        try {
            var value = convert(text);
            if ((choices.isEmpty() || choices.containsKey(text)) && isInRange(value)) {
                return value;
            }
        } catch (IllegalArgumentException _) {
            // reported below
        }
        var limit = type == Integer.class && max == null && text.matches("[1-9][0-9]{9,}")
                ? ", and at most " + Integer.MAX_VALUE
                : "";
        throw new BadSettingsException(
                key + ": found '" + (isSecret() ? MASK : Excerpt.of(text, 100)) + "', must be " + expected() + limit);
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

    private boolean isInRange(Object value) {
        if (value instanceof Boolean || value instanceof Character) {
            return true;
        }
        var number =
                value instanceof String text ? BigDecimal.valueOf(text.length()) : new BigDecimal(value.toString());
        return (min == null || number.compareTo(new BigDecimal(min)) >= 0)
                && (max == null || number.compareTo(new BigDecimal(max)) <= 0);
    }

    /** Describes the valid values. */
    String expected() {
        var one = !choices.isEmpty()
                ? "one of " + String.join(", ", options())
                : switch (type.getSimpleName()) {
                    case "Boolean" -> "true or false";
                    case "Character" -> "one character";
                    case "String" -> range().isEmpty() ? "text" : "text with a length" + range();
                    case "Double", "Float" -> "a number" + range();
                    default -> "a whole number" + range();
                };
        return list() ? "a comma-separated list, each " + one : one;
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
        return value instanceof Collection<?> values ? Arrays.asList(values.toArray()) : List.of(value);
    }
}
