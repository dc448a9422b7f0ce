package org.quorate.rest.task;

import jakarta.ws.rs.BeanParam;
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
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tasks.Task;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;

/** {@code /nodes/NODE/tasks}: the tasks of one node. Requests are forwarded to that node. */
@Component(service = NodeTasksResource.class)
@JakartarsResource
@Path("nodes/{node}/tasks")
public final class NodeTasksResource {
    private static final String RULE = "a UPID, as returned by the call that started the task";

    private final Tasks tasks;

    /** Creates the resource. */
    @Activate
    public NodeTasksResource(@Reference Tasks tasks) {
        this.tasks = tasks;
    }

    /** Lists the newest tasks. Without {@code Sys.Audit} on the node, callers see only their own. */
    @GET
    @Allowed(Allowed.USERS)
    public List<TaskReplies.Summary> tasks(
            @PathParam("node") @Field("node name") String node,
            @QueryParam("start") @DefaultValue("0") @Field(value = "number of tasks to skip", optional = true)
                    int start,
            @QueryParam("limit") @DefaultValue("50") @Field(value = "maximum number of entries", optional = true)
                    int limit,
            @BeanParam TaskFilter filter,
            @Context SecurityContext caller) {
        return tasks.list((Caller) caller.getUserPrincipal()).stream()
                .filter(filter::matches)
                .skip(start)
                .limit(limit)
                .map(TaskReplies.Summary::of)
                .toList();
    }

    /** Returns whether the task runs, and its exit status. */
    @GET
    @Path("{upid}/status")
    @Allowed(Allowed.USERS)
    public TaskReplies.Status status(
            @PathParam("node") @Field("node name") String node,
            @PathParam("upid") @Field(value = "task ID (UPID)", pattern = Upid.PATTERN, rule = RULE) String upid,
            @Context SecurityContext caller) {
        return TaskReplies.Status.of(task(upid, caller));
    }

    /** Returns lines of the task log. */
    @GET
    @Path("{upid}/log")
    @Allowed(Allowed.USERS)
    public List<TaskReplies.LogLine> log(
            @PathParam("node") @Field("node name") String node,
            @PathParam("upid") @Field(value = "task ID (UPID)", pattern = Upid.PATTERN, rule = RULE) String upid,
            @QueryParam("start") @DefaultValue("0") @Field(value = "number of lines to skip", optional = true)
                    int start,
            @QueryParam("limit") @DefaultValue("50") @Field(value = "maximum number of lines", optional = true)
                    int limit,
            @Context SecurityContext caller)
            throws IOException {
        var lines = tasks.log(task(upid, caller));
        var log = new ArrayList<TaskReplies.LogLine>();
        for (int line = start; line < Math.min((long) start + limit, lines.size()); line++) {
            log.add(new TaskReplies.LogLine(line + 1, lines.get(line)));
        }
        return log;
    }

    private Task task(String upid, SecurityContext caller) {
        return Upid.parse(upid)
                .flatMap(id -> tasks.find(id, (Caller) caller.getUserPrincipal()))
                .orElseThrow(() -> ApiException.notFound("task '" + upid + "'"));
    }
}
