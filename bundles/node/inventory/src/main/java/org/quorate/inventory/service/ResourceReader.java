package org.quorate.inventory.service;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Storage;
import org.quorate.inventory.Zone;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;

/**
 * Combines the configured guests, storage, pools and zones with their measurements.
 *
 * @param online whether each node is online, by name
 */
record ResourceReader(ClusterFiles files, UserConfig accounts, Measurements measured, Map<String, Boolean> online) {
    private static final String UNKNOWN = "unknown";
    static final String ZONES = "sdn/zones.cfg";

    static boolean isAllowed(Caller caller, String privilege, String path) {
        return caller.isRoot() || caller.may(privilege, path);
    }

    private boolean isOnline(String node) {
        return online.getOrDefault(node, false);
    }

    List<Guest> guests(Caller caller) {
        var pools = poolsOfGuests();
        var services = managerStatus(files, "service_status");
        return GuestFile.list(files).stream()
                .filter(guest -> isAllowed(caller, "VM.Audit", "/vms/" + guest.id()))
                .map(guest -> guest(guest, pools, services))
                .toList();
    }

    Optional<Guest> guest(long id) {
        return GuestFile.list(files).stream()
                .filter(guest -> guest.id() == id)
                .findFirst()
                .map(guest -> guest(guest, poolsOfGuests(), managerStatus(files, "service_status")));
    }

    private Guest guest(GuestFile guest, Map<Long, String> pools, JsonObject services) {
        var metrics = Measurements.current(measured.ofGuest(Long.toString(guest.id())), isOnline(guest.node()));
        var config = guest.config(files);
        var haState = services.get(config.type().haId(guest.id())) instanceof JsonObject service
                        && service.containsKey("state")
                ? Optional.of(service.getString("state", UNKNOWN))
                : Optional.<String>empty();
        return new Guest(
                guest.id(),
                guest.type(),
                guest.node(),
                metrics.getOrDefault("status", UNKNOWN).toString(),
                config.name(),
                config.current().flag("template"),
                config.current().text("lock"),
                config.current().text("tags"),
                Optional.ofNullable(pools.get(guest.id())),
                haState,
                metrics);
    }

    /** Returns a part of the HA manager's status; empty if HA is not in use. */
    static JsonObject managerStatus(ClusterFiles files, String part) {
        return files.json("ha/manager_status").get(part) instanceof JsonObject known
                ? known
                : JsonValue.EMPTY_JSON_OBJECT;
    }

    private Map<Long, String> poolsOfGuests() {
        var pools = new TreeMap<Long, String>();
        accounts.pools().forEach((name, pool) -> pool.guests().forEach(id -> pools.put(id, name)));
        return pools;
    }

    List<Storage> storages(Caller caller) {
        return StorageConfig.parse(files.bytes(StorageConfig.FILE)).storages().stream()
                .filter(storage -> isAllowed(caller, "Datastore.Audit", "/storage/" + storage.id()))
                .flatMap(storage -> nodesOf(storage.section()).map(node -> storage(storage, node)))
                .toList();
    }

    private Storage storage(StorageDefinition storage, String node) {
        var metrics = measured.ofStorage(node + "/" + storage.id());
        return new Storage(
                storage.id(),
                node,
                storage.type(),
                String.join(",", storage.content()),
                storage.isShared(),
                isOnline(node) && !metrics.isEmpty(),
                Measurements.current(metrics, isOnline(node)));
    }

    private Stream<String> nodesOf(Section section) {
        return online.keySet().stream().filter(section::isOn);
    }

    List<Zone> zones(Caller caller) {
        return files.sections(ZONES).stream()
                .filter(zone -> isAllowed(caller, "SDN.Audit", "/sdn/zones/" + zone.name()))
                .flatMap(zone -> nodesOf(zone).map(node -> new Zone(zone.name(), node)))
                .toList();
    }

    List<String> pools(Caller caller) {
        return accounts.pools().keySet().stream()
                .filter(pool -> isAllowed(caller, "Pool.Audit", "/pool/" + pool))
                .toList();
    }
}
