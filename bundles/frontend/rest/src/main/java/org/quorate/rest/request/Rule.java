package org.quorate.rest.request;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.spi.rest.Field;

/** What one parameter may be. */
record Rule(Field field, Class<?> type) {
    private static final Set<Class<?>> NUMBERS = Set.of(int.class, Integer.class, long.class, Long.class);
    private static final Set<Class<?>> BOOLEANS = Set.of(boolean.class, Boolean.class);

    /** What is wrong, to follow the name of the parameter. */
    Optional<String> error(List<String> values) {
        if (values.isEmpty()) {
            return field.optional() ? Optional.empty() : Optional.of("is required");
        }
        var value = values.getFirst();
        if (NUMBERS.contains(type)) {
            return isNumber(value)
                    ? Optional.empty()
                    : Optional.of("must be a number from " + field.least() + " to " + field.most());
        }
        if (BOOLEANS.contains(type)) {
            return BooleanConverter.isBoolean(value) ? Optional.empty() : Optional.of("must be 0 or 1");
        }
        if (value.length() > field.longest()) {
            return Optional.of("has " + value.length() + " characters, at most " + field.longest() + " are allowed");
        }
        try {
            return value.matches(field.pattern()) ? Optional.empty() : Optional.of("must be " + field.rule());
        } catch (StackOverflowError _) { // a pattern recurses once for each repetition of a group
            return Optional.of("has too many parts; must be " + field.rule());
        }
    }

    /** Returns a value as the route receives it: a number loses its leading zeros. */
    String canonical(String value) {
        return NUMBERS.contains(type) && isNumber(value) ? Long.toString(Long.parseLong(value)) : value;
    }

    private boolean isNumber(String value) {
        if (!value.matches("-?[0-9]{1,18}")) {
            return false;
        }
        long number = Long.parseLong(value);
        return number >= field.least() && number <= field.most();
    }

    /** As JSON Schema has it. */
    Map<String, Object> schema() {
        if (NUMBERS.contains(type)) {
            return Map.of("type", "integer", "minimum", field.least(), "maximum", field.most());
        }
        if (BOOLEANS.contains(type)) {
            return Map.of("type", "integer", "minimum", 0, "maximum", 1);
        }
        return Map.of("type", "string", "pattern", "^(" + field.pattern() + ")$", "maxLength", field.longest());
    }
}
