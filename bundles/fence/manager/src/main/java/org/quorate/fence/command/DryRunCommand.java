package org.quorate.fence.command;

import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.command.CommandFailedException;

/** {@code fence:dry-run}, whose name cannot be that of a method. */
@Component(service = Function.class)
@GogoCommand(scope = "fence", function = "dry-run")
public final class DryRunCommand implements Function {
    private final AdministrationCommands commands;

    /** Creates the command. */
    @Activate
    public DryRunCommand(@Reference AdministrationCommands commands) {
        this.commands = commands;
    }

    @Override
    @Descriptor("Shows how a node would be fenced and how long that would take; fences nothing")
    public Object execute(CommandSession session, @Descriptor("node name") List<Object> arguments)
            throws CommandFailedException, InterruptedException {
        if (arguments.size() != 1) {
            throw new CommandFailedException("usage: fence:dry-run NODE");
        }
        return commands.dryRun(String.valueOf(arguments.getFirst()));
    }
}
