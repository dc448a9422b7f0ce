package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.StringReader;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** Requests, right and wrong, made of an OpenAPI document and a seed. */
final class ApiQuestions {
    /** Never ends. */
    private static final String EVENTS = "/cluster/events";

    /** Would change the resolver of the machine that runs the test. */
    private static final String DNS = "/nodes/{node}/dns";

    /** Would create and start guests on the machine that runs the test. */
    private static final String GUESTS = "/nodes/\\{node}/(qemu|lxc|startall|stopall|migrateall).*";

    private static final String FORM = "application/x-www-form-urlencoded";

    private static final List<String> VALUES = List.of(
            "",
            "0",
            "1",
            "-1",
            "100",
            "65536",
            "99999999999999999999",
            "n1",
            "n9",
            "n1,n2",
            "vm",
            "true",
            "root@pam",
            "..",
            "../../priv",
            "a\nnode { }",
            "'\"`$(id)",
            "%00",
            "\u0000",
            "\u00e4\ud83d\ude00",
            "{{}}",
            "x".repeat(5000));

    /** Nodes that are added are sent to, and names of hosts looked up, so that there must be no other addresses. */
    private static final List<String> ADDRESSES =
            List.of("", "127.0.0.9", "127.0.0.8,priority=1", "127.0.0.8,priority=999", "a b", "a\nnode { }");

    /** What is right somewhere. Nobody is {@code root@pam}, who asks, and could lock itself out. */
    private static final List<String> RIGHT = List.of(
            "ann@pve", "ops", "secret5", "abcd", "/nodes/n1", "PVEAuditor", "de", "vm", "0", "1", "2", "n1", "n9", "");

    private final List<Operation> operations = new ArrayList<>();
    private final SplittableRandom random;

    /** One request. */
    record Question(String method, String path, String body) {}

    /** What the document says of one parameter. */
    private record Parameter(String name, boolean required, JsonObject schema) {
        boolean allows(String value) {
            if (schema.getString("type").equals("integer")) {
                return value.matches("[0-9]{1,9}")
                        && Long.parseLong(value) >= number("minimum")
                        && Long.parseLong(value) <= number("maximum");
            }
            return value.length() <= number("maxLength") && value.matches(schema.getString("pattern"));
        }

        private long number(String name) {
            return schema.getJsonNumber(name).longValue();
        }
    }

    private record Operation(String method, String path, List<Parameter> inPath, List<Parameter> others) {}

    ApiQuestions(String document, long seed) {
        random = new SplittableRandom(seed);
        try (var reader = Json.createReader(new StringReader(document))) {
            reader.readObject().getJsonObject("paths").forEach((path, methods) -> {
                if (!path.equals(EVENTS) && !path.equals(DNS)) {
                    methods.asJsonObject()
                            .forEach((method, operation) ->
                                    operations.add(operation(method, path, operation.asJsonObject())));
                }
            });
        }
        operations.removeIf(operation ->
                !operation.method().equals("get") && operation.path().matches(GUESTS));
        operations.removeIf(operation -> operation.path().endsWith("/disarm-ha")); // it would affect other requests
    }

    private static Operation operation(String method, String path, JsonObject operation) {
        var inPath = new ArrayList<Parameter>();
        var others = new ArrayList<Parameter>();
        for (var value : operation.getJsonArray("parameters")) {
            var parameter = value.asJsonObject();
            (parameter.getString("in").equals("path") ? inPath : others)
                    .add(new Parameter(
                            parameter.getString("name"),
                            parameter.getBoolean("required"),
                            parameter.getJsonObject("schema")));
        }
        if (operation.containsKey("requestBody")
                && operation.getValue("/requestBody/content").asJsonObject().containsKey(FORM)) {
            var body = operation
                    .getValue("/requestBody/content/application~1x-www-form-urlencoded/schema")
                    .asJsonObject();
            var required = body.getJsonArray("required").getValuesAs(JsonString::getString);
            body.getJsonObject("properties")
                    .forEach((name, schema) ->
                            others.add(new Parameter(name, required.contains(name), schema.asJsonObject())));
        }
        return new Operation(method, path, inPath, others);
    }

    /** Half of them are right as far as the document says; what is wrong then only the cluster can know. */
    Question next() {
        var operation = operations.get(random.nextInt(operations.size()));
        boolean right = random.nextBoolean();
        var path = operation.path().substring(1);
        for (var parameter : operation.inPath()) {
            path = path.replace("{" + parameter.name() + "}", encoded(inPath(value(parameter, right))));
        }
        var given = operation.others().stream()
                .filter(parameter -> right && parameter.required() || random.nextInt(3) > 0)
                .map(parameter -> parameter.name() + "=" + encoded(value(parameter, right)))
                .collect(Collectors.toCollection(ArrayList::new));
        if (!right && random.nextInt(8) == 0) {
            given.add("unknown=" + encoded(any(VALUES)));
        }
        var form = String.join("&", given);
        boolean hasBody =
                operation.method().equals("post") || operation.method().equals("put");
        if (!hasBody && !form.isEmpty()) {
            path += "?" + form;
        }
        return new Question(operation.method().toUpperCase(Locale.ROOT), path, hasBody ? form : "");
    }

    private String value(Parameter parameter, boolean right) {
        var values = isAddress(parameter.name()) ? ADDRESSES : right ? RIGHT : VALUES;
        var allowed = right ? values.stream().filter(parameter::allows).toList() : values;
        return any(allowed.isEmpty() ? values : allowed);
    }

    /** A zero there is refused by the HTTP server, which then closes the connection. */
    private static String inPath(String value) {
        return value.replace("\0", "0");
    }

    private static boolean isAddress(String name) {
        return name.startsWith("link") || name.equals("new_node_ip");
    }

    private String any(List<String> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, UTF_8).replace("+", "%20");
    }
}
