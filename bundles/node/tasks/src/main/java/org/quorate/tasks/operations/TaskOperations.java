package org.quorate.tasks.operations;

import jakarta.json.JsonObject;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.StringReader;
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

/** Shows tasks. Without {@code Sys.Audit}, callers see only their own. */
@Component
public final class TaskOperations implements OperationProvider {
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

    private Task find(OperationContext context, TaskId id) {
        var upid = Upid.parse(id.text);
        return upid.flatMap(parsed -> tasks.find(parsed, context.caller())).orElseThrow(() -> {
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
