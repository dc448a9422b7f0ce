package org.quorate.inventory.service;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.TreeMap;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestType;

/**
 * The configuration file of a guest, as listed in {@code .vmlist}.
 *
 * @param type {@code qemu} or {@code lxc}
 */
record GuestFile(long id, String node, String type) {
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

    /** Reads the file. It is empty if the guest has been removed or moved since it was listed. */
    GuestConfig config(ClusterFiles files) {
        var guestType = GuestType.of(type);
        var path = guestType.path(node, id);
        return GuestConfig.parse(path, guestType, files.bytes(path));
    }
}
