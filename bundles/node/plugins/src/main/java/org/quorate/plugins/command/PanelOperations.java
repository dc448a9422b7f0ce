package org.quorate.plugins.command;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.access.Caller;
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
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable Panels panels;

    /** One panel; see {@link Panel}. */
    public record Row(String plugin, String version, String title, String module) implements Reply {}

    @Operation(
            "List the console pages of plugins for which the caller has the privilege.\nThe list is empty while the console is stopped.")
    @Route("GET /cluster/panels")
    @Command("plugin panels")
    @Allowed(Allowed.USERS)
    public List<Row> list(Caller caller) {
        var present = panels;
        if (present == null) {
            return List.of();
        }
        return present.list().stream()
                .filter(panel -> panel.isOfferedTo(caller))
                .map(panel -> new Row(panel.plugin(), panel.version(), panel.title(), panel.module()))
                .toList();
    }
}
