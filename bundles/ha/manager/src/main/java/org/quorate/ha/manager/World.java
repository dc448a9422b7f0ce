package org.quorate.ha.manager;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.config.Rules;
import org.quorate.ha.manager.NodeView.Presence;

/**
 * All that is known at a moment.
 *
 * @param stamp another number each time, above 0
 * @param resources that are configured, by id
 * @param rules where they may be
 * @param nodes by name
 * @param claims by service, the oldest first; none has an empty list
 * @param hold why no service may be started or moved; empty if they may
 * @param sites where the guests are
 * @param scheduler chooses between nodes by their load
 */
public record World(
        long stamp,
        Map<String, ResourceConfig> resources,
        Rules rules,
        SortedMap<String, NodeView> nodes,
        Map<String, List<Claim>> claims,
        String hold,
        Sites sites,
        Scheduler scheduler) {

    /** Creates a world whose loads are not known. */
    public World(
            long stamp,
            Map<String, ResourceConfig> resources,
            Rules rules,
            SortedMap<String, NodeView> nodes,
            Map<String, List<Claim>> claims,
            String hold,
            Sites sites) {
        this(stamp, resources, rules, nodes, claims, hold, sites, Scheduler.basic());
    }

    /** Creates a world without guests. */
    public World(
            long stamp,
            Map<String, ResourceConfig> resources,
            Rules rules,
            SortedMap<String, NodeView> nodes,
            Map<String, List<Claim>> claims,
            String hold) {
        this(stamp, resources, rules, nodes, claims, hold, Sites.NONE);
    }

    /** Creates a world in which services may be started. */
    public World(
            long stamp,
            Map<String, ResourceConfig> resources,
            Rules rules,
            SortedMap<String, NodeView> nodes,
            Map<String, List<Claim>> claims) {
        this(stamp, resources, rules, nodes, claims, "");
    }

    /** Returns why a service may not be started or moved; empty if it may. */
    String holdOf(String service) {
        return hold.isEmpty() ? rules.holds().getOrDefault(service, "") : hold;
    }

    /** Those that are configured, and those that run although they are not any more. */
    TreeSet<String> services() {
        var services = new TreeSet<>(resources.keySet());
        services.addAll(claims.keySet());
        return services;
    }

    /** Nodes that can be given something to do. */
    Set<String> ready() {
        return nodes.entrySet().stream()
                .filter(node -> node.getValue().isReady())
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The node that may run it. */
    Optional<Claim> holder(String service) {
        return claims.getOrDefault(service, List.of()).stream().findFirst();
    }

    boolean hasClaim(String node, String service) {
        return claims.getOrDefault(service, List.of()).stream()
                .anyMatch(claim -> claim.node().equals(node));
    }

    /** Returns the nodes that are to have no running services. */
    Set<String> maintenance(Plan plan) {
        var names = new TreeSet<>(plan.maintenance());
        names.addAll(sites.evacuated());
        return names;
    }

    NodeView node(String name) {
        var node = nodes.get(name);
        return node != null
                ? node
                : NodeView.silent(
                        Presence.MISSING,
                        name + " is no longer a cluster member; if it is powered off, remove its directory nodes/"
                                + name);
    }

    Optional<Report> report(String node, String service) {
        return Optional.ofNullable(node(node).reports().get(service));
    }

    boolean hasAnswered(String node, String service, long question) {
        return node(node).answers().getOrDefault(service, 0L) == question;
    }

    /** Returns an absent node that last reported the service as alive and was not fenced since; empty if there is none. */
    String strandedOn(String service) {
        return nodes.keySet().stream()
                .filter(name -> !node(name).isOnline()
                        && report(name, service).filter(Report::isAlive).isPresent())
                .findFirst()
                .orElse("");
    }

    /** A node that says that it runs there; empty if none does. */
    String running(String service) {
        return nodes.keySet().stream()
                .filter(name -> node(name).isOnline() && report(name, service).orElse(null) instanceof Report.Running)
                .findFirst()
                .orElse("");
    }
}
