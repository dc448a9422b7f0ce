package org.quorate.inventory.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Storage;
import org.quorate.inventory.Zone;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.view.ClusterView;
import org.quorate.pve.view.GuestEntry;
import org.quorate.pve.view.ParsedFile;

/**
 * Combines the configured guests, storage, pools and zones with their measurements.
 *
 * @param online whether each node is online, by name
 */
record ResourceReader(ClusterView view, Measurements measured, Map<String, Boolean> online) {
    private static final String UNKNOWN = "unknown";
    static final String ZONES = "sdn/zones.cfg";
    private static final ParsedFile<List<Section>> ZONE_SECTIONS = new ParsedFile<>(
            ZONES,
            content -> SectionFile.parse(ZONES, SectionSyntax.STANDARD, content).sections());
    private static final ParsedFile<JsonObject> HA_STATUS =
            new ParsedFile<>("ha/manager_status", content -> JsonObjects.parse(new String(content, UTF_8)));

    static boolean isAllowed(Caller caller, String privilege, String path) {
        return caller.isRoot() || caller.may(privilege, path);
    }

    private boolean isOnline(String node) {
        return online.getOrDefault(node, false);
    }

    List<Guest> guests(Caller caller, Predicate<GuestEntry> selected) {
        return view.guests().all().stream()
                .filter(guest -> guest.isListed() && selected.test(guest))
                .filter(guest -> isAllowed(caller, "VM.Audit", "/vms/" + guest.id()))
                .map(describer())
                .toList();
    }

    Optional<Guest> guest(long id) {
        return view.guests().find(id).filter(GuestEntry::isListed).map(describer());
    }

    private Function<GuestEntry, Guest> describer() {
        var pools = view.pools().byGuest();
        var services = managerStatus(view, "service_status");
        return guest -> guest(guest, pools, services);
    }

    private Guest guest(GuestEntry guest, Map<Long, String> pools, JsonObject services) {
        var metrics = Measurements.current(measured.ofGuest(Long.toString(guest.id())), isOnline(guest.node()));
        var config = guest.config();
        var haState = services.get(config.type().haId(guest.id())) instanceof JsonObject service
                        && service.containsKey("state")
                ? Optional.of(service.getString("state", UNKNOWN))
                : Optional.<String>empty();
        return new Guest(
                guest.id(),
                guest.type().id(),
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
    static JsonObject managerStatus(ClusterView view, String part) {
        return HA_STATUS.in(view.snapshot()).get(part) instanceof JsonObject known
                ? known
                : JsonValue.EMPTY_JSON_OBJECT;
    }

    List<Storage> storages(Caller caller) {
        return view.storages().storages().stream()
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
        return ZONE_SECTIONS.in(view.snapshot()).stream()
                .filter(zone -> isAllowed(caller, "SDN.Audit", "/sdn/zones/" + zone.name()))
                .flatMap(zone -> nodesOf(zone).map(node -> new Zone(zone.name(), node)))
                .toList();
    }

    List<String> pools(Caller caller) {
        return view.pools().byName().keySet().stream()
                .filter(pool -> isAllowed(caller, "Pool.Audit", "/pool/" + pool))
                .toList();
    }
}
