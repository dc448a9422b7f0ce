package org.quorate.ha.config;

import static org.quorate.ha.config.RulesFile.RESOURCES;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.ha.config.Rules.NodeAffinity;
import org.quorate.pve.formats.Spelling;

/** Finds rules and groups that name unknown services or nodes. They are applied as far as possible. */
final class References {
    private final Set<String> services;
    private final Set<String> nodes;
    private final List<HaProblem> problems = new ArrayList<>();

    private References(Set<String> services, Set<String> nodes) {
        this.services = services;
        this.nodes = nodes;
    }

    static List<HaProblem> check(RulesFile file, GroupsFile groups, Set<String> services, Set<String> nodes) {
        var references = new References(services, nodes);
        var written = file.rules();
        for (var rule : written.nodes()) {
            file.sections
                    .find(RulesFile.NODE_AFFINITY + ":" + rule.name())
                    .ifPresent(source -> references.checkAffinity(source, rule));
        }
        for (var rule : written.resources()) {
            file.sections
                    .find(RulesFile.RESOURCE_AFFINITY + ":" + rule.name())
                    .ifPresent(source -> references.checkServices(source, rule.services()));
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
}
