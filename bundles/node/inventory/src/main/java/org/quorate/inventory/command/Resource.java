package org.quorate.inventory.command;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.inventory.Guest;
import org.quorate.inventory.NodeSummary;
import org.quorate.inventory.Storage;
import org.quorate.inventory.Zone;

/** A row of {@code inventory:list}. ID, type, node and status have the same values as in {@code /cluster/resources}. */
public record Resource(
        String id,
        String type,
        Optional<String> node,
        Optional<String> status,
        Optional<String> name,
        Map<String, Object> metrics) {
    /** Copies the metrics, sorted by name. */
    public Resource {
        metrics = Collections.unmodifiableMap(new TreeMap<>(metrics));
    }

    static Resource of(Guest guest) {
        return new Resource(
                guest.type() + "/" + guest.id(),
                guest.type(),
                Optional.of(guest.node()),
                Optional.of(guest.status()),
                guest.name(),
                guest.metrics());
    }

    static Resource of(Storage storage) {
        return onNode(
                "storage",
                storage.node(),
                storage.name(),
                storage.available() ? "available" : "unknown",
                storage.metrics());
    }

    static Resource of(Zone zone) {
        return onNode("sdn", zone.node(), zone.name(), "unknown", Map.of());
    }

    static Resource of(NodeSummary summary) {
        var name = summary.node().name();
        var status = summary.node().online() ? "online" : "offline";
        return new Resource(
                "node/" + name, "node", Optional.of(name), Optional.of(status), Optional.of(name), summary.metrics());
    }

    static Resource ofPool(String name) {
        return new Resource("/pool/" + name, "pool", Optional.empty(), Optional.empty(), Optional.of(name), Map.of());
    }

    private static Resource onNode(String type, String node, String name, String status, Map<String, Object> metrics) {
        return new Resource(
                type + "/" + node + "/" + name,
                type,
                Optional.of(node),
                Optional.of(status),
                Optional.of(name),
                metrics);
    }
}
