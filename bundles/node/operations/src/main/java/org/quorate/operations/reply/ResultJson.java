package org.quorate.operations.reply;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import jakarta.json.JsonValue;
import java.lang.ref.WeakReference;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.StandardJson;

/** Writes results as JSON, with Gson. Records and maps become objects, and an object of an unknown class becomes its text. Thread safe. */
public final class ResultJson {
    /** The REST API: booleans are 0 and 1, as in Proxmox VE, and absent components are omitted. */
    public static final ResultJson API = new ResultJson(true, false, value -> switch (value) {
        case Boolean flag -> flag ? 1 : 0;
        case Integer _, Long _, Double _ -> value;
        case Number other -> other.toString();
        default -> value;
    });

    /** Like {@link #API}, with the booleans of JSON. */
    public static final ResultJson STANDARD = new ResultJson(true, false, value -> value);

    /** Keeps the fields of a {@link Reply} in the order of its components. */
    static final ResultJson ORDERED = new ResultJson(false, false, value -> value);

    private final boolean sorted;
    private final boolean complete;
    private final UnaryOperator<Object> substitute;

    /** Weak, because Gson's cache would keep the classes of uninstalled bundles. */
    private volatile WeakReference<@Nullable Gson> cached = new WeakReference<>(null);

    private ResultJson(boolean sorted, boolean complete, UnaryOperator<Object> substitute) {
        this.sorted = sorted;
        this.complete = complete;
        this.substitute = substitute;
    }

    /** Returns a format that writes every record with all its components, after replacing each value but a map, list or string. */
    public static ResultJson complete(UnaryOperator<Object> substitute) {
        return new ResultJson(true, true, substitute);
    }

    /** Returns the value as one line. */
    public String text(@Nullable Object value) {
        return gson().toJson(value);
    }

    /** Converts a value, so that no code of a plugin runs when it is written later. */
    public JsonElement tree(@Nullable Object value) {
        try {
            return gson().toJsonTree(value);
        } catch (StackOverflowError _) {
            throw new IllegalArgumentException("the result is nested too deeply, or contains itself");
        }
    }

    private Gson gson() {
        var gson = cached.get();
        if (gson == null) {
            gson = new GsonBuilder()
                    .serializeNulls()
                    .disableHtmlEscaping()
                    .disableJdkUnsafe()
                    .setFieldNamingStrategy(field -> field.isAnnotationPresent(JsonName.class)
                            ? field.getAnnotation(JsonName.class).value()
                            : field.getName())
                    .registerTypeAdapterFactory(new Adapters())
                    .create();
            cached = new WeakReference<>(gson);
        }
        return gson;
    }

    /** A record that declares {@code toString()} is written as that text, as in release 0.1.0. The implicit method is final. */
    static boolean isObject(Class<?> type) {
        try {
            return type.isRecord()
                    && (Reply.class.isAssignableFrom(type)
                            || Modifier.isFinal(type.getMethod("toString").getModifiers()));
        } catch (NoSuchMethodException e) {
            throw new AssertionError("every class has toString", e);
        }
    }

    private final class Adapters implements TypeAdapterFactory {
        private final Map<Class<?>, Function<Object, JsonElement>> records = new ConcurrentHashMap<>();

        @Override
        public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> token) {
            var type = token.getRawType();
            if (type == String.class || Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type)) {
                return null;
            }
            return new TypeAdapter<T>() {
                @Override
                public void write(JsonWriter out, T value) {
                    gson.toJson(convert(gson, substitute.apply(value)), out);
                }

                @Override
                public T read(JsonReader in) {
                    throw new UnsupportedOperationException("results are only written");
                }
            }.nullSafe();
        }

        private JsonElement convert(Gson gson, Object value) {
            return switch (value) {
                case Boolean flag -> new JsonPrimitive(flag);
                // Without an exponent for large values, as in the releases.
                case Double number
                when !complete && Double.isFinite(number) -> new JsonPrimitive(BigDecimal.valueOf(number));
                case Number number ->
                    Double.isFinite(number.doubleValue()) ? new JsonPrimitive(number) : JsonNull.INSTANCE;
                case JsonValue ready -> JsonParser.parseString(ready.toString());
                case Map<?, ?> _, Collection<?> _ -> gson.toJsonTree(value);
                case Optional<?> optional -> gson.toJsonTree(optional.orElse(null));
                case Numeric numeric -> gson.toJsonTree(numeric.value());
                case StandardJson(var document) -> STANDARD.tree(document);
                case Reply reply when complete -> STANDARD.tree(reply);
                case Record record ->
                    records.computeIfAbsent(record.getClass(), type -> converter(gson, type))
                            .apply(record);
                default -> new JsonPrimitive(value.toString());
            };
        }

        private <T> Function<Object, JsonElement> converter(Gson gson, Class<T> type) {
            if (!complete && !isObject(type)) {
                return record -> new JsonPrimitive(record.toString());
            }
            var components = gson.getDelegateAdapter(this, TypeToken.get(type));
            var inlined = Stream.of(type.getRecordComponents())
                    .filter(component -> component.isAnnotationPresent(Inline.class))
                    .map(RecordComponent::getName)
                    .toList();
            return record -> {
                var object = components.toJsonTree(type.cast(record)).getAsJsonObject();
                return complete ? object : flattened(object, inlined, sorted && record instanceof Reply);
            };
        }
    }

    private static JsonObject flattened(JsonObject components, List<String> inlined, boolean sorted) {
        Map<String, JsonElement> fields = sorted ? new TreeMap<>() : new LinkedHashMap<>();
        components.asMap().forEach((name, value) -> {
            if (inlined.contains(name) && value instanceof JsonObject members) {
                members.asMap().forEach(fields::putIfAbsent);
            } else if (!value.isJsonNull()) {
                fields.put(name, value);
            }
        });
        var object = new JsonObject();
        fields.forEach(object::add);
        return object;
    }
}
