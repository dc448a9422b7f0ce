package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.quorate.ha.config.Rules.NodeAffinity;
import org.quorate.ha.config.Rules.ResourceAffinity;

/**
 * The consequences of the rules for whole sets. Positive rules that share a service form one set, and every rule about one member
 * applies to all members.
 *
 * <p>A set is contradictory if a negative rule separates two members, or if the strict rules of its members leave no common node. Each
 * member of such a set obeys only the rules that name it, as in release 0.1.0. Immutable.
 */
public final class AffinitySets {
    private final Rules rules;
    private final Set<String> services;

    /** The sets by member, including the contradictory ones. */
    private final Map<String, SortedSet<String>> merged = new HashMap<>();

    private final Map<String, SortedSet<String>> consistent = new HashMap<>();

    /** The positions of the rules that name each service. A group yields one rule for each of its services, so there can be thousands. */
    private final Map<String, List<Integer>> nodeRules;

    private final Map<String, List<Integer>> resourceRules;

    /** Derives the sets of the given services. Other names in the rules are ignored. */
    public AffinitySets(Rules rules, Set<String> services) {
        this.rules = rules;
        this.services = Set.copyOf(services);
        nodeRules = positions(rules.nodes(), NodeAffinity::services);
        resourceRules = positions(rules.resources(), ResourceAffinity::services);
        for (var rule : rules.resources()) {
            if (rule.together()) {
                var set = new TreeSet<String>();
                members(rule).forEach(member -> set.addAll(linked(member)));
                set.forEach(member -> merged.put(member, set));
            }
        }
        merged.forEach((member, set) -> {
            if (member.equals(set.first()) && separating(set).isEmpty() && hasCommonNode(set)) {
                set.forEach(other -> consistent.put(other, set));
            }
        });
    }

    private static <R> Map<String, List<Integer>> positions(List<R> all, Function<R, Set<String>> named) {
        var positions = new HashMap<String, List<Integer>>();
        for (int position = 0; position < all.size(); position++) {
            for (var service : named.apply(all.get(position))) {
                positions.computeIfAbsent(service, _ -> new ArrayList<>()).add(position);
            }
        }
        return positions;
    }

    /** Returns the rules that name any of the services, in their order. */
    private static <R> List<R> naming(List<R> all, Map<String, List<Integer>> positions, Set<String> some) {
        if (positions.isEmpty()) {
            return List.of();
        }
        var found = new TreeSet<Integer>();
        some.forEach(service -> found.addAll(positions.getOrDefault(service, List.of())));
        return found.stream().map(all::get).toList();
    }

    /** Returns the existing services of a rule. */
    SortedSet<String> members(ResourceAffinity rule) {
        var members = new TreeSet<>(rule.services());
        members.retainAll(services);
        return members;
    }

    /** Returns the services that positive rules link to this one, and itself, even if the set is contradictory. */
    SortedSet<String> linked(String service) {
        return merged.getOrDefault(service, new TreeSet<>(Set.of(service)));
    }

    /** Returns the negative rules that name two members of a set. */
    List<ResourceAffinity> separating(Set<String> set) {
        return rulesOf(set, false).stream()
                .filter(rule -> rule.services().stream().filter(set::contains).count() > 1)
                .toList();
    }

    /** Returns whether the strict rules of the members have a node in common. */
    boolean hasCommonNode(Set<String> set) {
        var strict = affinities(set).stream().filter(NodeAffinity::strict).toList();
        return strict.isEmpty()
                || strict.getFirst().nodes().keySet().stream()
                        .anyMatch(node ->
                                strict.stream().allMatch(rule -> rule.nodes().containsKey(node)));
    }

    /** Returns the node affinities that name any of the services, in the order of the files. */
    List<NodeAffinity> affinities(Set<String> set) {
        return naming(rules.nodes(), nodeRules, set);
    }

    /** Returns the services that are placed and moved together with this one, and itself. */
    public SortedSet<String> setOf(String service) {
        var set = consistent.get(service);
        return Collections.unmodifiableSortedSet(set != null ? set : new TreeSet<>(Set.of(service)));
    }

    /** Returns the other services whose node this one should share. */
    public Set<String> companions(String service) {
        var companions = consistent.containsKey(service) ? new TreeSet<>(setOf(service)) : named(Set.of(service), true);
        companions.remove(service);
        return companions;
    }

    /** Returns the members of all sets from which the set of this service is kept apart. */
    public Set<String> rivals(String service) {
        return withSets(named(setOf(service), false), service);
    }

    /** Returns those {@link #rivals} for which a negative rule names this service or the rival itself. */
    public Set<String> directRivals(String service) {
        var rivals = withSets(named(Set.of(service), false), service);
        rivals.addAll(named(setOf(service), false));
        rivals.removeAll(setOf(service));
        return rivals;
    }

    private SortedSet<String> withSets(Collection<String> named, String service) {
        var all = new TreeSet<String>();
        named.forEach(other -> all.addAll(setOf(other)));
        all.removeAll(setOf(service));
        return all;
    }

    /** Returns all services of the positive or negative rules that name any of these. */
    private SortedSet<String> named(Set<String> some, boolean together) {
        var named = new TreeSet<String>();
        rulesOf(some, together).forEach(rule -> named.addAll(members(rule)));
        return named;
    }

    /** Returns the positive or negative rules that name any of these services. */
    public List<ResourceAffinity> rulesOf(Set<String> some, boolean together) {
        var found = new ArrayList<>(naming(rules.resources(), resourceRules, some));
        found.removeIf(rule -> rule.together() != together);
        return found;
    }

    /** Returns the node affinities of the set of a service. All of them restrict it; the first sets the priorities. */
    public List<NodeAffinity> affinitiesOf(String service) {
        return affinities(setOf(service));
    }

    /** Returns a strict rule or restricted group that keeps the set of a service off a node. */
    public Optional<NodeAffinity> forbidding(String service, String node) {
        return affinitiesOf(service).stream()
                .filter(rule -> rule.strict() && !rule.nodes().containsKey(node))
                .findFirst();
    }
}
