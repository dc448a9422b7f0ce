package org.quorate.shell.command;

import java.util.List;
import java.util.Optional;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.shell.audit.OptionDependentAudit;
import org.quorate.spi.command.CommandFailedException;

/** {@code pvecm config ACTION}, which runs {@code config:ACTION}. */
@Component(service = PvecmConfigCommand.class)
@GogoCommand(scope = "pvecm", function = "config")
public final class PvecmConfigCommand implements OptionDependentAudit {
    private static final String USAGE =
            "config: must be plan FILE, apply FILE [--confirm-within TIME], confirm [--force], revert or status";

    private final ConfigCommands commands;

    /** Called by the component runtime. */
    @Activate
    public PvecmConfigCommand(@Reference ConfigCommands commands) {
        this.commands = commands;
    }

    /** Runs an action that takes a file. */
    @Descriptor("Previews or applies a corosync.conf on all nodes")
    public Object config(
            @Descriptor("revert unless 'config confirm' follows within this time, such as 90s, 2m or 1h")
                    @Parameter(names = "--confirm-within", absentValue = ConfigCommands.PERMANENT)
                    String within,
            @Descriptor("plan or apply") String action,
            @Descriptor("path of the file") String file)
            throws CommandFailedException, InterruptedException {
        if (action.equals("apply")) {
            return commands.apply(within, file);
        }
        if (action.equals("plan") && within.equals(ConfigCommands.PERMANENT)) {
            return commands.plan(file);
        }
        if (action.equals("confirm") && file.equals("--force")) {
            return commands.confirm(true); // the shell may choose this overload, which takes the flag for a file
        }
        throw new CommandFailedException(USAGE);
    }

    /** Runs an action on the change that awaits confirmation. */
    @Descriptor("Confirms, reverts or shows the change that awaits confirmation")
    public Object config(
            @Descriptor("confirm even if a node is missing or the ring has not switched")
                    @Parameter(names = "--force", presentValue = "true", absentValue = "false")
                    boolean force,
            @Descriptor("confirm, revert or status") String action)
            throws CommandFailedException, InterruptedException {
        if (force && !action.equals("confirm")) {
            throw new CommandFailedException(USAGE);
        }
        return switch (action) {
            case "confirm" -> commands.confirm(force);
            case "revert" -> commands.revert();
            case "status" -> commands.status();
            default -> throw new CommandFailedException(USAGE);
        };
    }

    @Override
    public Optional<List<String>> auditedArguments(List<String> arguments) {
        boolean reads = !arguments.isEmpty() && List.of("plan", "status").contains(arguments.getFirst());
        return reads ? Optional.empty() : Optional.of(arguments);
    }
}
