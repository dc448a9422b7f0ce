package org.quorate.ha.config;

import static org.quorate.ha.config.RulesFile.RESOURCES;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.ha.config.Rules.NodeAffinity;
import org.quorate.ha.config.Rules.ResourceAffinity;
import org.quorate.pve.formats.Spelling;

/** Finds rules and groups that name unknown services or nodes, or that contradict each other. They are applied as far as possible. */
final class References {
    private final Rules rules;
    private final Set<String> services;
    private final Set<String> nodes;
    private final List<HaProblem> problems = new ArrayList<>();

    private References(Rules rules, Set<String> services, Set<String> nodes) {
        this.rules = rules;
        this.services = services;
        this.nodes = nodes;
    }

    static List<HaProblem> check(
            RulesFile file, GroupsFile groups, Rules rules, Set<String> services, Set<String> nodes) {
        var references = new References(rules, services, nodes);
        var written = file.rules();
        for (var rule : written.nodes()) {
            file.sections
                    .find(RulesFile.NODE_AFFINITY + ":" + rule.name())
                    .ifPresent(source -> references.checkAffinity(source, rule));
        }
        for (var rule : written.resources()) {
            file.sections
                    .find(RulesFile.RESOURCE_AFFINITY + ":" + rule.name())
                    .ifPresent(source -> references.checkAffinity(source, rule));
        }
        groups.groups
                .values()
                .forEach(group ->
                        references.checkNodes(group.source(), group.nodes().keySet()));
        return references.problems;
    }

    private void checkAffinity(SectionCheck source, NodeAffinity rule) {
        checkServices(source, rule.services());
        checkNodes(source, rule.nodes().keySet());
        for (var other : rules.nodes()) {
            var shared = shared(rule.services(), other.services());
            if (!other.equals(rule) && !shared.isEmpty()) {
                var nowhere = new TreeSet<>(shared);
                nowhere.removeIf(service -> nodes.stream().anyMatch(node -> rules.allows(service, node)));
                problems.add(source.warning(
                        RESOURCES,
                        other.description() + " also places " + String.join(", ", shared),
                        nowhere.isEmpty()
                                ? "every restriction applies, but only the priorities of the first rule"
                                : "no node may run " + String.join(", ", nowhere) + ", so HA cannot recover it"));
            }
        }
    }

    private void checkAffinity(SectionCheck source, ResourceAffinity rule) {
        checkServices(source, rule.services());
        for (var other : rules.resources()) {
            var shared = shared(rule.services(), other.services());
            if (other.together() != rule.together() && shared.size() > 1) {
                problems.add(source.warning(
                        RESOURCES,
                        "the rule '" + other.name() + "' has the opposite affinity for " + String.join(", ", shared),
                        "the services are kept apart"));
            }
        }
        var allowed = new TreeSet<>(nodes);
        allowed.removeIf(node -> rule.services().stream().noneMatch(service -> rules.allows(service, node)));
        int count = shared(rule.services(), services).size();
        if (!rule.together() && count > allowed.size()) {
            problems.add(source.warning(
                    RESOURCES,
                    count + " services need a node each, but only " + allowed.size() + " may run them",
                    "some of them cannot be started"));
        }
    }

    private void checkServices(SectionCheck source, Set<String> named) {
        for (var service : new TreeSet<>(named)) {
            if (!services.contains(service)) {
                problems.add(source.warning(
                        RESOURCES,
                        service + " is not a service in " + ResourcesFile.PATH + Spelling.hint(service, services),
                        "the name is ignored"));
            }
        }
    }

    private void checkNodes(SectionCheck source, Set<String> named) {
        for (var node : new TreeSet<>(named)) {
            if (!nodes.contains(node)) {
                problems.add(source.warning(
                        "nodes",
                        node + " is not a node of the cluster (" + String.join(", ", new TreeSet<>(nodes)) + ")",
                        "it counts as offline"));
            }
        }
    }

    private static Set<String> shared(Set<String> some, Set<String> others) {
        var shared = new TreeSet<>(some);
        shared.retainAll(others);
        return shared;
    }
}
