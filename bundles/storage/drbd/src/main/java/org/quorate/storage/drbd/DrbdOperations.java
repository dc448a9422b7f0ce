package org.quorate.storage.drbd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.storage.DrbdStatus;
import org.quorate.storage.drbd.core.Plan;
import org.quorate.storage.drbd.core.RefusedException;
import org.quorate.tasks.Tasks;

/** Shows DRBD resources, and resolves a split brain. */
@Component
public final class DrbdOperations implements OperationProvider {
    private static final int MAX_ANSWER_LENGTH = 80;

    private final DrbdService drbd;
    private final Tasks tasks;

    /** Creates the operations. */
    @Activate
    public DrbdOperations(@Reference DrbdService drbd, @Reference Tasks tasks) {
        this.drbd = drbd;
        this.tasks = tasks;
    }

    @Operation("Show the role, connection state and disk state of each DRBD resource on each online node.")
    @Route("GET /cluster/drbd")
    @Command(value = "drbd status", view = "table")
    @Allowed("Sys.Audit")
    public DrbdStatus status() {
        return drbd.status();
    }

    static ProgramResult table(DrbdStatus result) {
        var table = new Table("Resource", "State", "Node", "Role", "Connection", "Disk", "Replication");
        var problems = new ArrayList<>(result.errors());
        for (var resource : result.resources()) {
            for (var copy : resource.copies()) {
                table.row(Stream.of(
                                resource.name(),
                                resource.state(),
                                copy.node(),
                                copy.role(),
                                copy.connection(),
                                copy.disk(),
                                copy.replication())
                        .map(cell -> cell.isEmpty() ? "-" : Table.printable(cell))
                        .toArray(String[]::new));
            }
            if (!resource.problem().isEmpty()) {
                problems.add(resource.problem() + "; " + resource.remedy());
            }
        }
        var text = new StringBuilder(
                result.resources().isEmpty() ? "No online node reports a DRBD resource.\n" : table.toString());
        problems.forEach(problem -> text.append(Table.printable(problem)).append('\n'));
        return ProgramResult.of(ProgramResult.OK, text.toString(), result);
    }

    @Operation(
            "Resolve a split brain by discarding the changes of the other node.\nThe command shows its plan and asks once. An interrupt does not stop the task.")
    @Command("drbd resolve {resource}")
    public ProgramResult resolve(OperationContext context, ResolveRequest request)
            throws CommandFailedException, InterruptedException, IOException {
        var console = context.console();
        Consumer<String> print = line -> {
            console.println(Table.printable(line));
            console.flush();
        };
        Plan plan;
        try {
            plan = drbd.resolver().plan(request.resource(), request.keep(), request.victim(drbd.status()));
            plan.describe().forEach(print);
            if (!request.confirmed()) {
                confirm(context, plan);
            }
        } catch (RefusedException e) {
            throw failure(e.getMessage() + "\nNothing was changed.");
        }
        var user = context.caller().getName();
        var outcome = new CompletableFuture<Optional<String>>();
        var upid = tasks.run("drbdresolve", plan.resource(), user, log -> {
            var error = Optional.of("the task failed unexpectedly; see the node's log");
            try {
                plan.describe().forEach(log);
                drbd.resolver().execute(plan, log.andThen(print));
                error = Optional.empty();
            } catch (RefusedException | IOException e) {
                error = Optional.of(e.getMessage() + (e instanceof RefusedException ? "\nNothing was changed." : ""));
                throw e;
            } finally {
                outcome.complete(error);
                drbd.report(event(plan, error).withActor(user));
            }
        });
        try {
            var error = outcome.get();
            if (error.isPresent()) {
                throw failure(error.get() + "\nTask: " + upid);
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return ProgramResult.of(
                ProgramResult.OK,
                "The split brain is resolved; 'quorate drbd status' shows the resynchronization.\nTask: " + upid + "\n",
                upid);
    }

    private static void confirm(OperationContext context, Plan plan) throws RefusedException, IOException {
        context.console().print("Discard the changes on " + plan.victim() + "? [y/N] ");
        context.console().flush();
        // A buffered reader would take input from the next command.
        var keyboard = context.keyboard();
        var answer = new StringBuilder();
        for (int key = keyboard.read();
                key >= 0 && key != '\n' && key != '\r' && answer.length() < MAX_ANSWER_LENGTH;
                key = keyboard.read()) {
            answer.append((char) key);
        }
        context.console().println(); // piped input is not echoed
        if (!answer.toString().strip().matches("(?i)y|yes")) {
            throw new RefusedException("not confirmed; answer yes, or give --yes");
        }
    }

    private static Occurrence event(Plan plan, Optional<String> error) {
        var subject = "the split brain of DRBD resource " + plan.resource();
        return error.map(reason -> Occurrence.of("drbd.resolve-failed", Severity.ERROR, "could not resolve " + subject)
                        .withReason(reason.replace('\n', ' ')))
                .orElseGet(() -> Occurrence.of(
                        "drbd.resolved",
                        Severity.WARNING,
                        "resolved " + subject + " by discarding the changes on " + plan.victim()))
                .with("resource", plan.resource())
                .with("kept", plan.survivor())
                .with("discarded", plan.victim());
    }

    private static CommandFailedException failure(String message) {
        return new CommandFailedException(message.lines().map(Table::printable).collect(Collectors.joining("\n")));
    }
}
