package org.quorate.plugins.cluster;

import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.mode.FeatureUsage;
import org.quorate.plugins.local.LocalPlugins;

/** Keeps the plugin manager enabled while this node has plugins or a rollout runs. */
@Component
public final class PluginUsage implements FeatureUsage {
    private final LocalPlugins local;
    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public PluginUsage(@Reference LocalPlugins local, @Reference Demands demands) {
        this.demands = demands;
        this.local = local;
    }

    @Override
    public Optional<String> reason() {
        if (NodeStart.awaitsPlugins()) {
            return Optional.of("the node has not loaded its plugins yet; try again when it has started");
        }
        if (demands.find(ClusterPlugins.class)
                .filter(ClusterPlugins::isRollingOut)
                .isPresent()) {
            return Optional.of("a plugin rollout is in progress; try again when it has finished");
        }
        var names = local.list().stream()
                .filter(plugin -> !plugin.source().equals("built-in"))
                .map(LocalPlugins.Installed::name)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("plugins are installed (" + String.join(", ", names)
                        + "); run 'quorate plugin remove', or delete them from the deploy directory");
    }
}
