package org.quorate.ipc.pve2;

import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.quorate.pve.view.GuestEntry;
import org.quorate.pve.view.GuestIndex;
import org.quorate.status.json.StatusJson;

/** Reads properties from the configurations of guests. */
final class GuestProperties {
    private static final int LOWEST_ID = 100;

    private GuestProperties() {}

    /** Returns a JSON object with the guests of {@code .vmlist} that have any of the properties. The ID 0 selects all guests. */
    static String read(GuestIndex guests, long wanted, Set<String> properties) throws Refusal {
        Refusal.require(wanted == 0 || wanted >= LOWEST_ID);
        var json = new StringBuilder("{\n");
        var separator = "";
        for (var guest : wanted == 0 ? guests.files() : List.of(one(guests, wanted))) {
            var values = guest.isListed() ? values(guest, properties) : "";
            if (!values.isEmpty()) {
                json.append(separator)
                        .append('"')
                        .append(guest.id())
                        .append("\":{")
                        .append(values)
                        .append('}');
                separator = ",\n";
            }
        }
        return json.append("\n}\n").toString();
    }

    private static GuestEntry one(GuestIndex guests, long id) throws Refusal {
        var guest = guests.files(id).stream()
                .filter(GuestEntry::isListed)
                .findFirst()
                .orElseThrow(() -> new Refusal(Refusal.ENOENT));
        if (guest.file().size() == 0) {
            throw new Refusal(Refusal.EIO);
        }
        return guest;
    }

    private static String values(GuestEntry guest, Set<String> properties) {
        var values = new StringJoiner(",");
        var lines = guest.lines().properties();
        for (var key : properties) {
            var value = lines.get(key);
            if (value != null) {
                values.add(StatusJson.quoted(key) + ":" + StatusJson.quoted(value));
            }
        }
        return values.toString();
    }
}
