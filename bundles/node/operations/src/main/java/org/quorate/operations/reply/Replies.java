package org.quorate.operations.reply;

import jakarta.json.JsonValue;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.StandardJson;

/** Converts a result to maps, lists and scalars, so that no plugin code runs while the response is written. */
public final class Replies {
    private static final int MAX_DEPTH = 64;

    private Replies() {}

    /** Returns the value with each record as a map, in which null and empty components are omitted. */
    public static @Nullable Object plain(@Nullable Object value) {
        return plain(value, 0);
    }

    /** A record that declares {@code toString()} is written as that text, as in release 0.1.0. The implicit method is final. */
    static boolean isObject(Class<?> type) {
        try {
            return type.isRecord()
                    && Modifier.isFinal(type.getMethod("toString").getModifiers());
        } catch (NoSuchMethodException e) {
            throw new AssertionError("every class has toString", e);
        }
    }

    private static @Nullable Object plain(@Nullable Object value, int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException(
                    "the result is nested more than " + MAX_DEPTH + " levels deep, or contains itself");
        }
        return switch (value) {
            case null -> null;
            case JsonValue _, Integer _, Long _, Double _, Boolean _, StandardJson _ -> value;
            case Reply reply -> plain(ReplyFields.of(reply), depth + 1);
            case Numeric numeric -> numeric.value();
            case Optional<?> optional -> plain(optional.orElse(null), depth + 1);
            case Map<?, ?> map -> {
                var members = new LinkedHashMap<String, @Nullable Object>();
                map.forEach((key, member) -> members.put(String.valueOf(key), plain(member, depth + 1)));
                yield members;
            }
            case Collection<?> list ->
                list.stream().map(member -> plain(member, depth + 1)).toList();
            case Record record when isObject(record.getClass()) -> fields(record, depth);
            default -> value.toString();
        };
    }

    private static Map<String, Object> fields(Record record, int depth) {
        var fields = new LinkedHashMap<String, Object>();
        for (var component : record.getClass().getRecordComponents()) {
            try {
                var accessor = component.getAccessor();
                accessor.setAccessible(true);
                var value = plain(accessor.invoke(record), depth + 1);
                if (value != null) {
                    fields.put(component.getName(), value);
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "cannot read " + component + " of " + record.getClass().getName(), e);
            }
        }
        return fields;
    }
}
