package org.quorate.rest.request;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/**
 * What a method of a resource says about itself.
 *
 * @param parameters all it has, by name
 * @param allowed who may call it; absent: {@code root@pam}
 * @param byJoiner present if a join token may call it, too
 * @param upload whether the method reads the body itself
 * @param open whether the method takes {@link OpenParameters}
 * @param repeated the names in {@link Repeated}
 */
record Declaration(
        Map<String, Rule> parameters,
        Optional<Allowed> allowed,
        Optional<ByJoiner> byJoiner,
        boolean upload,
        boolean open,
        List<String> repeated) {
    /** A character needs at most 9 bytes in a form; the rest is room for the names. */
    private static final int MAX_BYTES_PER_CHAR = 10;

    static Declaration of(Method method) {
        var parameters = new TreeMap<String, Rule>();
        for (var parameter : method.getParameters()) {
            if (parameter.isAnnotationPresent(BeanParam.class)) {
                for (var field : parameter.getType().getDeclaredFields()) {
                    add(field, field.getType(), parameters);
                }
            } else {
                add(parameter, parameter.getType(), parameters);
            }
        }
        return new Declaration(
                parameters,
                Optional.ofNullable(method.getAnnotation(Allowed.class)),
                Optional.ofNullable(method.getAnnotation(ByJoiner.class)),
                method.isAnnotationPresent(Upload.class),
                List.of(method.getParameterTypes()).contains(OpenParameters.class),
                Optional.ofNullable(method.getAnnotation(Repeated.class))
                        .map(names -> List.of(names.value()))
                        .orElse(List.of()));
    }

    private static void add(AnnotatedElement element, Class<?> type, Map<String, Rule> parameters) {
        name(element).ifPresent(name -> {
            var field = element.getAnnotation(Field.class);
            if (field == null) {
                throw new IllegalArgumentException("parameter " + name + " has no @Field annotation");
            }
            parameters.put(name, new Rule(field, type));
        });
    }

    private static Optional<String> name(AnnotatedElement element) {
        return Optional.ofNullable(element.getAnnotation(PathParam.class))
                .map(PathParam::value)
                .or(() -> Optional.ofNullable(element.getAnnotation(QueryParam.class))
                        .map(QueryParam::value))
                .or(() -> Optional.ofNullable(element.getAnnotation(FormParam.class))
                        .map(FormParam::value));
    }

    boolean isForWorld() {
        return allowed.map(Allowed::value).filter(Allowed.WORLD::equals).isPresent();
    }

    /** Returns the body limit. It is lower without a login, but never too low for the declared parameters. */
    int maxBodyBytes() {
        if (!isForWorld()) {
            return RequestLimits.MAX_BODY_BYTES;
        }
        long declared = parameters.values().stream()
                .mapToLong(rule -> (long) rule.field().longest() * MAX_BYTES_PER_CHAR)
                .sum();
        return Math.clamp(declared, RequestLimits.MAX_ANONYMOUS_BODY_BYTES, RequestLimits.MAX_BODY_BYTES);
    }

    /** Returns the parameters that the method does not declare. */
    OpenParameters undeclared(Map<String, List<String>> given) {
        var values = new TreeMap<String, String>();
        given.forEach((name, texts) -> {
            if (!parameters.containsKey(name) && !texts.isEmpty()) {
                values.put(name, texts.getFirst());
            }
        });
        return OpenParameters.of(values);
    }

    private Optional<String> undeclaredError(List<String> values) {
        if (!open) {
            return Optional.of("is not a parameter of this call");
        }
        if (values.size() > 1) {
            return Optional.of("is specified " + values.size() + " times");
        }
        return values.stream()
                .filter(value -> value.length() > OpenParameters.MAX_VALUE_CHARS)
                .findFirst()
                .map(value -> "has " + value.length() + " characters, at most " + OpenParameters.MAX_VALUE_CHARS
                        + " are allowed");
    }

    /** What is wrong with each parameter; empty if nothing is. */
    Map<String, String> errors(Map<String, List<String>> given) {
        var errors = new TreeMap<String, String>();
        for (var name : given.keySet()) {
            if (!parameters.containsKey(name)) {
                undeclaredError(given.getOrDefault(name, List.of())).ifPresent(text -> errors.put(name, text));
            }
        }
        parameters.forEach((name, rule) -> {
            var values = given.getOrDefault(name, List.of());
            var error =
                    values.size() > 1 ? Optional.of("is specified " + values.size() + " times") : rule.error(values);
            error.ifPresent(text -> errors.put(name, text));
        });
        return errors;
    }
}
