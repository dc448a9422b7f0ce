package org.quorate.rest.response;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedHashMap;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.operations.reply.ReplySchema;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Reply;

class ReplySchemaTest {

    record Inner(long size) implements Reply {}

    record Sample(
            @JsonName("full-id") String id,
            boolean online,
            Optional<Numeric> expire,
            @Inline Optional<Inner> inner,
            @Inline("note") Map<String, String> rest)
            implements Reply {}

    @Test
    void aRecordIsWrittenWithItsJsonNamesAndWithoutAbsentFields() throws IOException {
        assertThat(json(new Sample("a", false, Optional.empty(), Optional.empty(), Map.of())))
                .isEqualTo("{\"data\":{\"full-id\":\"a\",\"online\":0}}");
        assertThat(json(new Sample(
                        "a",
                        true,
                        Optional.of(new Numeric("7")),
                        Optional.of(new Inner(3)),
                        Map.of("note", "x", "full-id", "b"))))
                .isEqualTo("{\"data\":{\"expire\":7,\"full-id\":\"a\",\"note\":\"x\",\"online\":1,\"size\":3}}");
        assertThat(json(new Numeric("never"))).isEqualTo("{\"data\":\"never\"}");
    }

    @Test
    void theSchemaOfARecordHasTheFieldsThatAreWritten() {
        var schema = ReplySchema.of(Sample.class);
        assertThat(child(schema, "properties").keySet())
                .isEqualTo(Set.of("expire", "full-id", "note", "online", "size"));
        assertThat(child(child(schema, "properties"), "online"))
                .isEqualTo(Map.of("type", "integer", "minimum", 0, "maximum", 1));
        assertThat(schema)
                .containsEntry("required", Set.of("full-id", "online"))
                .containsEntry("additionalProperties", Map.of("type", "string"));
    }

    private static String json(Object data) throws IOException {
        var out = new ByteArrayOutputStream();
        new JsonBodyWriter()
                .writeTo(
                        new ResponseBody(data, "", Map.of()),
                        ResponseBody.class,
                        ResponseBody.class,
                        new Annotation[0],
                        MediaType.APPLICATION_JSON_TYPE,
                        new MultivaluedHashMap<>(),
                        out);
        return out.toString(UTF_8);
    }

    private static Map<?, ?> child(Map<?, ?> schema, String key) {
        return (Map<?, ?>) Objects.requireNonNull(schema.get(key), key);
    }
}
