package org.quorate.fence.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.plugin.PluginStatus;

/** Finds the nodes that may lack an agent, because its plugin is a canary or was deployed on only some nodes. */
record AgentCoverage(Agents agents, KnownNames names, String self, Supplier<List<PluginStatus>> plugins) {
    /** Returns a warning if another node does not have this node's version of the agent's plugin. */
    Optional<String> warning(String agent) {
        return agents.soleProvider(agent).flatMap(plugin -> warning(agent, plugin));
    }

    private Optional<String> warning(String agent, String plugin) {
        Map<String, String> versions = plugins.get().stream()
                .filter(row -> row.name().equals(plugin) && !row.source().equals("built-in"))
                .collect(Collectors.toMap(PluginStatus::node, PluginStatus::version, (first, _) -> first));
        var version = versions.get(self);
        if (version == null) {
            return Optional.empty();
        }
        var lacking = names.all().stream()
                .filter(node -> !version.equals(versions.get(node)))
                .collect(Collectors.joining(", "));
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(lacking + " may be unable to fence with " + agent + ", because it comes from the plugin "
                        + plugin + " " + version
                        + "; install that version on all nodes, and see 'quorate plugin list'");
    }
}
