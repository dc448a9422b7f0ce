package org.quorate.plugins.rollout;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** What a rollout does to the committed entry of a plugin. An empty entry means that the cluster does not have the plugin. */
public record Change(String name, Optional<Entry> before, Optional<Entry> after) {
    /**
     * Installs a JAR. Installing the current JAR again keeps the rollback target, and a version that only canaries ran never becomes one.
     *
     * @param nodes the canaries, in addition to those that the plugin has already; empty for all nodes
     */
    public static Change install(String name, Optional<Entry> before, Artifact jar, Set<Integer> nodes) {
        var canaries = new HashSet<>(before.map(Entry::canaries).orElse(Set.of()));
        var stable = canaries.isEmpty() ? before.map(Entry::current) : before.flatMap(Entry::previous);
        if (stable.equals(Optional.of(jar))) {
            return canaries.isEmpty() ? new Change(name, before, before) : rollback(name, before.orElseThrow());
        }
        canaries.addAll(nodes);
        return new Change(
                name,
                before,
                Optional.of(new Entry(jar, stable, true, nodes.isEmpty() ? Set.of() : Set.copyOf(canaries))));
    }

    /** Undoes the last installation. */
    public static Change rollback(String name, Entry before) {
        return new Change(
                name, Optional.of(before), before.previous().map(jar -> new Entry(jar, Optional.empty(), false)));
    }

    /** Removes a plugin. */
    public static Change remove(String name, Entry before) {
        return new Change(name, Optional.of(before), Optional.empty());
    }

    /** Returns the JAR to activate; empty for a removal. */
    public Optional<Artifact> target() {
        return after.map(Entry::current);
    }

    /** Returns whether the change applies to a node. */
    public boolean covers(int node) {
        return after.map(entry -> entry.covers(node)).orElse(true);
    }

    /** Returns whether the change applies only to some nodes. */
    public boolean isCanary() {
        return after.filter(entry -> !entry.canaries().isEmpty()).isPresent();
    }
}
