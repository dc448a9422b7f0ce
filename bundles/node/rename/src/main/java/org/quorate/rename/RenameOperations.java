package org.quorate.rename;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.NodeEntry;
import org.quorate.node.demand.Demands;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rest.Field;
import org.quorate.tree.TreeException;

/** Declares {@code quorate cluster rename}. */
@Component
public final class RenameOperations implements OperationProvider {
    private final Demands demands;

    /** Creates the operation. */
    @Activate
    public RenameOperations(@Reference Demands demands) {
        this.demands = demands;
    }

    @Operation(
            "Rename a node, its host and every reference to it.\nGuests keep running. HA is suspended meanwhile, and Quorate restarts on that node. After an interruption, repeat the command to wait for the result.")
    @Command("cluster rename {old} {new}")
    public String rename(
            OperationContext context,
            @Name("old")
                    @Field(value = "present name of the node", pattern = "[^\\s./]+", rule = "a name without a domain")
                    String oldName,
            @Name("new") @Field(value = "new name", pattern = NodeEntry.NAME, rule = NodeEntry.NAME_RULE)
                    String newName,
            @Name("dry-run") @Field("list the changes and obstacles, and change nothing") boolean dryRun)
            throws CommandFailedException, InterruptedException {
        if (newName.equalsIgnoreCase("localhost") || newName.matches("[0-9]+")) {
            throw OperationException.invalid("new", "must be a host name other than localhost or a number");
        }
        var command = demands.find(RenameService.class)
                .orElseThrow(
                        () -> new CommandFailedException(
                                "only a running cluster member can rename a node; see 'pvecm status', or create a cluster with 'pvecm create'"))
                .command();
        var names = new NodeRename(oldName, newName);
        try {
            return String.join("\n", dryRun ? command.dryRun(names, context::warn) : command.run(names, context::warn));
        } catch (TreeException e) {
            throw new CommandFailedException("cannot rename node " + oldName + ": " + e.getMessage()
                    + "; see 'pvecm explain', and repeat the command");
        }
    }
}
