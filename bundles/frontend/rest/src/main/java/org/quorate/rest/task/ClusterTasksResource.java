package org.quorate.rest.task;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.spi.rest.Allowed;
import org.quorate.status.ClusterStatus;

/** {@code /cluster/tasks}: the newest tasks of all nodes, as each of them tells, also those that run Proxmox VE's own services. */
@Component(service = ClusterTasksResource.class)
@JakartarsResource
@Path("cluster/tasks")
public final class ClusterTasksResource {
    private final ClusterStatus status;

    /** Shows these. */
    @Activate
    public ClusterTasksResource(@Reference ClusterStatus status) {
        this.status = status;
    }

    /** Who may not see the whole cluster sees only their own. */
    @GET
    @Allowed(Allowed.USERS)
    public List<JsonObject> tasks(@Context SecurityContext caller) {
        boolean all = caller.isUserInRole("Sys.Audit");
        var user = caller.getUserPrincipal().getName();
        return status.nodes().stream()
                .flatMap(node -> status.value(node.nodeId(), Tasks.VALUE).stream())
                .flatMap(ClusterTasksResource::tasks)
                .filter(task -> all || task.getString("user", "").equals(user))
                .toList();
    }

    /** Whatever a node may have said. */
    private static Stream<JsonObject> tasks(byte[] value) {
        try (var reader = Json.createReader(new ByteArrayInputStream(value))) {
            return reader.readArray().stream()
                    .filter(JsonObject.class::isInstance)
                    .map(JsonObject.class::cast);
        } catch (RuntimeException e) { // also the limits of the parser, which are not JsonExceptions
            return Stream.empty();
        }
    }
}
