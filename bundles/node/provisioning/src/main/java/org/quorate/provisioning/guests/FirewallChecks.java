package org.quorate.provisioning.guests;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.pve.formats.FirewallRule;

/** Checks that the firewall files of a joining node's guests have the same effect with the cluster's {@code cluster.fw}. */
record FirewallChecks(FileSet own, FileSet cluster) {
    private static final String ALIAS = "alias ";
    private static final String SET = "IP set ";
    private static final String GROUP = "security group ";

    /** The lines of an alias, set or group without comments, and the names in them. */
    private record Definition(List<String> lines, List<String> references) {}

    void addTo(ImportPlan plan, List<Guest> guests) {
        var here = definitions(document(own, FirewallFile.CLUSTER));
        var there = definitions(document(cluster, FirewallFile.CLUSTER));
        var users = new TreeMap<String, Set<Guest>>();
        var filtered = new ArrayList<Guest>();
        for (var guest : guests) {
            var path = FirewallFile.ofGuest(guest.id());
            for (var name : clusterNames(document(own, path))) {
                addUser(users, here, name, guest);
            }
            if (FirewallFile.mayEnable(own.bytes(path))) {
                filtered.add(guest);
                addUser(users, here, SET + "blacklist", guest); // it applies without a rule
            }
        }
        users.forEach((name, affected) -> {
            if (here.containsKey(name) && !Objects.equals(here.get(name), there.get(name))) {
                plan.risks()
                        .add("the firewall of " + ImportPlan.names(affected) + " uses the " + name + ", which "
                                + (there.containsKey(name)
                                        ? "is different in the cluster; make the definitions equal, or use another name"
                                        : "the cluster lacks; copy it to the cluster's " + FirewallFile.CLUSTER));
            }
        });
        boolean enabled = FirewallFile.isEnabled(own.bytes(FirewallFile.CLUSTER));
        if (!filtered.isEmpty() && enabled != FirewallFile.isEnabled(cluster.bytes(FirewallFile.CLUSTER))) {
            plan.risks()
                    .add("the firewall is enabled only " + (enabled ? "on this node" : "in the cluster")
                            + ", so the join would turn it " + (enabled ? "off" : "on") + " for "
                            + ImportPlan.names(filtered) + "; set the same value for enable in both copies of "
                            + FirewallFile.CLUSTER);
        }
    }

    private static FirewallDocument document(FileSet files, String path) {
        return FirewallDocument.parse(files.text(path));
    }

    /** Records that a guest uses a name, and the names in its definition. */
    private static void addUser(
            Map<String, Set<Guest>> users, Map<String, Definition> definitions, String reference, Guest guest) {
        var name = reference.replace(" dc/", " ");
        var definition = definitions.get(name);
        if (users.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(guest) && definition != null) {
            definition.references().forEach(inner -> addUser(users, definitions, inner, guest));
        }
    }

    /** Returns the names that a guest's file uses and does not define. */
    private static Set<String> clusterNames(FirewallDocument file) {
        var defined = definitions(file);
        var names = new TreeSet<String>();
        file.rules().stream().flatMap(FirewallChecks::references).forEach(names::add);
        defined.values().forEach(definition -> names.addAll(definition.references()));
        names.removeAll(defined.keySet());
        return names;
    }

    private static Map<String, Definition> definitions(FirewallDocument file) {
        var definitions = new HashMap<String, Definition>();
        for (var alias : file.aliases()) {
            definitions.put(name(ALIAS, alias.name()), new Definition(List.of(alias.value()), List.of()));
        }
        for (var set : file.sets()) {
            var members = set.items().stream()
                    .map(FirewallDocument.Entry::value)
                    .sorted()
                    .toList();
            var references = members.stream().flatMap(member -> references(member.replace("!", "")));
            definitions.put(name(SET, set.name()), new Definition(members, references.toList()));
        }
        for (var group : file.groups()) {
            var lines = group.items().stream().filter(FirewallRule::enabled).map(FirewallChecks::effect);
            var references = group.items().stream().flatMap(FirewallChecks::references);
            definitions.put(name(GROUP, group.name()), new Definition(lines.toList(), references.toList()));
        }
        return definitions;
    }

    private static String effect(FirewallRule rule) {
        var options = new HashMap<>(rule.options());
        options.remove("log");
        return new FirewallRule(0, true, rule.type(), rule.action(), rule.macro(), options, "").text();
    }

    private static Stream<String> references(FirewallRule rule) {
        if (!rule.enabled()) {
            return Stream.empty();
        }
        return rule.type().equals("group")
                ? Stream.of(name(GROUP, rule.action()))
                : Stream.of(rule.option("source"), rule.option("dest")).flatMap(FirewallChecks::references);
    }

    private static Stream<String> references(String addresses) {
        return Stream.of(addresses.split(",", -1))
                .filter(item -> item.matches("\\+?[A-Za-z][\\w/-]*"))
                .map(item -> item.startsWith("+") ? name(SET, item.substring(1)) : name(ALIAS, item));
    }

    private static String name(String kind, String name) {
        return kind + name.toLowerCase(Locale.ROOT);
    }
}
