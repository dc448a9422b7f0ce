package org.quorate.ha.service;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Measurements;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestType;

/** Collects the scheduler's input from the local replica and the status measurements. Does not block. */
final class ClusterLoads {
    private ClusterLoads() {}

    static Loads read(HaFiles files, Map<String, String> status, Collection<String> names) {
        var measurements = new Measurements(status);
        var nodes = new HashMap<String, Loads.Node>();
        var guests = new HashMap<String, Loads.Guest>();
        for (var name : names) {
            measurements.node(name).ifPresent(node -> nodes.put(name, node));
            for (var type : GuestType.values()) {
                for (var file : files.list(Measurements.directory(type, name))) {
                    Measurements.guestId(file.name()).ifPresent(id -> {
                        var path = type.path(name, id);
                        guests.put(
                                type.haId(id),
                                measurements.guest(id, name, GuestConfig.parse(path, type, files.read(path))));
                    });
                }
            }
        }
        return new Loads(nodes, guests);
    }
}
