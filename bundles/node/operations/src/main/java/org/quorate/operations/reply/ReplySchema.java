package org.quorate.operations.reply;

import jakarta.json.JsonObject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.StandardJson;

/** Derives the JSON Schema of a response from the return type of its method. */
public final class ReplySchema {
    private static final String JSON = "application/json";
    private static final Map<String, Object> STRING = Map.of("type", "string");
    private static final Map<String, Object> INTEGER = Map.of("type", "integer");
    private static final Map<String, Object> NUMBER = Map.of("type", "number");
    private static final Map<String, Object> FLAG = Map.of("type", "integer", "minimum", 0, "maximum", 1);
    private static final Map<String, Object> NULL = Map.of("type", "null");
    private static final Map<String, Object> OPEN = Map.of("type", "object", "additionalProperties", Map.of());

    private static final Map<Type, Map<String, Object>> SIMPLE = Map.ofEntries(
            Map.entry(String.class, STRING),
            Map.entry(int.class, INTEGER),
            Map.entry(Integer.class, INTEGER),
            Map.entry(long.class, INTEGER),
            Map.entry(Long.class, INTEGER),
            Map.entry(double.class, NUMBER),
            Map.entry(Double.class, NUMBER),
            Map.entry(boolean.class, FLAG),
            Map.entry(Boolean.class, FLAG),
            Map.entry(void.class, NULL),
            Map.entry(Numeric.class, Map.of("type", List.of("integer", "string"))),
            Map.entry(JsonObject.class, OPEN),
            Map.entry(StandardJson.class, OPEN));

    /** The OpenAPI response object of every refused or failed request. */
    public static final Map<String, Object> ERROR = response(
            "The request failed; errors lists the invalid parameters.",
            JSON,
            Map.of(
                    "type",
                    "object",
                    "required",
                    List.of("data"),
                    "properties",
                    Map.of(
                            "data",
                            NULL,
                            "message",
                            STRING,
                            "errors",
                            Map.of("type", "object", "additionalProperties", STRING))));

    /** The response object of a route that streams. */
    public static final Map<String, Object> STREAM = response("A stream in the route's own format.", "*/*", STRING);

    /** The response object of a route without the {@code data} envelope. */
    public static final Map<String, Object> DOCUMENT = response("The document, without an envelope.", JSON, OPEN);

    private ReplySchema() {}

    /** Returns the OpenAPI response object of a successful request. */
    public static Map<String, Object> success(Type returnType) {
        return response(
                "The request succeeded; data holds the result.",
                JSON,
                Map.of("type", "object", "required", List.of("data"), "properties", Map.of("data", of(returnType))));
    }

    private static Map<String, Object> response(String description, String mediaType, Map<String, Object> schema) {
        return Map.of("description", description, "content", Map.of(mediaType, Map.of("schema", schema)));
    }

    /** Returns the empty schema, which allows any value, for a type that does not determine its JSON form. */
    public static Map<String, Object> of(Type type) {
        return of(type, Set.of());
    }

    /** A plugin's record may contain itself; {@code enclosing} has the records that are being described. */
    private static Map<String, Object> of(Type type, Set<Class<?>> enclosing) {
        if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            var arguments = generic.getActualTypeArguments();
            if (raw == Optional.class) {
                return Map.of("anyOf", List.of(of(arguments[0], enclosing), NULL));
            }
            if (raw == Map.class || raw == SortedMap.class) {
                return Map.of("type", "object", "additionalProperties", of(arguments[1], enclosing));
            }
            if (raw == List.class || raw == Set.class || raw == Collection.class) {
                return Map.of("type", "array", "items", of(arguments[0], enclosing));
            }
        }
        if (type instanceof Class<?> reply && Reply.class.isAssignableFrom(reply)) {
            return reply.isSealed()
                    ? Map.of(
                            "anyOf",
                            Stream.of(reply.getPermittedSubclasses())
                                    .map(ReplySchema::of)
                                    .toList())
                    : new ObjectSchema().add(reply, true).build();
        }
        if (type instanceof Class<?> record
                && !SIMPLE.containsKey(record)
                && ResultJson.isObject(record)
                && !enclosing.contains(record)) {
            return ofPluginRecord(record, enclosing);
        }
        return SIMPLE.getOrDefault(type, Map.of());
    }

    /** Only primitive components are required, because any other may be null. */
    private static Map<String, Object> ofPluginRecord(Class<?> record, Set<Class<?>> enclosing) {
        var nested = new HashSet<>(enclosing);
        nested.add(record);
        var properties = new TreeMap<String, Object>();
        var required = new TreeSet<String>();
        for (var component : record.getRecordComponents()) {
            properties.put(component.getName(), of(component.getGenericType(), nested));
            if (component.getType().isPrimitive()) {
                required.add(component.getName());
            }
        }
        return Map.of("type", "object", "properties", properties, "required", required);
    }

    /** Collects the properties of a record and of the records and maps that it inlines. */
    private static final class ObjectSchema {
        private final Map<String, Object> schema = new TreeMap<>(Map.of("type", "object"));
        private final Map<String, Object> properties = new TreeMap<>();
        private final Set<String> required = new TreeSet<>();

        ObjectSchema add(Class<?> reply, boolean alwaysPresent) {
            for (var component : reply.getRecordComponents()) {
                boolean optional = component.getType() == Optional.class;
                var type = optional ? argument(component.getGenericType(), 0) : component.getGenericType();
                var inline = component.getAnnotation(Inline.class);
                if (inline == null) {
                    properties.put(name(component), of(type));
                    if (alwaysPresent && !optional) {
                        required.add(name(component));
                    }
                } else if (type instanceof Class<?> nested) {
                    add(nested, alwaysPresent && !optional);
                } else {
                    var values = of(argument(type, 1));
                    schema.put("additionalProperties", values);
                    Stream.of(inline.value()).forEach(name -> properties.putIfAbsent(name, values));
                }
            }
            return this;
        }

        private static String name(RecordComponent component) {
            var name = component.getAnnotation(JsonName.class);
            return name == null ? component.getName() : name.value();
        }

        private static Type argument(Type generic, int index) {
            return ((ParameterizedType) generic).getActualTypeArguments()[index];
        }

        Map<String, Object> build() {
            schema.put("properties", properties);
            schema.put("required", required);
            return schema;
        }
    }
}
