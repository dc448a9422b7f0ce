package org.quorate.rest.task;

import jakarta.ws.rs.QueryParam;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.formats.Values;
import org.quorate.spi.rest.Field;
import org.quorate.tasks.Task;

/** The parameters that select entries of a task list. A task must match all that are present. */
public final class TaskFilter {
    @QueryParam("typefilter")
    @Field(value = "type of the task, such as clustercreate", optional = true)
    @Nullable
    String type;

    @QueryParam("userfilter")
    @Field(value = "part of the user id, in any case", optional = true)
    @Nullable
    String user;

    @QueryParam("vmid")
    @Field(value = "id of the guest", least = 100, most = 999_999_999, optional = true)
    @Nullable
    Long guest;

    @QueryParam("errors")
    @Field(value = "list only failed tasks", optional = true)
    @Nullable
    Boolean errors;

    @QueryParam("statusfilter")
    @Field(
            value = "comma-separated results",
            pattern = "(ok|warning|error|unknown)([,; ]+(ok|warning|error|unknown))*",
            rule = "a list of ok, warning, error and unknown",
            optional = true)
    @Nullable
    String results;

    @QueryParam("since")
    @Field(value = "earliest start, in seconds since 1970", most = Long.MAX_VALUE, optional = true)
    @Nullable
    Long since;

    @QueryParam("until")
    @Field(value = "latest start, in seconds since 1970", most = Long.MAX_VALUE, optional = true)
    @Nullable
    Long until;

    @QueryParam("source")
    @Field(
            value = "finished tasks, running tasks, or both (the default)",
            pattern = "archive|active|all",
            rule = "archive, active or all",
            optional = true)
    @Nullable
    String source;

    boolean matches(Task task) {
        var upid = task.upid();
        boolean finished = task.end().isPresent();
        return (type == null || type.isEmpty() || type.equals(upid.type()))
                && (user == null || lowercase(upid.user()).contains(lowercase(user)))
                && (guest == null || guest.toString().equals(upid.subject()))
                && (since == null || upid.start() >= since)
                && (until == null || upid.start() <= until)
                && !(finished ? "active" : "archive").equals(source)
                && (errors == null || !errors || result(task).equals("error"))
                && (results == null || Values.list(results).contains(result(task)));
    }

    private static String result(Task task) {
        if (task.end().isEmpty()) {
            return "unknown";
        }
        return task.exitStatus().equals("OK") ? "ok" : "error";
    }

    private static String lowercase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
