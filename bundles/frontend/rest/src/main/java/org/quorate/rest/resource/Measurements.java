package org.quorate.rest.resource;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What nodes and guests have measured of themselves: columns with colons between, as Proxmox VE's status daemon publishes them. */
final class Measurements {
    private static final List<String> OF_NODE = List.of(
            "uptime", "level", "time", "load", "maxcpu", "cpu", "iowait", "maxmem", "mem", "maxswap", "swap", "maxdisk",
            "disk");
    private static final List<String> OF_GUEST = List.of(
            "uptime",
            "name",
            "status",
            "template",
            "time",
            "maxcpu",
            "cpu",
            "maxmem",
            "mem",
            "maxdisk",
            "disk",
            "netin",
            "netout",
            "diskread",
            "diskwrite",
            "memhost");
    private static final List<String> OF_STORAGE = List.of("time", "maxdisk", "disk");

    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,18}");
    private static final Pattern FRACTION = Pattern.compile("-?[0-9]{1,18}\\.[0-9]{1,18}");
    private static final String UNKNOWN = "U";

    private final Map<String, String> all;

    /** By key, {@code pve-node-9.0/n1}. */
    Measurements(Map<String, String> all) {
        this.all = all;
    }

    Map<String, Object> ofNode(String node) {
        return columns(OF_NODE, "pve-node-9.0/" + node, "pve2-node/" + node);
    }

    Map<String, Object> ofGuest(String id) {
        return columns(OF_GUEST, "pve-vm-9.0/" + id, "pve2.3-vm/" + id);
    }

    /** On one node, {@code n1/local}. */
    Map<String, Object> ofStorage(String place) {
        return columns(OF_STORAGE, "pve-storage-9.0/" + place, "pve2-storage/" + place);
    }

    /** Empty if nobody has measured it lately. */
    private Map<String, Object> columns(List<String> names, String... keys) {
        var columns = new TreeMap<String, Object>();
        Stream.of(keys).map(all::get).filter(text -> text != null).findFirst().ifPresent(text -> {
            var values = text.split(":", -1);
            for (int i = 0; i < Math.min(names.size(), values.length); i++) {
                if (!values[i].isEmpty() && !values[i].equals(UNKNOWN)) {
                    columns.put(names.get(i), value(values[i]));
                }
            }
        });
        columns.remove("time"); // of the measurement
        return columns;
    }

    private static Object value(String text) {
        if (WHOLE.matcher(text).matches()) {
            return Long.parseLong(text);
        }
        return FRACTION.matcher(text).matches() ? (Object) Double.parseDouble(text) : text;
    }
}
