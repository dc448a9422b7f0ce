package org.quorate.rest.task;

import jakarta.json.JsonObject;
import jakarta.json.spi.JsonProvider;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.io.StringReader;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.spi.rest.Allowed;
import org.quorate.tasks.PublishedTask;
import org.quorate.tasks.Tasks;

/** {@code /cluster/tasks}: the newest tasks of all nodes, including nodes that run Proxmox VE. */
@Component(service = ClusterTasksResource.class)
@JakartarsResource
@Path("cluster/tasks")
public final class ClusterTasksResource {
    private static final JsonProvider JSON = JsonProvider.provider();

    private final Tasks tasks;

    /** Creates the resource. */
    @Activate
    public ClusterTasksResource(@Reference Tasks tasks) {
        this.tasks = tasks;
    }

    /** Lists the tasks as their nodes published them. Without {@code Sys.Audit}, callers see only their own. */
    @GET
    @Allowed(Allowed.USERS)
    public List<JsonObject> tasks(@Context SecurityContext security) {
        return tasks.listCluster((Caller) security.getUserPrincipal()).stream()
                .map(ClusterTasksResource::parse)
                .toList();
    }

    private static JsonObject parse(PublishedTask task) {
        try (var reader = JSON.createReader(new StringReader(task.json()))) {
            return reader.readObject();
        }
    }
}
