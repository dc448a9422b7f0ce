package org.quorate.storage.replication;

import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;

/** {@code pvesr:schedule-now}, whose name cannot be that of a method. */
@Component(service = Function.class)
@GogoCommand(scope = "pvesr", function = "schedule-now")
public final class ScheduleNow implements Function {
    private final ReplicationCommands commands;

    /** Creates the command. */
    @Activate
    public ScheduleNow(@Reference ReplicationCommands commands) {
        this.commands = commands;
    }

    @Override
    @Descriptor("Runs a replication job as soon as possible")
    @Audited
    public ProgramResult execute(CommandSession session, @Descriptor("ID") List<Object> arguments)
            throws CommandFailedException, InterruptedException {
        return commands.scheduleNow(arguments.stream().map(String::valueOf).toArray(String[]::new));
    }
}
