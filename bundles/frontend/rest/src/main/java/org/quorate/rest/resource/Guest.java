package org.quorate.rest.resource;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A guest whose configuration is in the tree, as {@code .vmlist} has it.
 *
 * @param type {@code qemu} or {@code lxc}
 */
record Guest(long id, String node, String type) {
    private static final Pattern OPTION = Pattern.compile("([a-z][a-z0-9_]*): *(.*?) *");

    /** All, by number. */
    static List<Guest> of(TreeTexts tree) {
        var guests = new TreeMap<Long, Guest>();
        var list = tree.json(".vmlist");
        if (list.isEmpty()) {
            throw new IllegalStateException("the list of guests cannot be read");
        }
        if (list.get("ids") instanceof JsonObject ids) {
            ids.forEach((id, entry) -> {
                var guest = entry.asJsonObject();
                long number = Long.parseLong(id);
                guests.put(number, new Guest(number, guest.getString("node"), guest.getString("type")));
            });
        }
        return List.copyOf(guests.values());
    }

    /** What its configuration says of it that people look for: name, template, lock and tags. */
    Map<String, Object> described(TreeTexts tree) {
        boolean machine = type.equals("qemu");
        var shown = new TreeMap<String, Object>();
        var file = "nodes/" + node + (machine ? "/qemu-server/" : "/lxc/") + id + ".conf";
        tree.text(file)
                .lines()
                .takeWhile(line -> !line.startsWith("[")) // there the snapshots begin
                .map(OPTION::matcher)
                .filter(option -> option.matches())
                .forEach(option -> {
                    switch (option.group(1)) {
                        case "name", "hostname" -> shown.put("name", option.group(2));
                        case "lock", "tags" -> shown.put(option.group(1), option.group(2));
                        case "template" -> shown.put("template", option.group(2).equals("1"));
                        default -> {
                            // how it runs, not what it is
                        }
                    }
                });
        return shown;
    }

    /** As the manager of high availability calls it. */
    String service() {
        return (type.equals("qemu") ? "vm:" : "ct:") + id;
    }
}
