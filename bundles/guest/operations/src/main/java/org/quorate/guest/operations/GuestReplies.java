package org.quorate.guest.operations;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestSettings;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.Reply;

/** The replies about a guest. */
public final class GuestReplies {
    private static final String HIDDEN = "**********";

    private GuestReplies() {}

    /** An entry of a node's guest list. {@code status} is running or stopped; only a virtual machine has QEMU's state in {@code qmpstatus}. */
    public record Summary(
            long vmid,
            String type,
            String name,
            String status,
            Optional<String> qmpstatus,
            Optional<Boolean> template,
            Optional<String> lock,
            Optional<String> tags,

            @Inline({
                "pid",
                "cpus",
                "cpu",
                "mem",
                "maxmem",
                "disk",
                "maxdisk",
                "uptime",
                "netin",
                "netout",
                "diskread",
                "diskwrite"
            })
            Map<String, Object> metrics)
            implements Reply {}

    /** The status of one guest.  */
    public record Status(@Inline Summary guest, Ha ha) implements Reply {}

    /** Whether a guest is an HA resource, and its state in the HA manager. */
    public record Ha(boolean managed, Optional<String> state) implements Reply {}

    /** The settings of a guest. */
    public record Config(String digest, @Inline Map<String, Object> settings) implements Reply {}

    /** A key with its current {@code value} and its {@code pending} one. {@code delete} is 1, or 2 for a forced removal. */
    public record Change(
            String key,
            Optional<Integer> delete,
            @Inline({"value", "pending"}) Map<String, Object> values) implements Reply {}

    /** A snapshot, or the present state under the name {@code current}. */
    public record Snapshot(
            String name,
            String description,
            Optional<Long> snaptime,
            Optional<String> parent,
            Optional<Boolean> vmstate,
            Optional<String> snapstate,
            Optional<String> digest)
            implements Reply {}

    /** A network interface of a running container. */
    public record Interface(String name, String hwaddr, Optional<String> inet, Optional<String> inet6)
            implements Reply {}

    static Config config(GuestConfig config, GuestSettings section) {
        return new Config(config.digest(), settings(section));
    }

    /** Returns the keys of a section, with its description. */
    static Map<String, Object> keys(GuestSettings section) {
        var settings = shown(section.values());
        if (!section.description().isEmpty()) {
            settings.put("description", section.description());
        }
        return settings;
    }

    /** Returns the keys, and the raw LXC keys as a list. */
    static Map<String, Object> settings(GuestSettings section) {
        var settings = keys(section);
        if (!section.lxc().isEmpty()) {
            settings.put(
                    "lxc",
                    section.lxc().stream()
                            .map(raw -> List.of(raw.getKey(), raw.getValue()))
                            .toList());
        }
        return settings;
    }

    /** Hides the password, and writes booleans as 0 or 1. */
    static Map<String, Object> shown(Map<String, Object> values) {
        var shown = new TreeMap<>(values);
        shown.replaceAll((_, value) -> value instanceof Boolean flag ? (Object) (flag ? 1L : 0L) : value);
        shown.replace("cipassword", HIDDEN);
        return shown;
    }

    static List<Change> changes(GuestConfig config) {
        var current = settings(config.current());
        current.put("digest", config.digest());
        var pending = shown(config.pending());
        var deletions = config.pendingDeletions();
        var keys = new TreeSet<>(current.keySet());
        keys.addAll(pending.keySet());
        keys.addAll(deletions.keySet());
        var changes = new ArrayList<Change>();
        for (var key : keys) {
            var values = new TreeMap<String, Object>();
            Optional.ofNullable(current.get(key)).ifPresent(value -> values.put("value", value));
            Optional.ofNullable(pending.get(key)).ifPresent(value -> values.put("pending", value));
            changes.add(new Change(key, Optional.ofNullable(deletions.get(key)).map(forced -> forced ? 2 : 1), values));
        }
        return changes;
    }

    static List<Snapshot> snapshots(GuestConfig config) {
        var snapshots = new ArrayList<Snapshot>();
        config.snapshots()
                .forEach((name, settings) -> snapshots.add(new Snapshot(
                        name,
                        settings.description(),
                        settings.integer("snaptime").stream().boxed().findFirst(),
                        settings.text("parent"),
                        settings.text("vmstate").map(_ -> true),
                        settings.text("snapstate"),
                        Optional.empty())));
        snapshots.add(new Snapshot(
                "current",
                "The current state",
                Optional.empty(),
                config.current().text("parent"),
                Optional.empty(),
                Optional.empty(),
                Optional.of(config.digest())));
        return snapshots;
    }
}
