package org.quorate.fence.command;

import java.io.IOException;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.fence.FenceChange;
import org.quorate.fence.FenceRefusedException;
import org.quorate.node.demand.Demands;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Stages, reviews and commits the fence configuration as a whole. */
@Component
public final class StagingOperations extends FenceProvider implements OperationProvider {
    private static final int MAX_FILE_SIZE = 262_144;

    /** Creates the operations. */
    @Activate
    public StagingOperations(@Reference Demands demands) {
        super(demands);
    }

    @Operation("Print the active fence configuration, with secrets masked.")
    @Route("GET /cluster/fence/config")
    @Command(value = "fence show", view = "lines")
    @Allowed(AUDIT)
    public FenceReplies.Configuration show() throws FenceRefusedException, InterruptedException {
        return new FenceReplies.Configuration(administration().configuration());
    }

    @Operation("Print the staged fence configuration, or else the active one, for editing.\nSecrets are not masked.")
    @Route("GET /cluster/fence/pending/content")
    @Command(value = "fence draft", view = "content")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Draft draft() throws FenceRefusedException {
        var draft = administration().draft();
        return new FenceReplies.Draft(draft.content(), draft.revision());
    }

    @Operation("Replace the staged fence configuration.")
    @Route(value = "PUT /cluster/fence/pending", view = "change")
    @Allowed(ROOT_EQUIVALENT)
    public FenceChange stage(
            @Secret
                    @Field(
                            value = "the whole new fence.cfg",
                            pattern = "(?s).*",
                            rule = "text",
                            longest = MAX_FILE_SIZE)
                    String content,
            Revision revision)
            throws FenceRefusedException, InterruptedException {
        return administration().stage(content, revision.expected());
    }

    @Operation("Replace the staged fence configuration with standard input.")
    @Command("fence stage")
    public FenceChange stageInput(OperationContext context, Revision revision)
            throws FenceRefusedException, InterruptedException, IOException {
        return stage(input(context, MAX_FILE_SIZE), revision);
    }

    @Operation("Show the changes and problems of the staged file, ha/fence.cfg.new.")
    @Route(value = "GET /cluster/fence/pending", fixed = "test", view = "change")
    @Command("fence pending")
    @Allowed(AUDIT)
    public FenceChange pending(@Alias("t") @Field("also query the status of its devices") boolean test)
            throws FenceRefusedException, InterruptedException {
        return administration().pending(test);
    }

    @Operation("Validate the staged file, and query the status of its devices.")
    @Route(value = "POST /cluster/fence/pending/test", view = "change")
    @Allowed(ROOT_EQUIVALENT)
    public FenceChange test() throws FenceRefusedException, InterruptedException {
        return pending(true);
    }

    @Operation("Validate the staged file, test its devices, and replace ha/fence.cfg with it.")
    @Route(value = "POST /cluster/fence/pending/commit", view = "change")
    @Command("fence commit")
    @Allowed(ROOT_EQUIVALENT)
    public FenceChange commit(
            Caller caller,
            Revision revision,
            @Alias("f") @Field("commit even if a device fails its status test") boolean force)
            throws FenceRefusedException, InterruptedException {
        return administration().commit(revision.expected(), force, caller.getName());
    }

    @Operation("Remove the staged file and its secrets.")
    @Route("DELETE /cluster/fence/pending")
    @Command(value = "fence discard", view = "discarded")
    @Allowed(ROOT_EQUIVALENT)
    public void discard(Revision revision) throws FenceRefusedException, InterruptedException {
        administration().discard(revision.expected());
    }

    static ProgramResult lines(FenceReplies.Configuration result) {
        var lines = result.lines().stream().map(line -> Table.printable(line) + "\n");
        return ProgramResult.of(ProgramResult.OK, lines.collect(Collectors.joining()), result);
    }

    static ProgramResult content(FenceReplies.Draft result) {
        var text = result.content();
        return ProgramResult.of(ProgramResult.OK, text.isEmpty() || text.endsWith("\n") ? text : text + "\n", result);
    }

    static String discarded() {
        return "The staged change was discarded.";
    }
}
