package org.quorate.ha.manager;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.ha.config.AffinitySets;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.config.Rules;
import org.quorate.ha.config.Rules.NodeAffinity;

/** Selects the node of a service from the rules, the nodes of the other services, and the load. */
final class Placement {
    /** The priority of a node that a rule does not name. */
    private static final int LOWEST = -1;

    private final AffinitySets sets;
    private final Map<String, ResourceConfig> resources;
    private final Set<String> usable;
    private final Scheduler scheduler;
    private final Map<String, Position> positions = new TreeMap<>();

    Placement(Rules rules, Map<String, ResourceConfig> resources, Set<String> usable, Scheduler scheduler) {
        this.sets = new AffinitySets(rules, resources.keySet());
        this.resources = resources;
        this.usable = usable;
        this.scheduler = scheduler;
    }

    /** Returns the placement of a world's services under a plan. */
    static Placement of(World world, Plan plan) {
        var usable = new TreeSet<>(world.ready());
        usable.removeAll(world.maintenance(plan));
        usable.removeIf(node -> world.node(node).lacksWatchdog());
        var placement = new Placement(world.rules(), world.resources(), usable, world.scheduler());
        world.services().forEach(service -> placement.put(service, Position.of(world, service, plan.of(service))));
        return placement;
    }

    void put(String service, Position position) {
        positions.put(service, position);
    }

    private Position position(String service) {
        return positions.getOrDefault(service, Position.NOWHERE);
    }

    boolean isUsable(String node) {
        return usable.contains(node);
    }

    Set<String> usable() {
        return usable;
    }

    AffinitySets sets() {
        return sets;
    }

    /**
     * Returns the node for a service: the current one if the rules rank none higher, and otherwise the one with the lowest load.
     *
     * @param current empty if the service has no node, or should not prefer it
     * @param tried nodes that are excluded
     */
    Optional<String> choose(String service, String current, Set<String> tried) {
        var left = allowed(service, current, tried);
        var shared = companionNode(service, left);
        // Without failback, a set stays where it is, and its other members join it there.
        boolean joins = sets.setOf(service).size() > 1 && shared.isPresent();
        if (failsBack(service) || !left.contains(current) && !joins) {
            keepHighest(service, left);
        }
        return companionNode(service, left)
                .or(() -> Optional.of(current).filter(left::contains))
                .or(() -> scheduler.best(service, List.copyOf(left), usable, occupied()));
    }

    /** Prefers the node to which a service returns after maintenance. The rest of its set then follows. */
    Optional<String> choose(String service, String home, String current, Set<String> tried) {
        return usable.contains(home) && mayReturn(service, home, tried)
                ? Optional.of(home)
                : choose(service, current, tried);
    }

    /** Returns whether no strict or negative rule keeps a service off a usable node. */
    boolean permits(String service, String node) {
        return allowed(service, "", Set.of()).contains(node);
    }

    private boolean mayReturn(String service, String home, Set<String> tried) {
        var left = allowed(service, "", tried);
        if (failsBack(service)) {
            keepHighest(service, left);
        }
        return left.contains(home)
                && (sets.setOf(service).size() > 1
                        || companionNode(service, left).orElse(home).equals(home));
    }

    /** Returns the nodes to which the whole set of a service may move. */
    SortedSet<String> targets(String service) {
        var left = allowed(service, "", Set.of());
        keepHighest(service, left);
        return left;
    }

    private SortedSet<String> allowed(String service, String current, Set<String> tried) {
        var left = new TreeSet<>(usable);
        left.removeAll(tried);
        left.removeIf(node -> sets.forbidding(service, node).isPresent());
        rivals(service, current).keySet().forEach(left::remove);
        var untried = new TreeSet<>(left);
        for (var member : sets.setOf(service)) {
            if (!member.equals(service)) {
                untried.removeAll(position(member).unfit());
            }
        }
        return untried.isEmpty() ? left : untried;
    }

    /**
     * Returns by node a service that keeps this one away from it. A migrating guest occupies both of its nodes. Any other service stops
     * at once, so it displaces nothing from the node that it leaves.
     */
    private Map<String, String> rivals(String service, String current) {
        var rivals = new TreeMap<String, String>();
        sets.rivals(service).forEach(rival -> rivals.putIfAbsent(position(rival).node(), rival));
        for (var rival : sets.directRivals(service)) {
            var source = position(rival).source();
            if (!source.equals(current) || position(rival).guest()) {
                rivals.putIfAbsent(source, rival);
            }
        }
        rivals.remove("");
        return rivals;
    }

    /** Returns the node to which most companions are moving, or else the one on which most of them are; of several, the first. */
    private Optional<String> companionNode(String service, Set<String> among) {
        var all = sets.companions(service).stream()
                .map(this::position)
                .filter(position -> among.contains(position.node()))
                .toList();
        var moving =
                all.stream().filter(position -> !position.source().isEmpty()).toList();
        var nodes =
                (moving.isEmpty() ? all : moving).stream().map(Position::node).toList();
        return nodes.stream()
                .max(Comparator.comparingInt((String node) -> Collections.frequency(nodes, node))
                        .thenComparing(Comparator.reverseOrder()));
    }

    private Optional<NodeAffinity> ranking(String service) {
        return sets.affinitiesOf(service).stream().findFirst();
    }

    private int priority(String service, String node) {
        return ranking(service)
                .map(rule -> rule.nodes().getOrDefault(node, LOWEST))
                .orElse(LOWEST);
    }

    private void keepHighest(String service, Set<String> nodes) {
        int best =
                nodes.stream().mapToInt(node -> priority(service, node)).max().orElse(LOWEST);
        nodes.removeIf(node -> priority(service, node) < best);
    }

    private boolean failsBack(String service) {
        return failingBack(service).isPresent();
    }

    /** Returns a member of the set that has {@code failback} and is named by the rule with the priorities. */
    private Optional<String> failingBack(String service) {
        return ranking(service)
                .flatMap(rule -> sets.setOf(service).stream()
                        .filter(member -> rule.services().contains(member)
                                && resources.containsKey(member)
                                && resources.get(member).failback())
                        .findFirst());
    }

    /** Returns by service the nodes on which it runs or is about to run; a service without a position is left out. */
    Map<String, Set<String>> occupied() {
        var occupied = new TreeMap<String, Set<String>>();
        positions.forEach((service, position) -> {
            if (!position.nodes().isEmpty()) {
                occupied.put(service, position.nodes());
            }
        });
        return occupied;
    }

    /** Returns the rule that keeps the set of a service from moving to a usable node; empty if none does. */
    Optional<String> objection(String service, String node) {
        return sets.forbidding(service, node)
                .map(rule -> through(service, rule.services())
                        + (rule.group() ? "the restricted group '" : "the strict rule '") + rule.name()
                        + "' allows only "
                        + String.join(", ", new TreeSet<>(rule.nodes().keySet())))
                .or(() -> Optional.ofNullable(rivals(service, "").get(node))
                        .map(rival -> separation(service, rival, node)))
                .or(() -> preference(service, node))
                .or(() -> companionNode(service, usable)
                        .filter(shared -> sets.setOf(service).size() == 1 && !shared.equals(node))
                        .filter(allowed(service, "", Set.of())::contains)
                        .map(shared -> "the rule '" + firstRule(service) + "' keeps it on " + shared
                                + ", and contradicts another rule; see 'quorate ha status'"));
    }

    private String separation(String service, String rival, String node) {
        var rule = sets.rulesOf(sets.setOf(service), false).stream()
                .filter(found -> !Collections.disjoint(found.services(), sets.setOf(rival)))
                .findFirst()
                .orElseThrow();
        return through(service, rule.services()) + "the rule '" + rule.name() + "' keeps it apart from " + rival
                + ", which is on " + node;
    }

    private Optional<String> preference(String service, String node) {
        var best = targets(service);
        return failingBack(service)
                .filter(_ -> !best.isEmpty() && !best.contains(node))
                .map(member -> through(service, Set.of(member))
                        + ranking(service).orElseThrow().description() + " prefers " + best.getFirst()
                        + "; to override it, run 'quorate ha set " + member + " failback=0'");
    }

    /** Explains why a rule about other services applies to this one; empty if the rule names it. */
    private String through(String service, Set<String> named) {
        return named.contains(service)
                ? ""
                : "the rule '" + firstRule(service) + "' keeps it together with "
                        + sets.setOf(service).stream().filter(named::contains).collect(Collectors.joining(", "))
                        + ", and ";
    }

    private String firstRule(String service) {
        return sets.rulesOf(Set.of(service), true).getFirst().name();
    }
}
