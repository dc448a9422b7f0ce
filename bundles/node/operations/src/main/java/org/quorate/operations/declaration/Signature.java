package org.quorate.operations.declaration;

import java.io.InputStream;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Field;

/** Reads the parameters of an operation's method, and builds its arguments from validated text. */
final class Signature {
    /** The sources of the arguments of one call. */
    record Input(
            OperationContext context,
            Map<String, List<String>> values,
            OpenParameters open,
            Supplier<Subpaths> subpaths) {}

    private interface Source {
        @Nullable
        Object read(Input input);
    }

    final Map<String, Rule> rules = new LinkedHashMap<>();
    boolean upload;

    /** The declaration of the {@link OpenParameters}. */
    Optional<AnnotatedElement> open = Optional.empty();

    private final List<Source> sources = new ArrayList<>();
    private final boolean command;

    Signature(Class<?> provider, Method method, boolean command) {
        this.command = command;
        for (var parameter : method.getParameters()) {
            var type = Inheritance.resolve(provider, parameter.getParameterizedType());
            sources.add(source(
                    parameter,
                    parameter.isNamePresent() ? parameter.getName() : "",
                    type instanceof Class<?> plain ? plain : parameter.getType(),
                    type));
        }
    }

    Object[] arguments(Input input) {
        return read(sources, input);
    }

    private static Object[] read(List<Source> sources, Input input) {
        return sources.stream().map(source -> source.read(input)).toArray();
    }

    private Source source(AnnotatedElement element, String javaName, Class<?> type, Type generic) {
        if (element.isAnnotationPresent(Field.class)) {
            var name = element.getAnnotation(Name.class);
            return value(name == null ? javaName : name.value(), type, Rule.of(element, type, generic, command));
        } else if (type == Caller.class) {
            return input -> input.context().caller();
        } else if (type == OperationContext.class) {
            return Input::context;
        } else if (type == Subpaths.class) {
            return input -> input.subpaths().get();
        } else if (type == InputStream.class) {
            upload = true;
            return input -> input.context().input();
        } else if (type == OpenParameters.class) {
            open = Optional.of(element);
            return Input::open;
        } else if (type.isRecord()) {
            if (element.isAnnotationPresent(Secret.class)) {
                throw new IllegalArgumentException("move @Secret from the group " + javaName + " to its components");
            }
            var members = fields(type).stream()
                    .map(field -> source(field, field.getName(), field.getType(), field.getGenericType()))
                    .toList();
            return input -> construct(type, read(members, input));
        }
        throw new IllegalArgumentException("parameter " + javaName + " has no @Field annotation");
    }

    private Source value(String name, Class<?> type, Rule rule) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a parameter has no name; compile with -parameters, or add @Name");
        }
        if (rules.put(name, rule) != null) {
            throw new IllegalArgumentException("two parameters are named " + name);
        }
        if (type.isPrimitive()
                && !rule.isFlag()
                && rule.optional()
                && rule.fallback().isEmpty()) {
            throw new IllegalArgumentException(
                    "the optional parameter " + name + " needs @Default, or the type Optional");
        }
        return input -> {
            var values = input.values().getOrDefault(name, List.of()).stream()
                    .map(rule::parse)
                    .toList();
            if (rule.repeated()) {
                return values;
            }
            var value = values.stream().findFirst();
            return type == Optional.class ? value : value.orElse(type == boolean.class ? Boolean.FALSE : null);
        };
    }

    /** Returns the fields of a record, which carry the annotations of its components. */
    static List<java.lang.reflect.Field> fields(Class<?> record) {
        return Stream.of(record.getRecordComponents())
                .flatMap(component -> Stream.of(record.getDeclaredFields())
                        .filter(field -> field.getName().equals(component.getName())))
                .toList();
    }

    static Object construct(Class<?> record, Object[] components) {
        try {
            var constructor = record.getDeclaredConstructor(Stream.of(record.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(components);
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof RuntimeException refusal
                    ? refusal
                    : new IllegalStateException("cannot create " + record.getName(), e);
        }
    }
}
