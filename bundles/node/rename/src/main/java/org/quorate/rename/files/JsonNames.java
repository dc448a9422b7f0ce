package org.quorate.rename.files;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.Set;
import org.quorate.spi.rename.NodeRename;

/** Renames a node in the JSON files of Proxmox VE: the state of its HA manager, of replication, and of the applied SDN configuration. */
final class JsonNames {
    /** The keys whose values are names. A node can be called {@code started}, so not every equal string is one. */
    private static final Set<String> VALUES = Set.of(
            "master_node", "node", "target", "maintenance_node", "failed_nodes", "last_node", "exitnodes-primary");

    /** The keys of objects that are indexed by name. */
    private static final Set<String> INDEXES = Set.of("node_status", "node_request", "nodes", "exitnodes");

    private JsonNames() {}

    /** Returns the same text if it lacks the name, or is invalid and so not used. */
    static String rename(String text, NodeRename names) {
        try (var reader = Json.createReader(new StringReader(text))) {
            var before = reader.readValue();
            var after = rename("", before, names);
            return after.equals(before) ? text : after.toString();
        } catch (JsonException _) {
            return text;
        }
    }

    private static JsonValue rename(String key, JsonValue value, NodeRename names) {
        return switch (value) {
            case JsonString text
            when VALUES.contains(key) || INDEXES.contains(key) ->
                Json.createValue(names.replaceInList(text.getString()));
            case JsonArray items -> {
                var renamed = Json.createArrayBuilder();
                items.forEach(item -> renamed.add(rename(key, item, names)));
                yield renamed.build();
            }
            case JsonObject members -> {
                var renamed = Json.createObjectBuilder();
                members.forEach((name, member) -> renamed.add(
                        INDEXES.contains(key) ? names.replaceInList(name) : names.replaceBetween(name, "^local/", "$"),
                        rename(INDEXES.contains(key) ? "" : name, member, names)));
                yield renamed.build();
            }
            default -> value;
        };
    }
}
