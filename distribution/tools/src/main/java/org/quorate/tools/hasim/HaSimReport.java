package org.quorate.tools.hasim;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.HaConfig;
import org.quorate.ha.config.HaProblem;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Loads;
import org.quorate.simulator.ha.Guest;
import org.quorate.simulator.ha.IdealWorld;
import org.quorate.simulator.ha.Machine;
import org.quorate.tools.JsonOutput;

/**
 * The result of a simulation.
 *
 * @param services the manager's last view of the services that it manages
 * @param nodes the rows of the table of nodes
 * @param warnings what limits the result, and the problems in the configuration
 */
record HaSimReport(
        List<Event> timeline, SortedMap<String, Assignment> services, List<List<String>> nodes, List<String> warnings) {
    /** A line of the timeline. */
    record Event(long second, String source, String text) {}

    static HaSimReport of(Simulation simulation, boolean settled) {
        var world = simulation.world;
        var config = new HaConfig(simulation.texts());
        var services = new TreeMap<>(world.store().plan().services());
        services.keySet().retainAll(config.resources().keySet());
        services.values().removeIf(assignment -> assignment.state() == ServiceState.IGNORED);
        var warnings = new ArrayList<String>();
        config.problems().stream().map(HaProblem::toString).forEach(warnings::add);
        simulation.datacenter.problems().forEach(problem -> warnings.add(problem.toString()));
        if (world.quorateProcess().isEmpty()) {
            warnings.add("the cluster has no quorum at the end; the states are the master's last view");
        }
        if (!settled) {
            warnings.add("the services were still changing when the simulation ended");
        }
        var loads = world.loads();
        var nodes = new ArrayList<List<String>>();
        world.machines.forEach(machine -> nodes.add(node(world, machine, loads)));
        return new HaSimReport(simulation.timeline, services, nodes, warnings);
    }

    private static List<String> node(IdealWorld world, Machine machine, Loads loads) {
        if (!machine.isOn()) {
            return List.of(machine.name, "off");
        }
        var running = world.guests.values().stream()
                .filter(guest -> machine.runs(guest.id))
                .toList();
        double reserved = running.stream()
                .filter(guest -> Guest.isGuest(guest.id))
                .mapToDouble(guest -> guest.size.memory())
                .sum();
        var load = loads.nodes().getOrDefault(machine.name, machine.idle);
        var online = world.store().plan().maintenance().contains(machine.name) ? "maintenance" : "online";
        return List.of(
                machine.name,
                world.isQuorate(machine) ? online : "no quorum",
                Integer.toString(running.size()),
                percent(load.used().cpu(), load.capacity().cpu()),
                percent(load.used().memory(), load.capacity().memory()),
                percent(reserved, load.capacity().memory()));
    }

    private static String percent(double part, double whole) {
        return Math.round(100 * part / whole) + "%";
    }

    static String state(Assignment assignment) {
        return assignment.state().name().toLowerCase(Locale.ROOT);
    }

    /** Describes a changed assignment in the timeline. */
    static String describe(Assignment assignment) {
        var order = assignment.order();
        var place = order.isPending() && !order.source().equals(order.target())
                ? " from " + order.source() + " to " + order.target()
                : assignment.state() == ServiceState.RELOCATE ? " to " + assignment.node() : " on " + assignment.node();
        return state(assignment)
                + (assignment.node().isEmpty() ? "" : place)
                + (assignment.problem().isEmpty() ? "" : " (" + assignment.problem() + ")");
    }

    String json() {
        return JsonOutput.object(json -> {
            json.writeStartObject("services");
            services.forEach((id, assignment) -> json.writeStartObject(id)
                    .write("node", assignment.node())
                    .write("state", state(assignment))
                    .writeEnd());
            json.writeEnd();
        });
    }

    String text() {
        var events = timeline.stream()
                .map(entry -> List.of(entry.second() + " s", entry.source(), entry.text()))
                .toList();
        var placement = services.entrySet().stream()
                .map(service -> List.of(
                        service.getKey(),
                        state(service.getValue()),
                        service.getValue().node(),
                        service.getValue().problem()))
                .toList();
        return String.join(
                "\n",
                table(List.of("TIME", "SOURCE", "EVENT"), events),
                table(List.of("SERVICE", "STATE", "NODE", "PROBLEM"), placement),
                table(List.of("NODE", "STATE", "RUNNING", "CPU", "MEMORY", "CONFIGURED MEMORY"), nodes));
    }

    private static String table(List<String> header, List<List<String>> body) {
        var rows = new ArrayList<>(body);
        rows.addFirst(header);
        var widths = new int[header.size()];
        for (var row : rows) {
            for (int i = 0; i < row.size(); i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        var text = new StringBuilder();
        for (var row : rows) {
            var line = new StringBuilder();
            for (int i = 0; i < row.size(); i++) {
                line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length() + 2);
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}
