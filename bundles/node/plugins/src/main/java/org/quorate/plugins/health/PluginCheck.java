package org.quorate.plugins.health;

import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.containment.PluginFaults;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.plugin.Plugins;
import org.quorate.plugins.local.LocalPlugins;
import org.quorate.spi.health.HealthCheck;

/** Checks this node's plugins, and that it does not run in safe mode. */
@Component(property = HealthCheck.NAME + "=plugins")
public final class PluginCheck implements HealthCheck {
    private final LocalPlugins local;
    private final Demands demands;

    /** Creates the check. */
    @Activate
    public PluginCheck(@Reference LocalPlugins local, @Reference Demands demands) {
        this.demands = demands;
        this.local = local;
    }

    @Override
    public List<Finding> check() {
        if (local.isSafeMode()) {
            return List.of(Finding.ofNode(
                    Severity.WARNING,
                    "the node runs in safe mode, without plugins",
                    "remove or replace the faulty plugin, then restart the node without --safe-mode"));
        }
        var plugins = demands.find(Plugins.class).orElse(null);
        var self = demands.find(NodeIdentity.class).orElse(null);
        // Only the cluster's list shows a plugin that this node has not received.
        var rows = plugins == null || self == null
                ? local.list().stream().map(plugin -> finding(plugin.name(), plugin.state(), plugin.detail()))
                : plugins.list().stream()
                        .filter(row -> new NodeIdentity(0, row.node()).name().equals(self.name()))
                        .map(row -> finding(row.name(), row.state(), row.detail()));
        return rows.flatMap(Optional::stream).toList();
    }

    static Optional<Finding> finding(String name, String state, String detail) {
        var plugin = "plugin " + name;
        var cause = detail.isEmpty() ? "" : ": " + detail;
        var replace = "see the node's log; install a corrected version, or run 'quorate plugin rollback " + name + "'";
        return Optional.ofNullable(
                switch (state) {
                    // The detail of a fault has its time and count, which would be published with each repetition.
                    case "faulty" ->
                        Finding.ofNode(
                                Severity.WARNING,
                                plugin + " has had a fault"
                                        + PluginFaults.last(name)
                                                .map(fault -> ": " + fault.description())
                                                .orElse(cause),
                                replace);
                    case "failed" ->
                        Finding.ofNode(Severity.WARNING, plugin + " could not be started" + cause, replace);
                    case "stopped" ->
                        Finding.ofNode(
                                Severity.WARNING,
                                plugin + " is stopped" + cause,
                                "run 'quorate bundle start " + name + "', or remove the plugin");
                    case "pending" ->
                        Finding.ofNode(
                                Severity.WARNING,
                                plugin + " is not at the cluster's version" + cause,
                                "the node follows when it is quorate; see 'quorate plugin list'");
                    default -> null;
                });
    }
}
