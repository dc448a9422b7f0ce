package org.quorate.tools.hasim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.HaFile;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Loads.Amount;
import org.quorate.ha.manager.Measurements;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestType;
import org.quorate.simulator.ha.Guest;

/** Reads the current state of a cluster from its mounted file system, or from a copy. Errors in the HA files are part of that state. */
record ClusterReader(ScenarioFiles files) {
    Scenario read(List<String> moreSteps) throws ScenarioException {
        var measurements = measurements();
        var online = members();
        var guests = new TreeMap<String, Loads.Guest>();
        var nodes = new TreeMap<String, Scenario.Node>();
        for (var node : online.entrySet()) {
            var own = guests(node.getKey(), measurements);
            guests.putAll(own);
            nodes.put(node.getKey(), node(node.getValue(), node.getKey(), measurements, own));
        }
        var texts = new Scenario.Texts(
                files.text(HaFile.RESOURCES.path()),
                files.text(HaFile.RULES.path()),
                files.text(HaFile.GROUPS.path()),
                files.text(DatacenterConfig.FILE));
        var saved = SavedStatus.read(files.json("ha/manager_status"));
        var resources = ResourcesFile.parse(texts.resources());
        for (var resource : resources.values()) {
            var last = saved.services().get(resource.id());
            var guest = guests.get(resource.id());
            boolean runs = last != null && last.state() == ServiceState.STARTED;
            if (guest == null && !Guest.isGuest(resource.id())) {
                guests.put(
                        resource.id(),
                        new Loads.Guest(runs && last != null ? last.node() : "", runs, Amount.ZERO, Amount.ZERO));
            } else if (guest != null && !guest.running() && measurements.all().isEmpty()) {
                boolean assumed = last == null ? resource.requested() == RequestedState.STARTED : runs;
                guests.put(resource.id(), new Loads.Guest(guest.node(), assumed, guest.size(), guest.size()));
            }
        }
        var steps = new ArrayList<List<Command>>();
        steps.add(List.of()); // the managers start and find the running services
        steps.addAll(files.steps(moreSteps, nodes.keySet(), resources.keySet()));
        return new Scenario(nodes, guests, texts, saved.services(), saved.maintenance(), steps);
    }

    /** Returns by node whether it is online. Without {@code .members}, each node directory stands for an online node. */
    private SortedMap<String, Boolean> members() throws ScenarioException {
        var online = new TreeMap<String, Boolean>();
        for (var node : files.json(".members").get("nodelist").members().entrySet()) {
            online.put(node.getKey(), node.getValue().get("online").text("1").equals("1"));
        }
        if (online.isEmpty()) {
            files.list("nodes").forEach(name -> online.put(name, true));
        }
        if (online.isEmpty()) {
            throw new ScenarioException(files.place("nodes"), "no nodes; create a directory for each node");
        }
        return online;
    }

    private Measurements measurements() throws ScenarioException {
        var all = new HashMap<String, String>();
        files.text(".rrd")
                .lines()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> all.put(parts[0], parts[1]));
        return new Measurements(all);
    }

    private Map<String, Loads.Guest> guests(String node, Measurements measurements) throws ScenarioException {
        var guests = new TreeMap<String, Loads.Guest>();
        for (var type : GuestType.values()) {
            for (var name : files.list(Measurements.directory(type, node))) {
                var id = Measurements.guestId(name).orElse(null);
                if (id != null) {
                    var path = type.path(node, id);
                    var config = GuestConfig.parse(path, type, files.text(path).getBytes(UTF_8));
                    guests.put(type.haId(id), measurements.guest(id, node, config));
                }
            }
        }
        return guests;
    }

    private static Scenario.Node node(
            boolean online, String name, Measurements measurements, Map<String, Loads.Guest> guests) {
        var measured = measurements.node(name).orElse(new Loads.Node(Scenario.DEFAULT_CAPACITY, Amount.ZERO));
        var ofGuests = guests.values().stream()
                .filter(Loads.Guest::running)
                .map(Loads.Guest::used)
                .reduce(Amount.ZERO, Amount::plus);
        return new Scenario.Node(
                online, online, measured.capacity(), measured.used().minus(ofGuests));
    }
}
