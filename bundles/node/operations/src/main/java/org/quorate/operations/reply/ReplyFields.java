package org.quorate.operations.reply;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;

/** Maps the components of a {@link Reply} to JSON fields. */
final class ReplyFields {
    private static final ClassValue<List<RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            var components = List.of(type.getRecordComponents());
            components.forEach(component -> component.getAccessor().setAccessible(true));
            return components;
        }
    };

    private ReplyFields() {}

    static String name(RecordComponent component) {
        var name = component.getAnnotation(JsonName.class);
        return name == null ? component.getName() : name.value();
    }

    /** Returns the fields that are present, sorted by name. */
    static Map<String, Object> of(Reply reply) {
        var fields = new TreeMap<String, Object>();
        for (var component : COMPONENTS.get(reply.getClass())) {
            value(reply, component).ifPresent(value -> {
                if (component.isAnnotationPresent(Inline.class)) {
                    Map<?, ?> inlined = value instanceof Reply nested ? of(nested) : (Map<?, ?>) value;
                    inlined.forEach((name, member) -> fields.putIfAbsent(name.toString(), member));
                } else {
                    fields.put(name(component), value);
                }
            });
        }
        return fields;
    }

    private static Optional<?> value(Reply reply, RecordComponent component) {
        try {
            var value = component.getAccessor().invoke(reply);
            return value instanceof Optional<?> optional ? optional : Optional.ofNullable(value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot read " + component + " of " + reply.getClass().getName(), e);
        }
    }
}
