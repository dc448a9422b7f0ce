package org.quorate.ha.config;

import static org.quorate.ha.config.RulesFile.RESOURCES;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.ha.config.Rules.NodeAffinity;
import org.quorate.ha.config.Rules.ResourceAffinity;

/** Finds rules that cannot all be met. Each problem names the other rules and the remedy. */
final class Contradictions {
    private final Rules rules;
    private final AffinitySets sets;
    private final Set<String> nodes;
    private final List<HaProblem> problems = new ArrayList<>();

    private Contradictions(Rules rules, Set<String> services, Set<String> nodes) {
        this.rules = rules;
        this.sets = new AffinitySets(rules, services);
        this.nodes = nodes;
    }

    /**
     * Checks the rules of a file.
     *
     * @param rules the rules in force, including those of groups
     * @param nodes the nodes of the cluster; empty if they are not known
     */
    static List<HaProblem> check(RulesFile file, Rules rules, Set<String> services, Set<String> nodes) {
        var found = new Contradictions(rules, services, nodes);
        for (var rule : file.rules().nodes()) {
            file.sections
                    .find(RulesFile.NODE_AFFINITY + ":" + rule.name())
                    .ifPresent(source -> found.checkOverlap(source, rule));
        }
        for (var rule : file.rules().resources()) {
            file.sections.find(RulesFile.RESOURCE_AFFINITY + ":" + rule.name()).ifPresent(source -> {
                if (rule.together()) {
                    found.checkPositive(source, rule);
                } else {
                    found.checkNegative(source, rule);
                }
            });
        }
        return found.problems;
    }

    /** Checks a file on its own, as if all services that it names existed. */
    static List<HaProblem> check(RulesFile file) {
        var named = new HashSet<String>();
        file.rules().resources().forEach(rule -> named.addAll(rule.services()));
        return check(file, file.rules(), named, Set.of());
    }

    private void checkOverlap(SectionCheck source, NodeAffinity rule) {
        for (var other : rules.nodes()) {
            var shared = shared(rule.services(), other.services());
            if (!other.equals(rule) && !shared.isEmpty()) {
                var nowhere = new TreeSet<>(shared);
                nowhere.removeIf(service -> nodes.isEmpty()
                        ? sets.hasCommonNode(Set.of(service))
                        : nodes.stream().anyMatch(node -> rules.allows(service, node)));
                report(
                        source,
                        other.description() + " also places " + list(shared)
                                + "; give each service only one node affinity or group",
                        nowhere.isEmpty()
                                ? "every restriction applies, but only the priorities of the first rule"
                                : "no node may run " + list(nowhere) + ", so HA cannot recover it");
            }
        }
    }

    private void checkPositive(SectionCheck source, ResourceAffinity rule) {
        var members = sets.members(rule);
        if (members.size() < 2) {
            return;
        }
        var set = sets.linked(members.first());
        sets.separating(set).forEach(other -> opposite(source, List.of(other), shared(other.services(), set)));
        if (set.stream().anyMatch(member -> !sets.hasCommonNode(Set.of(member)))) {
            return; // reported with its node affinities
        }
        var affinities = sets.affinities(set);
        var names =
                affinities.stream().map(NodeAffinity::description).distinct().collect(Collectors.joining(" and "));
        if (!sets.hasCommonNode(set)) {
            report(
                    source,
                    list(set) + " belong together, but no node is allowed by " + names
                            + "; add a common node, or keep only one of them",
                    "each service obeys its own restriction, so they may run apart");
        } else if (affinities.stream().map(NodeAffinity::nodes).distinct().count() > 1) {
            report(
                    source,
                    list(set) + " belong together, but are placed differently by " + names + "; keep only one of them",
                    "every restriction applies, but only the priorities of "
                            + affinities.getFirst().description());
        }
    }

    private void checkNegative(SectionCheck source, ResourceAffinity rule) {
        var members = sets.members(rule);
        members.stream().map(sets::linked).distinct().forEach(set -> {
            var shared = shared(members, set);
            if (shared.size() > 1) {
                opposite(source, sets.rulesOf(set, true), shared);
            }
        });
        var crowded = new TreeSet<String>();
        var placed = new HashMap<String, String>();
        for (var member : members) {
            var visited = new TreeSet<String>();
            if (!allowed(member).isEmpty() && !assign(member, placed, visited)) {
                crowded.add(member);
                visited.stream().map(placed::get).forEach(crowded::add);
            }
        }
        if (!crowded.isEmpty()) {
            var limits = crowded.stream()
                    .flatMap(service -> sets.affinitiesOf(service).stream())
                    .filter(NodeAffinity::strict)
                    .map(NodeAffinity::description)
                    .distinct()
                    .collect(Collectors.joining(" or "));
            long available = crowded.stream()
                    .flatMap(one -> allowed(one).stream())
                    .distinct()
                    .count();
            report(
                    source,
                    crowded.size() + " services need a node each, but only " + available + " may run them ("
                            + list(crowded) + "); remove a service from this rule"
                            + (limits.isEmpty() ? "" : ", or allow more nodes in " + limits),
                    "some of them cannot be started");
        }
    }

    /** Finds a node of its own for a service, moving others aside if necessary (bipartite matching). */
    private boolean assign(String service, Map<String, String> placed, Set<String> visited) {
        for (var node : allowed(service)) {
            if (visited.add(node)) {
                var other = placed.get(node);
                if (other == null || assign(other, placed, visited)) {
                    placed.put(node, service);
                    return true;
                }
            }
        }
        return false;
    }

    /** If the cluster is not known, each node of a strict rule may exist, and a service without such a rule has a node to itself. */
    private Set<String> allowed(String service) {
        var allowed = new TreeSet<>(nodes);
        if (nodes.isEmpty()) {
            allowed.add(service);
            sets.affinitiesOf(service)
                    .forEach(rule -> allowed.addAll(rule.nodes().keySet()));
        }
        allowed.removeIf(node -> sets.forbidding(service, node).isPresent());
        return allowed;
    }

    private void opposite(SectionCheck source, List<ResourceAffinity> others, Set<String> services) {
        var names = others.stream().map(rule -> "'" + rule.name() + "'").collect(Collectors.joining(", "));
        report(
                source,
                (others.size() == 1 ? "the rule " + names + " has" : "the rules " + names + " have")
                        + " the opposite affinity for " + list(services)
                        + "; remove one of these services from a rule, or disable a rule",
                "the services are kept apart");
    }

    private void report(SectionCheck source, String message, String effect) {
        problems.add(source.warning(RESOURCES, message, effect));
    }

    private static String list(Collection<String> names) {
        return String.join(", ", names);
    }

    private static Set<String> shared(Set<String> some, Set<String> others) {
        var shared = new TreeSet<>(some);
        shared.retainAll(others);
        return shared;
    }
}
