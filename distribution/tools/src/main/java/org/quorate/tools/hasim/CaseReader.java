package org.quorate.tools.hasim;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.HaFile;
import org.quorate.ha.config.HaConfig;
import org.quorate.ha.config.HaProblem;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Loads.Amount;
import org.quorate.pve.formats.DatacenterConfig;

/** Reads a scenario in the format of Proxmox VE's HA regression cases. */
record CaseReader(ScenarioFiles files) {
    static final String HARDWARE = "hardware_status";

    private static final String SERVICES = "service_config";
    private static final String NODE_NAME = "[A-Za-z0-9][A-Za-z0-9-]*";

    Scenario read(List<String> moreSteps) throws ScenarioException {
        var nodes = nodes();
        if (!files.has(SERVICES)) {
            throw new ScenarioException(files.place(SERVICES), "missing; create it, with {} if there are no services");
        }
        var sizes = files.json("static_service_stats");
        var usages = files.json("dynamic_service_stats");
        var guests = new TreeMap<String, Loads.Guest>();
        var resources = new StringBuilder();
        for (var entry : files.json(SERVICES).members().entrySet()) {
            var id = entry.getKey();
            var service = entry.getValue();
            if (!id.matches(Command.SERVICE_ID)) {
                throw new ScenarioException(service.place(), "not a service id; write TYPE:NAME, such as vm:100");
            }
            resources.append(section(id, service));
            var node = service.get("node");
            guests.put(
                    id,
                    new Loads.Guest(
                            Command.requireNode(node.place(), node.text(), nodes.keySet()),
                            false,
                            amount(sizes.get(id), "maxcpu", "maxmem", Scenario.DEFAULT_SIZE),
                            amount(usages.get(id), "cpu", "mem", Scenario.DEFAULT_USAGE)));
        }
        var steps = files.steps(moreSteps, nodes.keySet(), guests.keySet());
        for (var step : steps) {
            for (var command : step) {
                if (command.word(0).equals("service") && command.word(2).equals("add")) {
                    var id = command.word(1);
                    guests.putIfAbsent(
                            id,
                            new Loads.Guest(
                                    "",
                                    false,
                                    amount(sizes.get(id), "maxcpu", "maxmem", Scenario.DEFAULT_SIZE),
                                    amount(usages.get(id), "cpu", "mem", Scenario.DEFAULT_USAGE)));
                }
            }
        }
        var texts = new Scenario.Texts(
                resources.toString(),
                checked("rules_config", HaFile.RULES),
                checked("groups", HaFile.GROUPS),
                datacenter());
        var saved = SavedStatus.read(files.json("manager_status"));
        return new Scenario(nodes, guests, texts, saved.services(), saved.maintenance(), steps);
    }

    private SortedMap<String, Scenario.Node> nodes() throws ScenarioException {
        var nodes = new TreeMap<String, Scenario.Node>();
        for (var entry : files.json(HARDWARE).members().entrySet()) {
            var node = entry.getValue().only("power", "network", "maxcpu", "maxmem", "pve-manager-version");
            if (!entry.getKey().matches(NODE_NAME)) {
                throw new ScenarioException(node.place(), "not a node name; use letters, digits and hyphens");
            }
            var capacity = new Amount(
                    node.get("maxcpu").number(Scenario.DEFAULT_CAPACITY.cpu()),
                    node.get("maxmem").number(Scenario.DEFAULT_CAPACITY.memory()));
            if (capacity.cpu() == 0 || capacity.memory() == 0) {
                throw new ScenarioException(node.place(), "maxcpu and maxmem must be above 0");
            }
            var power = node.get("power").oneOf("off", "on", "off");
            var network = node.get("network").oneOf(power, "on", "off");
            nodes.put(
                    entry.getKey(), new Scenario.Node(power.equals("on"), network.equals("on"), capacity, Amount.ZERO));
        }
        if (nodes.isEmpty()) {
            throw new ScenarioException(files.place(HARDWARE), "no nodes; list them as {\"n1\": {\"power\": \"on\"}}");
        }
        return nodes;
    }

    private static Amount amount(JsonPart part, String cpu, String memory, Amount fallback) throws ScenarioException {
        part.only(cpu, memory);
        return new Amount(part.get(cpu).number(fallback.cpu()), part.get(memory).number(fallback.memory()));
    }

    /** Returns the section of a service in {@code ha/resources.cfg}. */
    private static String section(String id, JsonPart service) throws ScenarioException {
        service.only("node", "state", "failback", "max_restart", "max_relocate", "group", "comment");
        var text = new StringBuilder(id.replaceFirst(":", ": ") + "\n\tstate ");
        text.append(service.get("state").oneOf("disabled", "started", "enabled", "stopped", "disabled", "ignored"));
        for (var key : service.members().entrySet()) {
            if (!Set.of("node", "state").contains(key.getKey())) {
                text.append("\n\t")
                        .append(key.getKey())
                        .append(' ')
                        .append(key.getValue().text());
            }
        }
        var section = text.append("\n\n").toString();
        var problems = HaConfig.check(HaFile.RESOURCES, section);
        if (!problems.isEmpty()) {
            throw new ScenarioException(service.place(), problems.getFirst().message());
        }
        return section;
    }

    /** Returns a file that has no errors. Warnings, such as contradictions, are part of the simulation. */
    private String checked(String name, HaFile format) throws ScenarioException {
        var text = files.text(name);
        var error =
                HaConfig.check(format, text).stream().filter(HaProblem::error).findFirst();
        if (error.isPresent()) {
            throw new ScenarioException(
                    files.place(name) + ": line " + error.get().line(),
                    error.get().cause());
        }
        return text;
    }

    /** Returns the options in their native format. The file may have that format, or be a JSON object. */
    private String datacenter() throws ScenarioException {
        var text = files.text(DatacenterConfig.FILE);
        boolean json = text.strip().startsWith("{");
        if (json) {
            var lines = new StringBuilder();
            for (var option : files.json(DatacenterConfig.FILE).members().entrySet()) {
                lines.append(option.getKey())
                        .append(": ")
                        .append(properties(option.getValue()))
                        .append('\n');
            }
            text = lines.toString();
        }
        var problems = DatacenterConfig.parse(text.getBytes(UTF_8)).problems();
        if (!problems.isEmpty()) {
            var first = problems.getFirst();
            throw new ScenarioException(
                    files.place(DatacenterConfig.FILE) + (json ? "" : ": line " + first.line()), first.message());
        }
        return text;
    }

    private static String properties(JsonPart option) throws ScenarioException {
        if (!(option.value() instanceof JsonObject)) {
            return option.text();
        }
        var properties = new ArrayList<String>();
        for (var property : option.members().entrySet()) {
            properties.add(property.getKey() + "=" + property.getValue().text());
        }
        return String.join(",", properties);
    }
}
