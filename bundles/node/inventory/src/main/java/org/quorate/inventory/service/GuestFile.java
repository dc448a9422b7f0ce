package org.quorate.inventory.service;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The configuration file of a guest, as listed in {@code .vmlist}.
 *
 * @param type {@code qemu} or {@code lxc}
 */
record GuestFile(long id, String node, String type) {
    private static final Pattern OPTION = Pattern.compile("([a-z][a-z0-9_]*): *(.*?) *");

    /** Lists all guests in ascending order of their IDs. */
    static List<GuestFile> list(ClusterFiles files) {
        var guests = new TreeMap<Long, GuestFile>();
        var list = files.json(".vmlist");
        if (list.isEmpty()) {
            throw new IllegalStateException("cannot read the guest list .vmlist");
        }
        if (list.get("ids") instanceof JsonObject ids) {
            ids.forEach((id, entry) -> {
                var guest = entry.asJsonObject();
                long number = Long.parseLong(id);
                guests.put(number, new GuestFile(number, guest.getString("node"), guest.getString("type")));
            });
        }
        return List.copyOf(guests.values());
    }

    /** Returns the options of the current configuration, without snapshots. A container's {@code hostname} is returned as {@code name}. */
    Map<String, String> options(ClusterFiles files) {
        var options = new TreeMap<String, String>();
        files.text("nodes/" + node + (type.equals("qemu") ? "/qemu-server/" : "/lxc/") + id + ".conf")
                .lines()
                .takeWhile(line -> !line.startsWith("["))
                .map(OPTION::matcher)
                .filter(option -> option.matches())
                .forEach(option ->
                        options.put(option.group(1).equals("hostname") ? "name" : option.group(1), option.group(2)));
        return options;
    }

    /** Returns the guest's ID as an HA resource. */
    String haId() {
        return (type.equals("qemu") ? "vm:" : "ct:") + id;
    }
}
