package org.quorate.ha.service;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Measurements;
import org.quorate.pve.view.GuestIndex;

/** Collects the scheduler's input from the local replica and the status measurements. Does not block. */
final class ClusterLoads {
    private ClusterLoads() {}

    static Loads read(GuestIndex files, Map<String, String> status, Collection<String> names) {
        var measurements = new Measurements(status);
        var nodes = new HashMap<String, Loads.Node>();
        var guests = new HashMap<String, Loads.Guest>();
        for (var name : names) {
            measurements.node(name).ifPresent(node -> nodes.put(name, node));
            for (var file : files.on(name)) {
                guests.put(file.type().haId(file.id()), measurements.guest(file.id(), name, file.config()));
            }
        }
        return new Loads(nodes, guests);
    }
}
