package org.quorate.rest.response;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.operations.reply.ResultJson;

/** Writes response bodies as JSON. */
public final class JsonBodyWriter implements MessageBodyWriter<Record> {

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
        var text = entity instanceof ResponseBody response
                ? ResultJson.API.text(envelope(response))
                : ResultJson.STANDARD.text(((UnwrappedBody) entity).document());
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Map<String, Object> envelope(ResponseBody response) {
        var body = new LinkedHashMap<String, Object>(Map.of("data", Optional.ofNullable(response.data())));
        if (!response.message().isEmpty()) {
            body.put("message", response.message());
        }
        if (!response.errors().isEmpty()) {
            body.put("errors", response.errors());
        }
        return body;
    }
}
