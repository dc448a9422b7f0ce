package org.quorate.rest.task;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.rest.response.Refused;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /nodes/NODE/tasks}: tasks of one node, which answers itself. */
@Component(service = NodeTasksResource.class)
@JakartarsResource
@Path("nodes/{node}/tasks")
public final class NodeTasksResource {
    private static final String RULE = "as the call that began the task has answered";

    private final Tasks tasks;

    /** Shows these. */
    @Activate
    public NodeTasksResource(@Reference Tasks tasks) {
        this.tasks = tasks;
    }

    /** Lists the newest tasks. Without {@code Sys.Audit} on the node, callers see only their own. */
    @GET
    @Allowed(Allowed.USERS)
    public List<Map<String, Object>> tasks(
            @PathParam("node") @Field("its name") String node,
            @QueryParam("start") @DefaultValue("0") @Field(value = "so many are passed over", optional = true)
                    int start,
            @QueryParam("limit") @DefaultValue("50") @Field(value = "so many at most", optional = true) int limit,
            @Context SecurityContext caller) {
        return tasks.newest().stream()
                .filter(task -> isVisible(task, node, caller))
                .skip(start)
                .limit(limit)
                .map(Task::entry)
                .toList();
    }

    private static boolean isVisible(Task task, String node, SecurityContext caller) {
        return task.name().user().equals(caller.getUserPrincipal().getName())
                || ((Caller) caller.getUserPrincipal()).may("Sys.Audit", "/nodes/" + node);
    }

    /** Whether it runs, and how it has ended. */
    @GET
    @Path("{upid}/status")
    @Allowed(Allowed.USERS)
    public Map<String, Object> status(
            @PathParam("node") @Field("its name") String node,
            @PathParam("upid") @Field(value = "name of the task", pattern = Upid.PATTERN, rule = RULE) String upid,
            @Context SecurityContext caller) {
        return task(upid, node, caller).status();
    }

    /** What it has said. */
    @GET
    @Path("{upid}/log")
    @Allowed(Allowed.USERS)
    public List<Map<String, Object>> log(
            @PathParam("node") @Field("its name") String node,
            @PathParam("upid") @Field(value = "name of the task", pattern = Upid.PATTERN, rule = RULE) String upid,
            @QueryParam("start") @DefaultValue("0") @Field(value = "so many lines are passed over", optional = true)
                    int start,
            @QueryParam("limit") @DefaultValue("50") @Field(value = "so many lines at most", optional = true) int limit,
            @Context SecurityContext caller)
            throws IOException {
        var lines = tasks.lines(task(upid, node, caller).name());
        var log = new ArrayList<Map<String, Object>>();
        for (int line = start; line < Math.min((long) start + limit, lines.size()); line++) {
            log.add(Map.of("n", line + 1, "t", lines.get(line)));
        }
        return log;
    }

    private Task task(String upid, String node, SecurityContext caller) {
        return Upid.of(upid)
                .flatMap(tasks::task)
                .filter(task -> isVisible(task, node, caller))
                .orElseThrow(() -> Refused.wrong("upid", "there is no such task"));
    }
}
