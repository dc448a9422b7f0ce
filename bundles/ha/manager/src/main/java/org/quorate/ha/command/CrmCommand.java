package org.quorate.ha.command;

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

/** {@code ha-manager crm-command}, whose name cannot be that of a method. */
@Component(service = Function.class)
@GogoCommand(scope = "ha-manager", function = "crm-command")
public final class CrmCommand implements Function {
    private final HaManagerCommands commands;

    /** Creates the command. */
    @Activate
    public CrmCommand(@Reference HaManagerCommands commands) {
        this.commands = commands;
    }

    @Override
    @Descriptor("Sends a request to the HA master")
    @Audited
    public Object execute(
            CommandSession session,
            @Descriptor(
                            "migrate|relocate SID NODE, stop SID TIMEOUT, node-maintenance enable|disable NODE, disarm-ha freeze|ignore, or arm-ha")
                    List<Object> arguments)
            throws CommandFailedException, InterruptedException {
        return commands.run(
                "crm-command",
                arguments.stream().map(String::valueOf).toArray(String[]::new),
                HaManagerProgram::crmCommand);
    }
}
