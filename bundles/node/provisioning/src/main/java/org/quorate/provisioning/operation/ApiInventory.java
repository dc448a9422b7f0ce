package org.quorate.provisioning.operation;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.guests.Belongings;
import org.quorate.provisioning.guests.FileSet;
import org.quorate.provisioning.guests.Inventory;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.pve.formats.FirewallRule;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.Values;

/** Builds the inventory of a cluster from the routes of Proxmox VE's API, for a member that has no route for it. Needs a login as root. */
final class ApiInventory {
    private static final String USERS = "user.cfg";

    private final Source source;
    private final Map<String, String> files = new TreeMap<>();
    private final List<String> volumes = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();

    /** Returns the data of a GET request. */
    @FunctionalInterface
    interface Source {
        JsonValue get(String path) throws ProvisioningException;
    }

    @FunctionalInterface
    private interface Part {
        void read() throws ProvisioningException;
    }

    private ApiInventory(Source source) {
        this.source = source;
    }

    /** Reads the inventory. A failure to read guests, storages, pools or ACL entries is fatal; any other becomes a gap. */
    static Inventory read(Source source) throws ProvisioningException {
        var inventory = new ApiInventory(source);
        inventory.guests();
        inventory.storages();
        inventory.access();
        inventory.optional("the HA resources", inventory::haResources);
        inventory.optional(
                "the replication jobs",
                () -> inventory.jobs("cluster/replication", ReplicationConfig.FILE, "local", Set.of("target")));
        inventory.optional(
                "the backup jobs",
                () -> inventory.jobs("cluster/backup", JobsConfig.FILE, "vzdump", Set.of("vmid", "exclude")));
        inventory.optional("the firewall", inventory::firewall);
        inventory.optional("the volumes on shared storage", inventory::volumes);
        return new Inventory(FileSet.ofTexts(inventory.files), inventory.volumes, inventory.gaps);
    }

    private void optional(String subject, Part part) {
        try {
            part.read();
        } catch (ProvisioningException e) {
            gaps.add(subject + ": " + String.join("; ", e.lines()));
        }
    }

    private void guests() throws ProvisioningException {
        for (var guest : list("cluster/resources?type=vm")) {
            var type = text(guest, "type").equals("qemu") ? GuestType.QEMU : GuestType.LXC;
            var id = text(guest, "vmid");
            var node = text(guest, "node");
            if (!id.matches("[0-9]{1,10}") || node.isEmpty()) {
                throw ProvisioningException.environment("cluster/resources: a guest has no ID or no node");
            }
            files.put(type.path(node, Long.parseLong(id)), "");
        }
    }

    private void storages() throws ProvisioningException {
        for (var storage : list("storage")) {
            var keys = values(storage, storage.keySet());
            keys.keySet().removeAll(Set.of("storage", "type", "digest"));
            append(StorageConfig.FILE, Belongings.section(text(storage, "type"), text(storage, "storage"), keys));
        }
    }

    private void access() throws ProvisioningException {
        for (var pool : list("pools")) {
            var name = text(pool, "poolid");
            // Only this form accepts the name of a nested pool, and only the other exists in all releases.
            var details = name.contains("/")
                    ? list("pools?poolid=" + encode(name))
                    : List.of(object("pools/" + encode(name)));
            var guests = details.stream()
                    .flatMap(detail -> objects(detail.getOrDefault("members", JsonValue.NULL)).stream())
                    .map(member -> text(member, "vmid"))
                    .filter(id -> !id.isEmpty())
                    .collect(Collectors.joining(","));
            append(USERS, "pool:" + name + "::" + guests + "::\n");
        }
        for (var entry : list("access/acl")) {
            var subject = (text(entry, "type").equals("group") ? "@" : "") + text(entry, "ugid");
            append(
                    USERS,
                    "acl:%s:%s:%s:%s:\n"
                            .formatted(
                                    isSet(entry, "propagate", true) ? 1 : 0,
                                    text(entry, "path"),
                                    subject,
                                    text(entry, "roleid")));
        }
    }

    private void haResources() throws ProvisioningException {
        for (var resource : list("cluster/ha/resources")) {
            append(Inventory.HA_RESOURCES, text(resource, "sid").replaceFirst(":", ": ") + "\n\n");
        }
    }

    private void jobs(String path, String file, String type, Set<String> keys) throws ProvisioningException {
        for (var job : list(path)) {
            append(file, Belongings.section(type, text(job, "id"), values(job, keys)));
        }
    }

    private void firewall() throws ProvisioningException {
        var lines = new ArrayList<String>();
        lines.add("[OPTIONS]");
        var enable = text(object("cluster/firewall/options"), "enable");
        lines.add("enable: " + (enable.isEmpty() ? "0" : enable));
        lines.add("[ALIASES]");
        for (var alias : list("cluster/firewall/aliases")) {
            lines.add(text(alias, "name") + " " + text(alias, "cidr"));
        }
        for (var set : list("cluster/firewall/ipset")) {
            lines.add("[IPSET " + text(set, "name") + "]");
            for (var member : list("cluster/firewall/ipset/" + encode(text(set, "name")))) {
                lines.add((isSet(member, "nomatch", false) ? "!" : "") + text(member, "cidr"));
            }
        }
        for (var group : list("cluster/firewall/groups")) {
            lines.add("[group " + text(group, "group") + "]");
            for (var rule : list("cluster/firewall/groups/" + encode(text(group, "group")))) {
                lines.add(new FirewallRule(
                                0,
                                isSet(rule, "enable", false),
                                text(rule, "type").toLowerCase(Locale.ROOT),
                                text(rule, "action"),
                                text(rule, "macro"),
                                values(rule, Set.copyOf(FirewallRule.OPTIONS)),
                                "")
                        .text());
            }
        }
        files.put(FirewallFile.CLUSTER, String.join("\n", lines) + "\n");
    }

    private void volumes() throws ProvisioningException {
        var member = list("cluster/status").stream()
                .filter(entry -> isSet(entry, "local", false))
                .map(entry -> text(entry, "name"))
                .findFirst()
                .orElseThrow(() -> ProvisioningException.environment("cluster/status names no local node"));
        for (var storage : Inventory.sharedStorages(FileSet.ofTexts(files), member)) {
            optional(
                    "the volumes of the storage " + storage,
                    () -> list("nodes/" + encode(member) + "/storage/" + encode(storage) + "/content").stream()
                            .filter(volume -> Set.of("images", "rootdir").contains(text(volume, "content")))
                            .forEach(volume -> volumes.add(text(volume, "volid"))));
        }
    }

    private void append(String file, String text) {
        files.merge(file, text, String::concat);
    }

    private List<JsonObject> list(String path) throws ProvisioningException {
        if (source.get(path) instanceof JsonArray array) {
            return objects(array);
        }
        throw ProvisioningException.environment(path + ": the response is not a list");
    }

    private JsonObject object(String path) throws ProvisioningException {
        return source.get(path) instanceof JsonObject object ? object : JsonValue.EMPTY_JSON_OBJECT;
    }

    static List<JsonObject> objects(JsonValue value) {
        return value instanceof JsonArray array
                ? array.stream()
                        .filter(JsonObject.class::isInstance)
                        .map(JsonValue::asJsonObject)
                        .toList()
                : List.of();
    }

    /** Returns a field as text; empty if it is missing. Proxmox VE sends a number as a number or as a string. */
    static String text(JsonObject object, String name) {
        return Optional.ofNullable(object.get(name))
                .filter(value -> !value.equals(JsonValue.NULL))
                .map(value -> value instanceof JsonString text ? text.getString() : value.toString())
                .orElse("");
    }

    private static boolean isSet(JsonObject object, String name, boolean fallback) {
        var text = text(object, name);
        return text.isEmpty() ? fallback : Values.bool(text).orElse(fallback);
    }

    private static Map<String, String> values(JsonObject object, Set<String> names) {
        var values = new TreeMap<String, String>();
        names.forEach(name -> values.put(name, text(object, name)));
        values.values().removeIf(String::isEmpty);
        return values;
    }

    private static String encode(String name) {
        return URLEncoder.encode(name, UTF_8);
    }
}
