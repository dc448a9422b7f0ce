package org.quorate.tasks.operations;

import java.util.Locale;
import java.util.Optional;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Field;
import org.quorate.tasks.Task;

/** The parameters that select entries of a task list. A task must match all that are present. */
public record TaskFilter(
        @Name("typefilter") @Field("type of the task, such as clustercreate") @Default("")
        String type,

        @Name("userfilter") @Field("part of the user ID, in any case") @Default("")
        String user,

        @Field("guest ID") Optional<Vmid> vmid,
        @Field("list only failed tasks") boolean errors,

        @Name("statusfilter")
        @Field(
                value = "comma-separated results",
                pattern = "(ok|warning|error|unknown)([,; ]+(ok|warning|error|unknown))*",
                rule = "a list of ok, warning, error and unknown")
        Optional<String> results,

        @Field(value = "earliest start, in seconds since 1970", most = Long.MAX_VALUE)
        Optional<Long> since,

        @Field(value = "latest start, in seconds since 1970", most = Long.MAX_VALUE)
        Optional<Long> until,

        @Field(
                value = "finished tasks (archive), running tasks (active), or all",
                pattern = "archive|active|all",
                rule = "archive, active or all")
        @Default("all")
        String source) {

    boolean matches(Task task) {
        var upid = task.upid();
        return (type.isEmpty() || type.equals(upid.type()))
                && lowercase(upid.user()).contains(lowercase(user))
                && (vmid.isEmpty() || vmid.get().toString().equals(upid.subject()))
                && upid.start() >= since.orElse(0L)
                && upid.start() <= until.orElse(Long.MAX_VALUE)
                && !source.equals(task.end().isPresent() ? "active" : "archive")
                && (!errors || result(task).equals("error"))
                && (results.isEmpty() || results.get().contains(result(task)));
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
