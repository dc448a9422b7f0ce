package org.quorate.plugins.command;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.node.demand.Demands;
import org.quorate.panel.Panel;
import org.quorate.panel.Panels;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;

/** Lists the pages that the plugins of this node add to the web console. */
@Component
public final class PanelOperations implements OperationProvider {
    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public PanelOperations(@Reference Demands demands) {
        this.demands = demands;
    }

    /** One panel; see {@link Panel}. */
    public record Row(String plugin, String version, String title, String module) implements Reply {}

    @Operation(
            "List the console pages of plugins for which the caller has the privilege.\nThe list is empty while the console is stopped.")
    @Route("GET /cluster/panels")
    @Command("plugin panels")
    @Allowed(Allowed.USERS)
    public List<Row> list(Caller caller) {
        return demands.find(Panels.class).map(Panels::list).orElse(List.of()).stream()
                .filter(panel -> panel.isOfferedTo(caller))
                .map(panel -> new Row(panel.plugin(), panel.version(), panel.title(), panel.module()))
                .toList();
    }
}
