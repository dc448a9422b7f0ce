package org.quorate.plugins.command;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.plugin.PluginStatus;
import org.quorate.plugin.Plugins;
import org.quorate.plugins.local.LocalPlugins;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;

/** Lists the plugins; only those of this node while it lacks the ring or the file system. */
@Component
public final class PluginListOperations implements OperationProvider {
    private final Demands demands;

    /** One plugin on one node; see {@link PluginStatus}. */
    public record Row(String name, String node, String version, String state, String source, String detail)
            implements Reply {}

    /** Creates the operations. */
    @Activate
    public PluginListOperations(@Reference Demands demands) {
        this.demands = demands;
    }

    @Operation("List the version and state of each plugin on each node.")
    @Route(value = "GET /cluster/plugins", view = "rows")
    @Command("plugin list")
    @Allowed("Sys.Audit")
    public List<PluginStatus> list() {
        var cluster = demands.find(Plugins.class);
        if (cluster.isPresent()) {
            return cluster.get().list();
        }
        var node = demands.find(NodeIdentity.class).map(NodeIdentity::name).orElse("localhost");
        var local = demands.find(LocalPlugins.class).orElseThrow(() -> OperationException.unavailable("plugins"));
        return local.list().stream()
                .map(plugin -> new PluginStatus(
                        plugin.name(),
                        node,
                        plugin.version(),
                        plugin.state(),
                        plugin.source(),
                        (plugin.detail().isEmpty() ? "" : plugin.detail() + "; ") + "other nodes are unknown"))
                .toList();
    }

    static List<Row> rows(List<PluginStatus> result) {
        return result.stream()
                .map(row -> new Row(row.name(), row.node(), row.version(), row.state(), row.source(), row.detail()))
                .toList();
    }
}
