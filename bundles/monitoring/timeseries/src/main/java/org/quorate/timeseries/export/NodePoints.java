package org.quorate.timeseries.export;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Storage;
import org.quorate.timeseries.measurement.Measurement;

/** Names the values of one node, its guests and its storages as Proxmox VE does. */
record NodePoints(String node, Path proc) {
    /** The column of {@code /proc/net/dev} with the transmitted bytes. */
    private static final int TRANSMITTED = 8;

    List<Point> ofNode(Measurement measurement) throws IOException {
        var values = measurement.values();
        var points = new ArrayList<Point>();
        points.add(point(List.of(), renamed(values, Map.of("uptime", "uptime"))));

        var cpu = renamed(values, Map.of("cpu", "cpu", "wait", "iowait", "cpus", "maxcpu", "avg1", "loadavg"));
        var load = Files.readString(proc.resolve("loadavg")).split(" ", -1);
        cpu.put("avg5", Double.parseDouble(load[1]));
        cpu.put("avg15", Double.parseDouble(load[2]));
        points.add(point(List.of("cpustat"), cpu));

        var memory = renamed(
                values,
                Map.of("memtotal", "memtotal", "memused", "memused", "swaptotal", "swaptotal", "swapused", "swapused"));
        addDifference(memory, "memfree", "memtotal", "memused");
        points.add(point(List.of("memory"), memory));

        var disk = renamed(values, Map.of("blocks", "roottotal", "used", "rootused"));
        addDifference(disk, "bfree", "blocks", "used");
        points.add(point(List.of("blockstat"), disk));

        for (var line : Files.readAllLines(proc.resolve("net/dev"))) {
            int colon = line.lastIndexOf(':');
            if (colon > 0) {
                var counters = line.substring(colon + 1).strip().split("\\s+", -1);
                points.add(point(
                        List.of("nics", line.substring(0, colon).strip()),
                        Map.of(
                                "receive", Double.parseDouble(counters[0]),
                                "transmit", Double.parseDouble(counters[TRANSMITTED]))));
            }
        }
        return points;
    }

    Point ofGuest(Guest guest) {
        var id = Long.toString(guest.id());
        var name = guest.name().orElse(id);
        var values = new HashMap<>(guest.metrics());
        values.put("name", name);
        values.put("status", guest.status());
        guest.tags().ifPresent(tags -> values.put("tags", tags));
        guest.template().ifPresent(template -> values.put("template", template ? 1 : 0));
        var cpus = values.remove("maxcpu");
        if (cpus != null) {
            values.put("cpus", cpus);
        }
        return new Point(
                List.of(guest.type(), id),
                Map.of("object", guest.type(), "vmid", id, "nodename", node, "host", name),
                List.of(),
                values);
    }

    Point ofStorage(Storage storage) {
        var space = renamed(storage.metrics(), Map.of("total", "maxdisk", "used", "disk"));
        addDifference(space, "avail", "total", "used");
        var values = new HashMap<String, Object>(space);
        values.put("active", storage.available() ? 1 : 0);
        values.put("enabled", 1);
        values.put("shared", storage.shared() ? 1 : 0);
        values.put("content", storage.content());
        return new Point(
                List.of("storages", node, storage.name()),
                Map.of("object", "storages", "nodename", node, "host", storage.name(), "type", storage.type()),
                List.of(),
                values);
    }

    private Point point(List<String> group, Map<String, Double> values) {
        return new Point(List.of("nodes", node), Map.of("object", "nodes", "host", node), group, values);
    }

    /** Selects the known numbers; {@code sources} maps each new name to the present one. */
    private static Map<String, Double> renamed(Map<String, ?> values, Map<String, String> sources) {
        var renamed = new HashMap<String, Double>();
        sources.forEach((name, source) -> {
            if (values.get(source) instanceof Number number) {
                renamed.put(name, number.doubleValue());
            }
        });
        return renamed;
    }

    private static void addDifference(Map<String, Double> values, String name, String whole, String part) {
        var total = values.get(whole);
        var used = values.get(part);
        if (total != null && used != null) {
            values.put(name, total - used);
        }
    }
}
