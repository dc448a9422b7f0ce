package org.quorate.rest.response;

import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsExtension;

/** Writes answers as JSON. */
@Component(service = MessageBodyWriter.class)
@JakartarsExtension
public final class AnswerWriter implements MessageBodyWriter<Record> {
    /** The methods of {@code Json} look for it anew each time, in the files of the bundles. */
    private static final JsonProvider JSON = JsonProvider.provider();

    @Override
    public boolean isWriteable(Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType) {
        return type == Answer.class || type == Bare.class || type == Received.class;
    }

    @Override
    public void writeTo(
            Record entity,
            Class<?> type,
            Type genericType,
            Annotation[] annotations,
            MediaType mediaType,
            MultivaluedMap<String, Object> headers,
            OutputStream out)
            throws IOException {
        if (entity instanceof Received received) {
            out.write(received.json());
            return;
        }
        try (var writer = JSON.createWriter(out)) {
            writer.write(entity instanceof Answer answer ? body(answer) : json(((Bare) entity).document(), true));
        }
    }

    private static JsonValue body(Answer answer) {
        var body = JSON.createObjectBuilder().add("data", json(answer.data(), false));
        if (!answer.message().isEmpty()) {
            body.add("message", answer.message());
        }
        if (!answer.errors().isEmpty()) {
            body.add("errors", json(answer.errors(), false));
        }
        return body.build();
    }

    /** Truth values are numbers, as Perl has them, unless they are to be exact. */
    private static JsonValue json(@Nullable Object value, boolean exact) {
        return switch (value) {
            case null -> JsonValue.NULL;
            case JsonValue ready -> ready;
            case Exact(var document) -> json(document, true);
            case Reply reply -> json(ReplyFields.of(reply), exact);
            case Numeric numeric -> json(numeric.value(), exact);
            case Optional<?> optional -> json(optional.orElse(null), exact);
            case Map<?, ?> map -> {
                var object = JSON.createObjectBuilder();
                map.forEach((key, member) -> object.add(String.valueOf(key), json(member, exact)));
                yield object.build();
            }
            case Collection<?> list -> {
                var array = JSON.createArrayBuilder();
                list.forEach(member -> array.add(json(member, exact)));
                yield array.build();
            }
            case Integer number -> JSON.createValue(number);
            case Long number -> JSON.createValue(number);
            case Double number -> JSON.createValue(number);
            case Boolean truth when exact -> truth ? JsonValue.TRUE : JsonValue.FALSE;
            case Boolean truth -> JSON.createValue(truth ? 1 : 0);
            default -> JSON.createValue(value.toString());
        };
    }
}
