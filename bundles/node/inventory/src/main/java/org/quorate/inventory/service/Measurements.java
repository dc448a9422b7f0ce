package org.quorate.inventory.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the measurements of nodes, guests and storage: colon-separated columns, as Proxmox VE's status daemon publishes them. */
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

    private final Function<String, Optional<String>> lookup;

    /** Takes the lookup of a measurement by its key, such as {@code pve-node-9.0/n1}. */
    Measurements(Function<String, Optional<String>> lookup) {
        this.lookup = lookup;
    }

    Map<String, Object> ofNode(String node) {
        return columns(OF_NODE, "pve-node-9.0/" + node, "pve2-node/" + node);
    }

    Map<String, Object> ofGuest(String id) {
        return columns(OF_GUEST, "pve-vm-9.0/" + id, "pve2.3-vm/" + id);
    }

    /** Returns the metrics of a storage on one node, such as {@code n1/local}. */
    Map<String, Object> ofStorage(String place) {
        return columns(OF_STORAGE, "pve-storage-9.0/" + place, "pve2-storage/" + place);
    }

    /** Returns no columns if there is no recent measurement. */
    private Map<String, Object> columns(List<String> names, String... keys) {
        var columns = new TreeMap<String, Object>();
        Stream.of(keys).flatMap(key -> lookup.apply(key).stream()).findFirst().ifPresent(text -> {
            var values = text.split(":", -1);
            for (int i = 0; i < Math.min(names.size(), values.length); i++) {
                if (!values[i].isEmpty() && !values[i].equals(UNKNOWN)) {
                    columns.put(names.get(i), value(values[i]));
                }
            }
        });
        columns.remove("time"); // the time of the measurement is not a metric
        return columns;
    }

    /** Returns the metrics that still hold: only the capacities if the node is offline. */
    static Map<String, Object> current(Map<String, Object> metrics, boolean online) {
        var current = new TreeMap<>(metrics);
        current.keySet().removeIf(name -> !online && !isCapacity(name));
        return current;
    }

    static boolean isCapacity(String metric) {
        return metric.startsWith("max");
    }

    private static Object value(String text) {
        if (WHOLE.matcher(text).matches()) {
            return Long.parseLong(text);
        }
        return FRACTION.matcher(text).matches() ? (Object) Double.parseDouble(text) : text;
    }
}
