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

/** {@code pvesr:create-local-job}, whose name cannot be that of a method. */
@Component(service = Function.class)
@GogoCommand(scope = "pvesr", function = "create-local-job")
public final class CreateLocalJob implements Function {
    private final ReplicationCommands commands;

    /** Creates the command. */
    @Activate
    public CreateLocalJob(@Reference ReplicationCommands commands) {
        this.commands = commands;
    }

    @Override
    @Descriptor("Creates a job that copies the local disks of a VM to another node")
    @Audited
    public ProgramResult execute(CommandSession session, @Descriptor(ReplicationCommands.CREATE) List<Object> arguments)
            throws CommandFailedException, InterruptedException {
        return commands.createLocalJob(arguments.stream().map(String::valueOf).toArray(String[]::new));
    }
}
