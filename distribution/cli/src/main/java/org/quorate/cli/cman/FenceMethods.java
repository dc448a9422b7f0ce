package org.quorate.cli.cman;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.cli.cman.Membership.Node;
import org.quorate.launcher.StartException;

/**
 * Converts fence methods into {@code ha/fence.cfg} and password files. Each method becomes a level with its own {@code device} lines,
 * because the order of those lines is the order of the levels, and cman ordered the methods for each node.
 */
final class FenceMethods {
    private static final String KDUMP = "fence_kdump";

    private final Report report;
    private final Map<String, Element> definitions = new HashMap<>();
    private final Names names = new Names();
    private final StringBuilder text = new StringBuilder();
    private final Map<String, String> files = new TreeMap<>();

    private FenceMethods(Report report) {
        this.report = report;
    }

    /** Returns the content of the files by their path in the cluster file system. */
    static Map<String, String> convert(Element cluster, List<Node> nodes, boolean twoNode, Report report)
            throws StartException {
        var methods = new FenceMethods(report);
        cluster.children("fence_daemon").forEach(Element::visit); // so that its attributes are reported one by one
        for (var list : cluster.children("fencedevices")) {
            for (var definition : list.children()) {
                if (definition.tag().equals("fencedevice")
                        && methods.definitions.putIfAbsent(definition.peek("name"), definition) != null) {
                    report.omit(definition, "an earlier device has the same name and is used instead");
                }
            }
        }
        var unfenced = new ArrayList<String>();
        for (var node : nodes) {
            if (!methods.addNode(node)) {
                unfenced.add(node.name());
            }
        }
        if (!unfenced.isEmpty() && nodes.size() > 1) {
            report.warn((nodes.size() == 2
                            ? "this is a two-node cluster without fencing for "
                            : "there is no fence device for ")
                    + String.join(", ", unfenced)
                    + ": after such a node fails, HA recovers its services only when you run 'quorate fence ack'"
                    + (twoNode
                            ? ". With two_node, both nodes also stay writable when the network splits. Add devices to ha/fence.cfg"
                            : ". Add devices to ha/fence.cfg"
                                    + (nodes.size() == 2 ? "" : ", or configure a watchdog")));
        }
        if (!methods.text.isEmpty()) {
            methods.files.put("ha/fence.cfg", methods.text.toString().stripTrailing() + "\n");
        }
        return methods.files;
    }

    /** Returns whether the node has a level that works without a crash kernel. */
    private boolean addNode(Node node) throws StartException {
        var levels = new ArrayList<List<FenceDevice>>();
        for (var fence : node.element().children("fence")) {
            for (var method : fence.children("method")) {
                method.text("name"); // only a label
                var problem = problem(method);
                if (problem.isPresent()) {
                    report.omit(method, problem.get() + "; this method does not fence " + node.name());
                    continue;
                }
                var devices = new ArrayList<FenceDevice>();
                for (var use : method.children("device")) {
                    devices.add(FenceDevice.of(definitions.getOrDefault(use.peek("name"), use), use, report));
                }
                if (isSupported(devices)) {
                    levels.add(devices);
                } else {
                    report.omit(
                            method,
                            "its actions must be reboot, off, or off and then on; this method does not fence "
                                    + node.name());
                }
            }
        }
        var unfenced = unfence(node, levels);
        levels.forEach(level -> addLevel(node, level, unfenced));
        return levels.stream()
                .anyMatch(level ->
                        level.stream().noneMatch(device -> device.agent().equals(KDUMP)));
    }

    /** A method is converted completely or not at all: the rest of it could leave a power supply on. */
    private Optional<String> problem(Element method) {
        var uses = method.children("device");
        if (uses.isEmpty()
                || method.children().stream().anyMatch(child -> !child.tag().matches("device|" + CmanFile.TEXT))) {
            return Optional.of("it must contain one or more <device> elements and no others");
        }
        for (var use : uses) {
            var definition = definitions.get(use.peek("name"));
            if (definition == null) {
                return Optional.of("the <fencedevice> \"" + Element.quoted(use.peek("name")) + "\" does not exist");
            }
            if (definition.peek("agent").matches("fence_(ack_)?manual")) {
                return Optional.of("manual fencing needs no device, only 'quorate fence ack'");
            }
        }
        return Optional.empty();
    }

    private static boolean isSupported(List<FenceDevice> devices) {
        for (int i = 0; i < devices.size(); i++) {
            var device = devices.get(i);
            if (device.switchesOn()
                    ? devices.subList(0, i).stream().noneMatch(device::isSameOutlet)
                    : !device.switchesOff() && !device.action().matches("|reboot")) {
                return false;
            }
        }
        return true;
    }

    /** Returns the devices that cman switched on when the node started. */
    private List<FenceDevice> unfence(Node node, List<List<FenceDevice>> levels) throws StartException {
        var unfenced = new ArrayList<FenceDevice>();
        for (var unfence : node.element().children("unfence")) {
            for (var use : unfence.children("device")) {
                var definition = definitions.get(use.peek("name"));
                var device = definition == null ? null : FenceDevice.of(definition, use, report);
                if (device == null || levels.stream().flatMap(List::stream).noneMatch(device::isSameOutlet)) {
                    report.omit(
                            use,
                            "no fence method of " + node.name()
                                    + " uses this device, so nothing unfences the node on it");
                } else {
                    unfenced.add(device);
                }
            }
        }
        return unfenced;
    }

    private void addLevel(Node node, List<FenceDevice> devices, List<FenceDevice> unfenced) {
        var outlets = devices.stream().filter(device -> !device.switchesOn()).toList();
        var level = names.unique(node.name() + "-" + outlets.getFirst().name());
        boolean sharePassword = outlets.stream()
                        .map(device -> device.secrets().get(FenceDevice.PASSWORD))
                        .distinct()
                        .count()
                == 1;
        for (int i = 0; i < outlets.size(); i++) {
            var device = outlets.get(i);
            var name = outlets.size() == 1 ? level : level + ":" + (i + 1);
            var parameters = new TreeMap<>(device.parameters());
            if (device.agent().equals("fence_scsi") && !parameters.containsKey("key")) {
                parameters.putIfAbsent("plug", node.address()); // cman passed the name of the node to every agent
            }
            if (device.agent().equals(KDUMP)) {
                parameters.putIfAbsent("nodename", node.address());
            }
            boolean onAgain = devices.stream().anyMatch(other -> other.switchesOn() && other.isSameOutlet(device));
            boolean unfences = unfenced.stream().anyMatch(device::isSameOutlet);
            if (!onAgain && (device.switchesOff() || unfences)) {
                parameters.put("action", "off");
            }
            if (unfences) {
                parameters.put("unfence", "1");
            }
            text.append("device ").append(name).append(' ').append(device.agent());
            parameters.forEach(
                    (key, value) -> text.append(' ').append(key).append('=').append(quoted(value)));
            text.append("\nconnect ")
                    .append(name)
                    .append(" node=")
                    .append(node.name())
                    .append('\n');
            device.secrets()
                    .forEach((key, value) -> files.put(
                            "priv/fence/"
                                    + (sharePassword && key.equals(FenceDevice.PASSWORD) ? level : name + "/" + key)
                                    + ".pw",
                            value + "\n"));
        }
        text.append('\n');
    }

    private static String quoted(String value) {
        return value.matches("[A-Za-z0-9_.,:/@+-]+")
                ? value
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
