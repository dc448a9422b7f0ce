package org.quorate.plugins.rollout;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The committed state of one plugin.
 *
 * @param previous the JAR that a rollback returns to; if empty, a rollback removes the plugin
 * @param reversible false after a rollback, so that a second one cannot reinstall the rejected version
 * @param canaries if not empty, only these nodes run the current JAR, and the others the previous one
 */
public record Entry(Artifact current, Optional<Artifact> previous, boolean reversible, Set<Integer> canaries) {
    /** Creates an entry for all nodes. */
    public Entry(Artifact current, Optional<Artifact> previous, boolean reversible) {
        this(current, previous, reversible, Set.of());
    }

    /** Returns whether a node runs the current JAR. */
    public boolean covers(int node) {
        return canaries.isEmpty() || canaries.contains(node);
    }

    /** Returns the JAR that a node must run, if any. */
    public Optional<Artifact> target(int node) {
        return covers(node) ? Optional.of(current) : previous;
    }

    /** Returns the JARs that every node keeps. */
    public List<Artifact> artifacts() {
        return Stream.concat(Stream.of(current), previous.stream()).toList();
    }
}
