package org.quorate.rest.plugin;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.panel.Panel;
import org.quorate.panel.Panels;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;

/** {@code /cluster/panels}: the pages that the plugins of this node add to the web console. */
@Component(service = PanelsResource.class)
@JakartarsResource
@Path("cluster/panels")
public final class PanelsResource {
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable Panels panels;

    /** One panel; see {@link Panel}. */
    public record Row(String plugin, String version, String title, String module) implements Reply {}

    /** Creates the resource. */
    @Activate
    public PanelsResource() {}

    /** Lists the panels for which the caller has the privilege. The list is empty while the console is stopped. */
    @GET
    @Allowed(Allowed.USERS)
    public List<Row> list(@Context SecurityContext context) {
        var present = panels;
        if (present == null) {
            return List.of();
        }
        var caller = (Caller) context.getUserPrincipal();
        return present.list().stream()
                .filter(panel -> panel.isOfferedTo(caller))
                .map(panel -> new Row(panel.plugin(), panel.version(), panel.title(), panel.module()))
                .toList();
    }
}
