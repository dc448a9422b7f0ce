package org.quorate.tasks.operations;

import jakarta.json.JsonObject;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tasks.Task;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;

/** Shows and stops tasks. Without {@code Sys.Audit}, callers see only their own. */
@Component
public final class TaskOperations implements OperationProvider {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final JsonProvider json = JsonProvider.provider();
    private final Tasks tasks;
    private final String self;

    /** A UPID, as a parameter. */
    public record TaskId(
            @Field(
                    value = "task ID (UPID)",
                    pattern = Upid.PATTERN,
                    rule = "a UPID including its final colon, as the task list shows it")
            String text) {}

    /** Selects a part of a list. */
    public record Page(
            @Field("number of entries to skip") @Default("0")
            int start,

            @Field("maximum number of entries") Optional<Integer> limit) {
        <T> List<T> of(Stream<T> entries) {
            return entries.skip(start).limit(limit.orElse(Integer.MAX_VALUE)).toList();
        }
    }

    /** A task in the JSON of the command, where the last two fields are null while it runs. */
    public record Row(
            String upid,
            String node,
            String type,
            String id,
            String user,
            long starttime,
            Optional<Long> endtime,
            Optional<String> status) {
        static Row of(Task task) {
            var upid = task.upid();
            return new Row(
                    upid.toString(),
                    upid.node(),
                    upid.type(),
                    upid.subject(),
                    upid.user(),
                    upid.start(),
                    task.end(),
                    task.end().map(_ -> task.exitStatus()));
        }
    }

    /** Creates the operations. */
    @Activate
    public TaskOperations(@Reference Tasks tasks, @Reference NodeIdentity self) {
        this.tasks = tasks;
        this.self = self.name();
    }

    @Operation("List the tasks of this node, newest first.")
    @Route(value = "GET /nodes/{node}/tasks", defaults = "limit=50", view = "summaries")
    @Command(value = "task list", view = "table")
    @Allowed(Allowed.USERS)
    public List<Task> list(Caller caller, TaskFilter filter, Page page) {
        return page.of(tasks.list(caller).stream().filter(filter::matches));
    }

    @Operation("List the newest tasks of all nodes, including nodes that run Proxmox VE.")
    @Route("GET /cluster/tasks")
    @Command("task recent")
    @Allowed(Allowed.USERS)
    public List<JsonObject> recent(Caller caller) {
        return tasks.listCluster(caller).stream()
                .map(task -> {
                    try (var reader = json.createReader(new StringReader(task.json()))) {
                        return reader.readObject();
                    }
                })
                .toList();
    }

    @Operation("Show whether a task runs, and its exit status.")
    @Route("GET /nodes/{node}/tasks/{upid}/status")
    @Command("task status {upid}")
    @Allowed(Allowed.USERS)
    public TaskReplies.Status status(OperationContext context, @Field("task ID (UPID)") TaskId upid) {
        return TaskReplies.Status.of(find(context, upid));
    }

    @Operation("Print the log of a task of this node.")
    @Route(value = "GET /nodes/{node}/tasks/{upid}/log", defaults = "limit=50")
    @Command(value = "task log {upid}", view = "text")
    @Unsupported("download=0")
    @Allowed(Allowed.USERS)
    public List<TaskReplies.LogLine> log(OperationContext context, @Field("task ID (UPID)") TaskId upid, Page page) {
        try {
            var lines = tasks.log(find(context, upid));
            return page.of(IntStream.range(0, lines.size())
                    .mapToObj(index -> new TaskReplies.LogLine(index + 1, lines.get(index))));
        } catch (IOException e) {
            throw new OperationException(Kind.FAILED, "cannot read the log of " + upid.text + ": " + e.getMessage());
        }
    }

    @Operation(
            "Stop a task of this node, which undoes its incomplete changes.\nThe task of another user needs Sys.Modify on the node. The command waits until the task has ended.")
    @Route(value = "DELETE /nodes/{node}/tasks/{upid}", view = "nothing")
    @Command(value = "task stop {upid}", view = "awaitEnd")
    @Allowed(Allowed.USERS)
    public Task stop(OperationContext context, @Field("task ID (UPID)") TaskId upid) {
        var caller = context.caller();
        var owner = Upid.parse(upid.text).map(Upid::user).orElse("");
        boolean own = owner.equals(caller.getName()) || owner.startsWith(caller.getName() + "!");
        if (!own && !caller.may("Sys.Modify", "/nodes/" + self)) {
            throw OperationException.forbidden("Sys.Modify on /nodes/" + self);
        }
        var task = find(context, upid, new RootCaller());
        var refusal = tasks.stop(task, caller.getName());
        if (refusal.isPresent()) {
            throw OperationException.conflict(refusal.get() + "; wait for it to end");
        }
        return task;
    }

    static void nothing(Task result) {}

    ProgramResult awaitEnd(Task result) throws InterruptedException {
        var task = result;
        while (task.end().isEmpty()) {
            Thread.sleep(POLL_INTERVAL);
            task = tasks.find(result.upid(), new RootCaller())
                    .orElseThrow(() -> OperationException.notFound("task '" + result.upid() + "'"));
        }
        var prefix = result.end().isPresent() ? "The task had already ended: " : "The task has ended: ";
        return ProgramResult.of(ProgramResult.OK, prefix + Table.printable(task.exitStatus()) + "\n", Row.of(task));
    }

    private Task find(OperationContext context, TaskId id) {
        return find(context, id, context.caller());
    }

    private Task find(OperationContext context, TaskId id, Caller viewer) {
        var upid = Upid.parse(id.text);
        return upid.flatMap(parsed -> tasks.find(parsed, viewer)).orElseThrow(() -> {
            if (!context.isCommand()) {
                return OperationException.notFound("task '" + id.text + "'");
            }
            var node = upid.map(Upid::node).orElse(self);
            var remedy = node.equals(self) ? "see 'quorate task list'" : "run the command on " + node;
            return new OperationException(Kind.MISSING, "node " + self + " has no task " + id.text + "; " + remedy);
        });
    }

    static List<TaskReplies.Summary> summaries(List<Task> result) {
        return result.stream().map(TaskReplies.Summary::of).toList();
    }

    static ProgramResult table(List<Task> result) {
        var rows = result.stream().map(Row::of).toList();
        var table = new Table("UPID", "Started", "Status");
        for (var task : rows) {
            table.row(
                    Table.printable(task.upid()),
                    Instant.ofEpochSecond(task.starttime()).toString(),
                    Table.printable(task.status().orElse("running")));
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), rows);
    }

    static ProgramResult text(List<TaskReplies.LogLine> result) {
        var lines = result.stream().map(TaskReplies.LogLine::text).toList();
        var output = lines.stream().map(line -> Table.printable(line) + "\n").collect(Collectors.joining());
        return ProgramResult.of(ProgramResult.OK, output, lines);
    }
}
