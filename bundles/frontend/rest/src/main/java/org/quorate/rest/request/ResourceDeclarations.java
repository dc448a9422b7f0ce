package org.quorate.rest.request;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.operations.declaration.Declaration;
import org.quorate.operations.declaration.Rule;
import org.quorate.spi.rest.Field;

/** Reads the declaration of a Jakarta REST resource method. */
final class ResourceDeclarations {
    private ResourceDeclarations() {}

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
        return new Declaration(parameters, Declaration.Access.of(method.getDeclaringClass(), method), false, false);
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
}
