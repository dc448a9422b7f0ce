package org.quorate.rest.resource;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;

/**
 * What there is beside nodes: guests, storages, pools and zones, as the tree has them, with what was measured of them.
 *
 * @param online names of all nodes, and whether they are there
 */
record Inventory(TreeTexts tree, UserConfig accounts, Measurements measured, Map<String, Boolean> online) {
    private static final String UNKNOWN = "unknown";

    /** These are on all nodes by their nature, as the manual of {@code pvesm} says; others if they say so. */
    private static final Set<String> SHARED =
            Set.of("nfs", "cifs", "pbs", "glusterfs", "cephfs", "rbd", "iscsi", "iscsidirect", "zfs");

    /**
     * One of them.
     *
     * @param privilege that one needs to see it
     * @param place where it is needed
     */
    record Entry(String privilege, String place, Map<String, Object> fields) {}

    private boolean isOnline(String node) {
        return online.getOrDefault(node, false);
    }

    Stream<Entry> guests() {
        var pools = poolsOfGuests();
        var services = managed("service_status");
        return Guest.of(tree).stream().map(guest -> {
            var fields = new TreeMap<String, Object>(measured.ofGuest(Long.toString(guest.id())));
            if (!isOnline(guest.node())) {
                Nodes.keepMaxima(fields);
            }
            fields.putIfAbsent("status", UNKNOWN);
            fields.putAll(guest.described(tree));
            if (pools.containsKey(guest.id())) {
                fields.put("pool", pools.get(guest.id()));
            }
            if (services.get(guest.service()) instanceof JsonObject service && service.containsKey("state")) {
                fields.put("hastate", service.getString("state", UNKNOWN));
            }
            fields.putAll(Map.of(
                    "id", guest.type() + "/" + guest.id(),
                    "vmid", guest.id(),
                    "type", guest.type(),
                    "node", guest.node()));
            return new Entry("VM.Audit", "/vms/" + guest.id(), fields);
        });
    }

    /** What high availability says, which does not run everywhere. */
    private JsonObject managed(String part) {
        return tree.json("ha/manager_status").get(part) instanceof JsonObject known
                ? known
                : JsonValue.EMPTY_JSON_OBJECT;
    }

    /** That of a node; empty if nobody manages it. */
    Optional<String> state(String node) {
        return Optional.ofNullable(managed("node_status").getString(node, null));
    }

    private Map<Long, String> poolsOfGuests() {
        var pools = new TreeMap<Long, String>();
        accounts.entries(Kind.POOL)
                .forEach((pool, fields) -> UserConfig.words(fields.getOrDefault("vms", "")).stream()
                        .filter(id -> id.matches("[0-9]{1,9}"))
                        .forEach(id -> pools.put(Long.valueOf(id), pool)));
        return pools;
    }

    /** Each on each node where it is. */
    Stream<Entry> storages() {
        return Section.all(tree.text("storage.cfg")).stream()
                .flatMap(storage -> nodesOf(storage).map(node -> {
                    var fields = new TreeMap<String, Object>(measured.ofStorage(node + "/" + storage.name()));
                    boolean available = isOnline(node) && !fields.isEmpty();
                    if (!isOnline(node)) {
                        Nodes.keepMaxima(fields);
                    }
                    fields.putAll(Map.of(
                            "id",
                            "storage/" + node + "/" + storage.name(),
                            "type",
                            "storage",
                            "storage",
                            storage.name(),
                            "node",
                            node,
                            "plugintype",
                            storage.type(),
                            "content",
                            String.join(
                                    ",", UserConfig.words(storage.properties().getOrDefault("content", ""))),
                            "shared",
                            SHARED.contains(storage.type()) || storage.isSet("shared"),
                            "status",
                            available ? "available" : UNKNOWN));
                    return new Entry("Datastore.Audit", "/storage/" + storage.name(), fields);
                }));
    }

    private Stream<String> nodesOf(Section section) {
        return online.keySet().stream().filter(section::isOn);
    }

    /** Of software-defined networks, each on each node. Whether it works there, nobody tells. */
    Stream<Entry> zones() {
        return Section.all(tree.text("sdn/zones.cfg")).stream()
                .flatMap(zone -> nodesOf(zone)
                        .map(node -> new Entry(
                                "SDN.Audit",
                                "/sdn/zones/" + zone.name(),
                                Map.of(
                                        "id",
                                        "sdn/" + node + "/" + zone.name(),
                                        "type",
                                        "sdn",
                                        "sdn",
                                        zone.name(),
                                        "node",
                                        node,
                                        "status",
                                        UNKNOWN))));
    }

    Stream<Entry> pools() {
        return accounts.entries(Kind.POOL).keySet().stream()
                .map(pool -> new Entry(
                        "Pool.Audit", "/pool/" + pool, Map.of("id", "/pool/" + pool, "type", "pool", "pool", pool)));
    }
}
