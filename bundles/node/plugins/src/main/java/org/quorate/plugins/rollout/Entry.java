package org.quorate.plugins.rollout;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The committed state of one plugin.
 *
 * @param previous the JAR that a rollback returns to; if empty, a rollback removes the plugin
 * @param reversible false after a rollback, so that a second one cannot reinstall the rejected version
 */
public record Entry(Artifact current, Optional<Artifact> previous, boolean reversible) {
    /** Returns the JARs that every node keeps. */
    public List<Artifact> artifacts() {
        return Stream.concat(Stream.of(current), previous.stream()).toList();
    }
}
