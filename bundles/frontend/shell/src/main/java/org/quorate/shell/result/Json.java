package org.quorate.shell.result;

import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonGeneratorFactory;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapValue;
import org.quorate.operations.reply.Replies;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.StandardJson;

/**
 * Writes results as JSON. Records and maps become objects, an absent value becomes {@code null}, and any other object becomes its text. A
 * 32-bit integer is written unsigned, because node IDs are; no command returns a negative one.
 */
public final class Json {
    private static final JsonGeneratorFactory GENERATORS =
            JsonProvider.provider().createGeneratorFactory(Map.of());

    private final JsonGenerator out;

    private Json(JsonGenerator out) {
        this.out = out;
    }

    /** Returns the value as one line, without a newline. */
    public static String of(@Nullable Object value) {
        var text = new StringWriter();
        try (var out = GENERATORS.createGenerator(text)) {
            new Json(out).value(value);
        }
        return text.toString();
    }

    private void value(@Nullable Object value) {
        switch (value) {
            case null -> out.writeNull();
            case Reply reply -> value(Replies.plain(reply));
            case StandardJson(var document) -> map(document);
            case JsonValue ready -> out.write(ready);
            case ProgramResult program -> program(program);
            case CmapValue entry -> value(entry.value());
            case QuorumExplanation explanation -> map(explanation.document());
            case Optional<?> optional -> value(optional.orElse(null));
            case OptionalInt number -> value(number.isPresent() ? (Object) number.getAsInt() : null);
            case OptionalLong number -> value(number.isPresent() ? (Object) number.getAsLong() : null);
            case Boolean flag -> out.write(flag);
            case Integer number -> out.write(Integer.toUnsignedLong(number));
            case Number number when !Double.isFinite(number.doubleValue()) -> out.writeNull();
            case Double number -> out.write(number);
            case Number number -> out.write(new BigDecimal(number.toString()));
            case Map<?, ?> map -> map(map);
            case Collection<?> list -> list(list);
            case Record record -> record(record);
            default -> out.write(value.toString());
        }
    }

    /** A failure is an object with the one key {@code error}. */
    private void program(ProgramResult program) {
        if (program.value().isPresent()) {
            value(program.value().get());
        } else if (program.exitCode() == ExitCodes.OK) {
            map(Map.of("output", program.output().strip()));
        } else {
            map(Map.of("error", program.errors().strip()));
        }
    }

    private void map(Map<?, ?> map) {
        out.writeStartObject();
        map.forEach((key, value) -> member(String.valueOf(key), value));
        out.writeEnd();
    }

    private void list(Collection<?> list) {
        out.writeStartArray();
        list.forEach(this::value);
        out.writeEnd();
    }

    private void record(Record record) {
        out.writeStartObject();
        for (var component : record.getClass().getRecordComponents()) {
            member(component.getName(), component(record, component));
        }
        out.writeEnd();
    }

    private static @Nullable Object component(Record record, RecordComponent component) {
        try {
            return component.getAccessor().invoke(record);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalArgumentException(record.getClass().getName() + " cannot be read as JSON", e);
        }
    }

    private void member(String name, @Nullable Object value) {
        out.writeKey(name);
        value(value);
    }
}
