package org.quorate.operations.declaration;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Lenient;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Field;

/**
 * The valid values of one parameter.
 *
 * @param field the constraints; those of the component for a value type
 * @param type the type of one value
 * @param lenient whether {@link Lenient} applies
 * @param fallback the value of an omitted parameter
 */
public record Rule(
        Field field,
        Class<?> type,
        String description,
        boolean optional,
        boolean repeated,
        boolean secret,
        boolean lenient,
        Optional<String> fallback,
        List<String> aliases) {
    private static final Set<Class<?>> INTEGERS = Set.of(int.class, Integer.class);
    private static final Set<Class<?>> NUMBERS = Set.of(int.class, Integer.class, long.class, Long.class);
    private static final Set<String> YES = Set.of("1", "true", "yes", "on");
    private static final Set<String> NO = Set.of("0", "false", "no", "off");

    /** Creates the rule for a parameter of a Jakarta REST resource, whose server converts other types from text. */
    public Rule(Field field, Class<?> type) {
        this(
                field,
                isScalar(type) ? type : String.class,
                field.value(),
                field.optional(),
                false,
                false,
                false,
                Optional.empty(),
                List.of());
    }

    static Rule of(AnnotatedElement element, Class<?> declared, Type generic, boolean command) {
        var own = element.getAnnotation(Field.class);
        boolean wrapped = declared == Optional.class || declared == List.class;
        var type = wrapped
                        && generic instanceof ParameterizedType wrapper
                        && wrapper.getActualTypeArguments()[0] instanceof Class<?> inner
                ? inner
                : declared;
        boolean valueType = type.isRecord() && type.getRecordComponents().length == 1;
        AnnotatedElement constrained = valueType ? Signature.fields(type).getFirst() : element;
        var field = valueType || isScalar(type) || type.isEnum() ? constrained.getAnnotation(Field.class) : null;
        if (field == null) {
            throw new IllegalArgumentException("a parameter cannot have the type " + generic.getTypeName());
        }
        var fallback = Optional.ofNullable(element.getAnnotation(Default.class)).map(Default::value);
        var alias = element.getAnnotation(Alias.class);
        return new Rule(
                field,
                type,
                own.value(),
                own.optional() || declared == Optional.class || declared == boolean.class || fallback.isPresent(),
                declared == List.class,
                element.isAnnotationPresent(Secret.class) || constrained.isAnnotationPresent(Secret.class),
                command && constrained.isAnnotationPresent(Lenient.class),
                fallback,
                alias == null ? List.of() : List.of(alias.value()));
    }

    private static boolean isScalar(Class<?> type) {
        return NUMBERS.contains(type) || type == String.class || type == boolean.class || type == Boolean.class;
    }

    /** Parses a boolean as Proxmox VE does; empty if the text is not one. */
    public static Optional<Boolean> bool(String text) {
        var word = text.toLowerCase(Locale.ROOT);
        return YES.contains(word) || NO.contains(word) ? Optional.of(YES.contains(word)) : Optional.empty();
    }

    Rule withFallback(String value) {
        return new Rule(field, type, description, true, repeated, secret, lenient, Optional.of(value), aliases);
    }

    /** Returns whether the parameter is a boolean. */
    public boolean isFlag() {
        return type == boolean.class || type == Boolean.class;
    }

    /** Returns all valid values, if an enum or the pattern lists them. */
    public List<String> choices() {
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .map(constant ->
                            ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .toList();
        }
        return field.pattern().matches("[\\w|-]+") ? List.of(field.pattern().split("\\|", -1)) : List.of();
    }

    /** Returns whether the values ask for the removal of a number. */
    boolean isRemoval(List<String> values) {
        return lenient && NUMBERS.contains(scalar()) && values.equals(List.of(""));
    }

    private Class<?> scalar() {
        return type.isRecord() ? type.getRecordComponents()[0].getType() : type;
    }

    /** Returns the problem, worded to follow the name of the parameter. */
    Optional<String> error(List<String> values) {
        if (values.isEmpty()) {
            return optional ? Optional.empty() : Optional.of("is required");
        }
        if (values.size() > 1 && !repeated) {
            return Optional.of("is specified " + values.size() + " times");
        }
        try {
            values.forEach(this::parse);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Converts a value, or throws an {@link IllegalArgumentException} with the problem. */
    Object parse(String value) {
        if (isFlag()) {
            return bool(value).orElseThrow(() -> new IllegalArgumentException("must be 0 or 1"));
        }
        if (type.isEnum()) {
            int index = choices().indexOf(value);
            require(index >= 0, "must be one of " + String.join(", ", choices()));
            return type.getEnumConstants()[index];
        }
        var parsed = NUMBERS.contains(scalar()) ? number(value) : text(value);
        return type.isRecord() ? Signature.construct(type, new Object[] {parsed}) : parsed;
    }

    private Object number(String value) {
        require(
                value.matches("-?[0-9]{1,18}")
                        && Long.parseLong(value) >= field.least()
                        && Long.parseLong(value) <= field.most(),
                "must be a number from " + field.least() + " to " + field.most());
        return INTEGERS.contains(scalar()) ? (Object) Integer.valueOf(value) : (Object) Long.valueOf(value);
    }

    private Object text(String value) {
        if (lenient && (value.isEmpty() || choices().isEmpty())) {
            return value;
        }
        require(
                value.length() <= field.longest(),
                "has " + value.length() + " characters, at most " + field.longest() + " are allowed");
        try {
            require(value.matches(field.pattern()), "must be " + field.rule());
            return value;
        } catch (StackOverflowError _) { // a pattern recurses once for each repetition of a group
            throw new IllegalArgumentException("has too many parts; must be " + field.rule());
        }
    }

    private static void require(boolean valid, String problem) {
        if (!valid) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** Returns a value as the operation receives it: a number loses its leading zeros. */
    String canonical(String value) {
        return NUMBERS.contains(scalar()) && error(List.of(value)).isEmpty()
                ? number(value).toString()
                : value;
    }

    /** Returns the JSON Schema of one value. */
    public Map<String, Object> schema() {
        if (NUMBERS.contains(scalar())) {
            return Map.of("type", "integer", "minimum", field.least(), "maximum", field.most());
        }
        if (isFlag()) {
            return Map.of("type", "integer", "minimum", 0, "maximum", 1);
        }
        var pattern = type.isEnum() ? String.join("|", choices()) : field.pattern();
        return Map.of("type", "string", "pattern", "^(" + pattern + ")$", "maxLength", field.longest());
    }
}
