package org.quorate.tasks.command;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.tasks.Task;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;

/** Shows the tasks of this node, like {@code /nodes/NODE/tasks} of the REST API. */
@Component(service = TaskCommands.class)
@GogoCommand(
        scope = "task",
        function = {"list", "log"})
public final class TaskCommands {
    private static final Caller CALLER = new RootCaller();

    private final Tasks tasks;
    private final NodeIdentity self;

    /** A task, with the field names of the REST API. Times are in seconds since 1970; the last two fields are empty while it runs. */
    public record Summary(
            String upid,
            String node,
            String type,
            String id,
            String user,
            long starttime,
            Optional<Long> endtime,
            Optional<String> status) {
        static Summary of(Task task) {
            var upid = task.upid();
            return new Summary(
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

    /** Creates the commands. */
    @Activate
    public TaskCommands(@Reference Tasks tasks, @Reference NodeIdentity self) {
        this.tasks = tasks;
        this.self = self;
    }

    /** Returns a table, and a list of {@link Summary} for {@code json}. */
    @Descriptor("Lists the tasks of this node, newest first")
    public ProgramResult list() {
        var summaries = tasks.list(CALLER).stream().map(Summary::of).toList();
        var table = new Table("UPID", "Started", "Status");
        for (var task : summaries) {
            table.row(
                    Table.printable(task.upid()),
                    Instant.ofEpochSecond(task.starttime()).toString(),
                    Table.printable(task.status().orElse("running")));
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), summaries);
    }

    /** Returns the lines logged so far. Control characters are replaced in the text, but not for {@code json}. */
    @Descriptor("Prints the log of a task of this node")
    public ProgramResult log(@Descriptor("task ID (UPID), as shown by task:list") String text)
            throws CommandFailedException {
        var upid = Upid.parse(text)
                .orElseThrow(() -> new CommandFailedException("task:log: found \"" + Table.printable(text)
                        + "\", must be a UPID including its final colon; see task:list"));
        var task = tasks.find(upid, CALLER).orElseThrow(() -> unknown(upid));
        try {
            var lines = tasks.log(task);
            var output =
                    lines.stream().map(line -> Table.printable(line) + "\n").collect(Collectors.joining());
            return ProgramResult.of(ProgramResult.OK, output, lines);
        } catch (IOException e) {
            throw new CommandFailedException("task:log: cannot read the log of " + upid + ": " + e.getMessage());
        }
    }

    private CommandFailedException unknown(Upid upid) {
        var remedy = upid.node().equals(self.name()) ? "see task:list" : "run the command on " + upid.node();
        return new CommandFailedException(
                "task:log: node " + self.name() + " has no task " + Table.printable(upid.toString()) + "; " + remedy);
    }
}
