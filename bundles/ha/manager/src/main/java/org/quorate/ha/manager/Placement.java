package org.quorate.ha.manager;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.ha.config.Rules;
import org.quorate.ha.config.Rules.NodeAffinity;

/** Where a service may be, by the rules and by where the others are. */
final class Placement {
    /** Of a node that a rule does not name. */
    private static final int LOWEST = -1;

    private final Rules rules;
    private final Set<String> usable;

    /** The node of each service that has one, or is to have it. */
    private final Map<String, String> nodes = new TreeMap<>();

    /** On these nodes, where services are as that plan says. */
    Placement(Rules rules, Set<String> usable, Plan before) {
        this.rules = rules;
        this.usable = usable;
        before.services().forEach((service, assignment) -> put(service, assignment.node()));
    }

    void put(String service, String node) {
        if (node.isEmpty()) {
            nodes.remove(service);
        } else {
            nodes.put(service, node);
        }
    }

    boolean isUsable(String node) {
        return usable.contains(node);
    }

    /**
     * The node for a service: the one where it is, if that is as good as any; else one with the fewest services.
     *
     * @param current where it is; empty if nowhere
     * @param failback whether a better node is reason enough to move
     * @param tried nodes that do not count
     */
    Optional<String> choose(String service, String current, boolean failback, Set<String> tried) {
        var left = new TreeSet<>(usable);
        left.removeAll(tried);
        var affinity = affinity(service);
        left.removeIf(node -> !rules.allows(service, node));
        partners(service, false).forEach(left::remove);
        if (failback || !left.contains(current)) {
            int best = left.stream()
                    .mapToInt(node -> priority(affinity, node))
                    .max()
                    .orElse(LOWEST);
            left.removeIf(node -> priority(affinity, node) < best);
        }
        var companions = partners(service, true).filter(left::contains).toList();
        if (!companions.isEmpty()) {
            left.retainAll(Set.of(mostFrequent(companions)));
        }
        return left.contains(current) ? Optional.of(current) : left.stream().min(Comparator.comparingLong(this::load));
    }

    private Optional<NodeAffinity> affinity(String service) {
        return rules.nodes().stream()
                .filter(rule -> rule.services().contains(service))
                .findFirst();
    }

    /** Returns the rule that makes {@link #choose} take a service away from a usable node; empty if none does. */
    Optional<String> objection(String service, String node, boolean failback) {
        var affinity = affinity(service);
        var chosen = choose(service, node, failback, Set.of()).orElse("");
        if (chosen.equals(node)) {
            return Optional.empty();
        }
        return rules.nodes().stream()
                .filter(rule -> rule.forbids(service, node))
                .findFirst()
                .map(rule ->
                        (rule.group() ? "the restricted group '" : "the strict rule '") + rule.name() + "' allows only "
                                + String.join(", ", new TreeSet<>(rule.nodes().keySet())))
                .or(() -> partnerRule(service, false, node))
                .or(() -> affinity.filter(_ -> failback && priority(affinity, chosen) > priority(affinity, node))
                        .map(rule -> rule.description() + " prefers " + chosen + "; to override it, run 'ha:set "
                                + service + " failback=0'"))
                .or(() -> partnerRule(service, true, chosen));
    }

    /** Describes a rule that ties the service to another one on that node, or separates it from one. */
    private Optional<String> partnerRule(String service, boolean together, String node) {
        return rules.resources().stream()
                .filter(rule -> rule.together() == together && rule.services().contains(service))
                .flatMap(rule -> rule.services().stream()
                        .filter(partner -> !partner.equals(service) && node.equals(nodes.get(partner)))
                        .sorted()
                        .map(partner -> "the rule '" + rule.name() + "' keeps it "
                                + (together ? "together with " : "apart from ") + partner + ", which is on " + node))
                .findFirst();
    }

    /** Of several, the first by name, so that all go there. */
    private static String mostFrequent(List<String> nodes) {
        return nodes.stream()
                .max(Comparator.comparingInt((String node) -> Collections.frequency(nodes, node))
                        .thenComparing(Comparator.reverseOrder()))
                .orElseThrow();
    }

    /** Nodes of the services with which it is to be, or not to be; one for each. */
    private Stream<String> partners(String service, boolean together) {
        return rules.resources().stream()
                .filter(rule -> rule.together() == together && rule.services().contains(service))
                .flatMap(rule -> rule.services().stream())
                .distinct()
                .filter(partner -> !partner.equals(service))
                .map(nodes::get)
                .flatMap(Stream::ofNullable);
    }

    private static int priority(Optional<NodeAffinity> affinity, String node) {
        return affinity.map(rule -> rule.nodes().getOrDefault(node, LOWEST)).orElse(LOWEST);
    }

    private long load(String node) {
        return nodes.values().stream().filter(node::equals).count();
    }
}
