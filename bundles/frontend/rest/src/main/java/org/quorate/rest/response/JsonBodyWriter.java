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
import org.quorate.operations.reply.Replies;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.StandardJson;

/** Writes response bodies as JSON. */
@Component(service = MessageBodyWriter.class)
@JakartarsExtension
public final class JsonBodyWriter implements MessageBodyWriter<Record> {
    /** Cached because the static methods of {@code Json} search the bundles for a provider on every call. */
    private static final JsonProvider JSON = JsonProvider.provider();

    @Override
    public boolean isWriteable(Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType) {
        return type == ResponseBody.class || type == UnwrappedBody.class || type == ForwardedBody.class;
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
        if (entity instanceof ForwardedBody forwarded) {
            out.write(forwarded.json());
            return;
        }
        try (var writer = JSON.createWriter(out)) {
            writer.write(
                    entity instanceof ResponseBody response
                            ? body(response)
                            : json(((UnwrappedBody) entity).document(), true));
        }
    }

    private static JsonValue body(ResponseBody response) {
        var body = JSON.createObjectBuilder().add("data", json(response.data(), false));
        if (!response.message().isEmpty()) {
            body.add("message", response.message());
        }
        if (!response.errors().isEmpty()) {
            body.add("errors", json(response.errors(), false));
        }
        return body.build();
    }

    /** Converts a value. Booleans become 0 or 1, as in Proxmox VE, unless {@code standard} is set. */
    private static JsonValue json(@Nullable Object value, boolean standard) {
        return switch (value) {
            case null -> JsonValue.NULL;
            case JsonValue ready -> ready;
            case StandardJson(var document) -> json(document, true);
            case Reply reply -> json(Replies.plain(reply), standard);
            case Numeric numeric -> json(numeric.value(), standard);
            case Optional<?> optional -> json(optional.orElse(null), standard);
            case Map<?, ?> map -> {
                var object = JSON.createObjectBuilder();
                map.forEach((key, member) -> object.add(String.valueOf(key), json(member, standard)));
                yield object.build();
            }
            case Collection<?> list -> {
                var array = JSON.createArrayBuilder();
                list.forEach(member -> array.add(json(member, standard)));
                yield array.build();
            }
            case Integer number -> JSON.createValue(number);
            case Long number -> JSON.createValue(number);
            case Double number -> JSON.createValue(number);
            case Boolean flag when standard -> flag ? JsonValue.TRUE : JsonValue.FALSE;
            case Boolean flag -> JSON.createValue(flag ? 1 : 0);
            default -> JSON.createValue(value.toString());
        };
    }
}
