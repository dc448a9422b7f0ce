package org.quorate.inventory.command;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

    private Resource(String id, String type, String node, String status, String name, Map<String, Object> metrics) {
        this(id, type, Optional.of(node), Optional.of(status), Optional.of(name), metrics);
    }

    static Resource of(ResourceReply reply) {
        return switch (reply) {
            case ResourceReply.GuestItem guest ->
                new Resource(
                        guest.id(),
                        guest.type(),
                        Optional.of(guest.node()),
                        Optional.of(guest.status()),
                        guest.name(),
                        guest.metrics());
            case ResourceReply.StorageItem item ->
                new Resource(item.id(), item.type(), item.node(), item.status(), item.storage(), item.metrics());
            case ResourceReply.ZoneItem zone ->
                new Resource(zone.id(), zone.type(), zone.node(), zone.status(), zone.sdn(), Map.of());
            case ResourceReply.NodeItem node ->
                new Resource(node.id(), node.type(), node.node(), node.status(), node.node(), node.metrics());
            case ResourceReply.PoolItem pool ->
                new Resource(
                        pool.id(), pool.type(), Optional.empty(), Optional.empty(), Optional.of(pool.pool()), Map.of());
        };
    }
}
