package org.quorate.rest.response;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedHashMap;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplySchemaTest {
    /** Replies whose keys come from a file, from another node or from another standard. */
    private static final Set<String> OPEN_MAPS = Set.of(
            "GET access/permissions", // keyed by path and privilege
            "GET access/roles/{roleid}", // keyed by privilege
            "GET cluster/config/totem", // the keys of corosync.conf
            "GET cluster/options", // the keys of datacenter.cfg
            "GET cluster/quorum/explain", // the document that pvecm --json prints
            "GET cluster/tasks", // as published, also by nodes that run Proxmox VE
            "GET openapi");

    record Inner(long size) implements Reply {}

    record Sample(
            @JsonName("full-id") String id,
            boolean online,
            Optional<Numeric> expire,
            @Inline Optional<Inner> inner,
            @Inline("note") Map<String, String> rest)
            implements Reply {}

    @Test
    void everyRouteHasAResponseSchemaAndOnlyTheListedOnesAreOpenMaps() throws Exception {
        var routes = routes();
        assertThat(routes).containsKeys("GET version", "POST access/ticket", "GET nodes/{node}/tasks/{upid}/log");
        var open = new TreeSet<String>();
        routes.forEach((route, type) -> {
            var content = child(ReplySchema.success(type), "content");
            var schema = child((Map<?, ?>) content.values().iterator().next(), "schema");
            var data = schema.containsKey("properties") ? child(child(schema, "properties"), "data") : schema;
            var item = data.containsKey("items") ? child(data, "items") : data;
            assertThat(item).as(route).isNotEmpty();
            if ("object".equals(item.get("type")) && !item.containsKey("properties")) {
                open.add(route);
            }
        });
        assertThat(open).containsExactlyInAnyOrderElementsOf(OPEN_MAPS);
    }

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

    /** Finds the return type of every route in the bundle's classes. */
    static Map<String, Type> routes() throws Exception {
        var root = Paths.get(
                Reply.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        var routes = new TreeMap<String, Type>();
        try (var files = Files.walk(root.resolve("org/quorate/rest"))) {
            for (var file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                var name = root.relativize(file)
                        .toString()
                        .replaceFirst("\\.class$", "")
                        .replace('/', '.');
                var resource = Class.forName(name, false, Reply.class.getClassLoader());
                if (resource.isAnnotationPresent(Path.class)) {
                    Stream.of(resource.getMethods()).forEach(method -> add(resource, method, routes));
                }
            }
        }
        return routes;
    }

    private static void add(Class<?> resource, Method method, Map<String, Type> routes) {
        var below = method.getAnnotation(Path.class);
        var path = resource.getAnnotation(Path.class).value() + (below == null ? "" : "/" + below.value());
        for (var annotation : method.getAnnotations()) {
            var http = annotation.annotationType().getAnnotation(HttpMethod.class);
            if (http != null) {
                routes.put(http.value() + " " + path, method.getGenericReturnType());
            }
        }
    }
}
