package org.quorate.cli.cman;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.cli.cman.Membership.Node;
import org.quorate.launcher.StartException;

/** Converts the guests and services of rgmanager into {@code ha/resources.cfg} and {@code ha/rules.cfg}. */
final class Services {
    private static final int MAX_RESTARTS = 10;
    private static final int MAX_NUMBER = 999_999_999;
    private static final String ADDRESS_AGENT = "heartbeat:IPaddr2";

    private final Report report;
    private final FailoverDomains domains;
    private final List<Element> shared = new ArrayList<>();
    private final Set<Element> used = new HashSet<>();
    private final Set<Integer> guests = new HashSet<>();
    private final Names names = new Names();
    private final List<String> resources = new ArrayList<>();
    private final List<String> rules = new ArrayList<>();

    private Services(FailoverDomains domains, Report report) {
        this.domains = domains;
        this.report = report;
    }

    /** Returns the content of the files by their path in the cluster file system. */
    static Map<String, String> convert(Element cluster, List<Node> nodes, Report report) throws StartException {
        var managers = cluster.children("rm");
        var services = new Services(new FailoverDomains(managers, nodes, report), report);
        managers.forEach(
                manager -> manager.children("resources").forEach(list -> services.shared.addAll(list.children())));
        for (var manager : managers) {
            for (var guest : manager.children("pvevm")) {
                services.addGuest(guest);
            }
            for (var service : manager.children("service")) {
                services.addService(service);
            }
        }
        if (!services.guests.isEmpty()) {
            report.warn("each <pvevm> became a resource vm:ID, which HA starts only with a plugin for the type vm;"
                    + " change vm to ct in ha/resources.cfg for a container");
        }
        var files = new TreeMap<>(Map.of(
                "ha/groups.cfg", String.join("\n", services.domains.sections()),
                "ha/resources.cfg", String.join("\n", services.resources),
                "ha/rules.cfg", String.join("\n", services.rules)));
        files.values().removeIf(String::isEmpty);
        return files;
    }

    private void addGuest(Element guest) throws StartException {
        int id = guest.number("vmid", 0, 1, MAX_NUMBER);
        if (id == 0 || !guests.add(id)) {
            report.omit(guest, "its vmid is missing or repeated, so it adds no resource");
        } else {
            resources.add(section("vm: " + id, policy(guest)));
        }
    }

    private void addService(Element service) throws StartException {
        var parts = new ArrayList<Map<String, String>>();
        boolean complete = collect(service, parts);
        if (parts.isEmpty()) {
            report.omit(
                    service,
                    "none of its resources can be converted, so HA does not manage it; add it with 'quorate ha add'");
            return;
        }
        var policy = policy(service);
        var name = names.unique(service.text("name"));
        var ids = new ArrayList<String>();
        if (!complete
                || (parts.size() > 1 && !parts.stream().allMatch(part -> ADDRESS_AGENT.equals(part.get("agent"))))) {
            policy.put("state", "ignored");
            report.warn(
                    service,
                    (complete ? "HA does not start resources in order" : "it is converted only in part")
                            + ", so its resources have the state ignored; review them, then run 'quorate ha set ID state=started'");
        }
        for (var part : parts) {
            var id = parts.size() == 1 ? name : names.unique(name + "-" + (ids.size() + 1));
            ids.add("ocf:" + id);
            part.putAll(policy);
            resources.add(section("ocf: " + id, part));
        }
        if (ids.size() > 1) {
            rules.add("resource-affinity: " + name + "\n\tresources " + String.join(",", ids)
                    + "\n\taffinity positive\n");
        }
    }

    /** Adds the options of all resources below an element, and returns whether each one was converted. */
    private boolean collect(Element parent, List<Map<String, String>> parts) throws StartException {
        boolean complete = true;
        for (var child : parent.children()) {
            if (child.tag().equals("action") || child.tag().equals(CmanFile.TEXT)) {
                continue;
            }
            var definition = resolve(child).filter(used::add);
            var options = definition.isPresent() ? options(definition.get()) : Map.<String, String>of();
            if (options.isEmpty()) {
                report.omit(
                        child,
                        (definition.isEmpty()
                                        ? "its ref names no resource, or one that is already in use"
                                        : "only ip, fs and netfs resources with their required attributes are converted")
                                + "; HA manages neither it nor the resources inside it until you add them with 'quorate ha add'");
                complete = false;
            } else {
                child.visit();
                definition.get().visit();
                parts.add(options);
                complete &= collect(child, parts);
            }
        }
        return complete;
    }

    private Optional<Element> resolve(Element resource) {
        var reference = resource.text("ref");
        return reference.isEmpty()
                ? Optional.of(resource)
                : shared.stream()
                        .filter(candidate -> candidate.tag().equals(resource.tag())
                                && candidate
                                        .peek(resource.tag().equals("ip") ? "address" : "name")
                                        .equals(reference))
                        .findFirst();
    }

    /** Returns the agent and its parameters; empty if the resource has no equivalent. */
    private static Map<String, String> options(Element resource) throws StartException {
        var options = new LinkedHashMap<String, String>();
        switch (resource.tag()) {
            case "ip" -> {
                var address = resource.singleLine("address").split("/", 2);
                options.put("agent", ADDRESS_AGENT);
                options.put("ip", address[0]);
                if (address.length > 1) {
                    options.put("cidr_netmask", address[1]);
                }
                copy(resource, "prefer_interface", options, "nic");
            }
            case "fs", "netfs" -> {
                boolean local = resource.tag().equals("fs");
                if (!local
                        && (resource.peek("host").isEmpty()
                                || resource.peek("export").isEmpty()
                                || !resource.peek("fstype").matches("|nfs4?"))) {
                    return Map.of();
                }
                resource.text("name"); // only the target of references
                options.put("agent", "heartbeat:Filesystem");
                options.put(
                        "device",
                        local
                                ? resource.singleLine("device")
                                : resource.singleLine("host") + ":" + resource.singleLine("export"));
                options.put("directory", resource.singleLine("mountpoint"));
                options.put("fstype", local ? "auto" : "nfs");
                copy(resource, "fstype", options, "fstype");
                copy(resource, "options", options, "options");
                if (options.getOrDefault("options", "").contains("pass")) {
                    return Map.of(); // resources.cfg is not private
                }
            }
            default -> {}
        }
        return options.values().stream().anyMatch(String::isBlank) ? Map.of() : options;
    }

    private static void copy(Element resource, String attribute, Map<String, String> options, String key)
            throws StartException {
        var value = resource.singleLine(attribute);
        if (!value.isBlank()) {
            options.put(key, value);
        }
    }

    /** Returns the keys that control whether, where and how often HA starts a service. */
    private Map<String, String> policy(Element service) throws StartException {
        var keys = new LinkedHashMap<String, String>();
        keys.put("state", service.flag("autostart", true) ? "started" : "stopped");
        var domain = service.text("domain");
        if (!domain.isEmpty()) {
            domains.group(domain)
                    .ifPresentOrElse(
                            group -> keys.put("group", group),
                            () -> report.omit(
                                    service, "domain", "there is no such group, so the service may run on any node"));
        }
        int restarts = service.number("max_restarts", 0, 0, MAX_NUMBER);
        if (restarts > 0) {
            keys.put("max_restart", Integer.toString(Math.min(restarts, MAX_RESTARTS)));
        }
        if (restarts > MAX_RESTARTS) {
            report.omit(service, "max_restarts", "the service is restarted at most " + MAX_RESTARTS + " times");
        }
        switch (service.text("recovery")) {
            case "", "restart" -> {}
            case "relocate" -> keys.put("max_restart", "0");
            case "restart-disable" -> keys.put("max_relocate", "0");
            case "disable" -> {
                keys.put("max_restart", "0");
                keys.put("max_relocate", "0");
            }
            default ->
                report.omit(
                        service,
                        "recovery",
                        "the policy is unknown, so a failed service is restarted and then relocated");
        }
        return keys;
    }

    private static String section(String header, Map<String, String> keys) {
        var text = new StringBuilder(header).append('\n');
        keys.forEach((key, value) ->
                text.append('\t').append(key).append(' ').append(value).append('\n'));
        return text.toString();
    }
}
