package org.quorate.plugins.rollout;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state that a node sends to all others whenever it changes.
 *
 * @param jars the digests of the verified JARs on the node's disk
 * @param failures for each plugin whose committed version could not be applied, the reason
 * @param trial the rollout that this node coordinates
 * @param receivedPercent how much of the current trial's JAR the node has
 * @param supportsProducts false for release 0.2.0, which knows neither products nor canaries
 */
public record Report(
        boolean safeMode,
        List<PluginState> plugins,
        Set<String> jars,
        Map<String, String> failures,
        Optional<Trial> trial,
        Answer answer,
        int receivedPercent,
        boolean supportsProducts) {
    /** Copies the collections. */
    public Report {
        plugins = List.copyOf(plugins);
        jars = Set.copyOf(jars);
        failures = Map.copyOf(failures);
    }

    /** Returns the state of a plugin, preferring the JAR of a rollout. */
    public Optional<PluginState> plugin(String name) {
        return plugins.stream()
                .filter(plugin -> plugin.name().equals(name))
                .max(Comparator.comparing(PluginState::sha256));
    }

    /** Returns the digest of the JAR that a rollout installed under this name, or an empty string. */
    public String digest(String name) {
        return plugin(name).map(PluginState::sha256).orElse("");
    }
}
