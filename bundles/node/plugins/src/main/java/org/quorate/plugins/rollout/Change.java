package org.quorate.plugins.rollout;

import java.util.Optional;

/** What a rollout does to the committed entry of a plugin. An empty entry means that the cluster does not have the plugin. */
public record Change(String name, Optional<Entry> before, Optional<Entry> after) {
    /** Installs a JAR. Installing the current JAR again keeps the rollback target. */
    public static Change install(String name, Optional<Entry> before, Artifact jar) {
        var current = before.map(Entry::current);
        return new Change(
                name, before, current.equals(Optional.of(jar)) ? before : Optional.of(new Entry(jar, current, true)));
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
}
