package org.quorate.integration.nodes;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One route of the API schema of Proxmox VE. */
record DeclaredRoute(JsonObject json) {
    /** A privilege on an ACL path, which may contain parameters in braces. */
    record Grant(String path, String privilege) {}

    String method() {
        return json.getString("method");
    }

    String path() {
        return json.getString("path");
    }

    /** Returns {@code world}, {@code all} or {@code root@pam}; empty if the route checks privileges. */
    String audience() {
        return json.getJsonObject("permissions").getString("user", "");
    }

    /** Returns whether the route checks more than its schema states. */
    boolean checksMore() {
        return json.getJsonObject("permissions").containsKey("further");
    }

    boolean allowsTokens() {
        return json.getInt("allowtoken", 0) == 1;
    }

    /** Returns the required parameters that are not part of the path. */
    List<String> required() {
        return json.getJsonObject("parameters").entrySet().stream()
                .filter(entry -> !isOptional(entry.getValue().asJsonObject()))
                .map(Map.Entry::getKey)
                .filter(name -> !path().contains("{" + name + "}"))
                .toList();
    }

    /** Returns the declared defaults, and 0 for each boolean without one. */
    Map<String, String> defaults() {
        var defaults = new TreeMap<String, String>();
        json.getJsonObject("parameters").forEach((name, schema) -> {
            var value = schema.asJsonObject().get("default");
            if (value != null) {
                defaults.put(name, value instanceof JsonString text ? text.getString() : value.toString());
            } else if (schema.asJsonObject().getString("type", "").equals("boolean")) {
                defaults.put(name, "0");
            }
        });
        return defaults;
    }

    /** Returns the sets of which each admits a caller. */
    List<Set<Grant>> sufficient() {
        return audience().isEmpty()
                ? expand(json.getValue("/permissions/check").asJsonArray(), "or")
                : List.of(Set.of());
    }

    /** Returns the sets of which a caller needs at least one grant each. */
    List<Set<Grant>> necessary() {
        return switch (audience()) {
            case "" -> expand(json.getValue("/permissions/check").asJsonArray(), "and");
            case "root@pam" -> List.of(Set.of());
            default -> List.of();
        };
    }

    /** Converts a check to the normal form with this outer operator. The caller is never the user that the request names. */
    private static List<Set<Grant>> expand(JsonArray check, String outer) {
        var kind = check.getString(0);
        return switch (kind) {
            case "and", "or" ->
                combine(kind.equals(outer), check.stream().skip(1).map(part -> expand(part.asJsonArray(), outer)));
            case "perm" ->
                combine(
                        check.contains(Json.createValue("any")) == outer.equals("or"),
                        grants(check.getString(1), check.getJsonArray(2)));
            case "userid-group" -> combine(outer.equals("or"), grants("/access/groups", check.getJsonArray(1)));
            case "perm-modify" -> grant(check.getString(1), "Permissions.Modify");
            case "userid-param" ->
                check.getString(1).equals("self")
                        ? combine(outer.equals("or"), Stream.of())
                        : grant("/access/realm/pve", check.getString(1));
            default -> throw new IllegalArgumentException("unknown check " + check);
        };
    }

    private static List<Set<Grant>> grant(String path, String privilege) {
        return List.of(Set.of(new Grant(path, privilege)));
    }

    private static Stream<List<Set<Grant>>> grants(String path, JsonArray privileges) {
        return privileges.getValuesAs(JsonString::getString).stream().map(privilege -> grant(path, privilege));
    }

    private static List<Set<Grant>> combine(boolean outer, Stream<List<Set<Grant>>> parts) {
        if (outer) {
            return parts.flatMap(List::stream).toList();
        }
        return parts.reduce(
                List.of(Set.of()),
                (left, right) -> left.stream()
                        .flatMap(first -> right.stream().map(second -> union(List.of(first, second))))
                        .toList());
    }

    static Set<Grant> union(List<Set<Grant>> sets) {
        return sets.stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /** Reports missing fields and wrong types. Further fields are allowed, and so is a result where none is declared. */
    void checkResult(JsonValue data, Consumer<String> problems) {
        check("data", json.getJsonObject("returns"), data, problems);
    }

    private static void check(String place, JsonObject schema, JsonValue value, Consumer<String> problems) {
        var type = schema.getString("type", "null");
        if (value.equals(JsonValue.NULL)) {
            if (!isOptional(schema) && !type.equals("null")) {
                problems.accept(place + " is missing");
            }
        } else if (!hasType(value, type)) {
            problems.accept(place + " is not of type " + type + ": " + value);
        } else if (value instanceof JsonArray array && schema.get("items") instanceof JsonObject items) {
            array.forEach(item -> check(place + "[]", items, item, problems));
        } else if (value instanceof JsonObject object && schema.get("properties") instanceof JsonObject properties) {
            properties.forEach((name, field) -> check(
                    place + "." + name,
                    field.asJsonObject(),
                    object.getOrDefault(name.replace("[n]", "0"), JsonValue.NULL),
                    problems));
        }
    }

    private static boolean hasType(JsonValue value, String type) {
        return switch (type) {
            case "string" -> value instanceof JsonString;
            case "integer" -> value instanceof JsonNumber number && number.isIntegral();
            case "number" -> value instanceof JsonNumber;
            case "boolean" -> value.toString().matches("0|1|false|true");
            case "array" -> value instanceof JsonArray;
            case "object" -> value instanceof JsonObject;
            case "null", "any" -> true;
            default -> throw new IllegalArgumentException("unknown type " + type);
        };
    }

    private static boolean isOptional(JsonObject schema) {
        return String.valueOf(schema.get("optional")).matches("\"?1\"?");
    }

    @Override
    public String toString() {
        return method() + " " + path();
    }
}
