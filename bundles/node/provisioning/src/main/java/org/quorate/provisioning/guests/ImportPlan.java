package org.quorate.provisioning.guests;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What happens if a standalone node joins a cluster with its guests. Each problem includes its remedy.
 *
 * @param changes what is added to the cluster
 * @param warnings what stays behind, or behaves differently afterwards
 * @param risks what changes the protection of guests, and stops the join unless it is forced
 * @param obstacles what stops the join even if it is forced
 */
public record ImportPlan(List<String> changes, List<String> warnings, List<String> risks, List<String> obstacles) {
    private static final int MAX_NAMED = 10;

    /** Compares the whole cluster file system of a node with the cluster. */
    public static ImportPlan of(String node, FileSet own, Inventory cluster) {
        var plan = new ImportPlan(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        new GuestChecks(node, own, cluster).addTo(plan);
        new StorageChecks(node, own, cluster.files()).addTo(plan);
        new PoolMerge(Belongings.of(own, node)).addTo(plan, cluster.files());
        new FirewallChecks(own, cluster.files()).addTo(plan, own.guestsOf(node));
        new Omissions(node, own).addTo(plan);
        cluster.gaps().forEach(gap -> plan.warnings.add("not checked: " + gap));
        return new ImportPlan(
                List.copyOf(plan.changes),
                List.copyOf(plan.warnings),
                List.copyOf(plan.risks),
                List.copyOf(plan.obstacles));
    }

    /** Names the first few items, for a message. */
    static String names(Collection<?> items) {
        return items.stream().limit(MAX_NAMED).map(Object::toString).collect(Collectors.joining(", "))
                + (items.size() > MAX_NAMED ? " and " + (items.size() - MAX_NAMED) + " more" : "");
    }
}
