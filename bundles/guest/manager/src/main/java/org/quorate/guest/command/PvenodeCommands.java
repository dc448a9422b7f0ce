package org.quorate.guest.command;

import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.guest.Guests;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.tasks.Tasks;

/** Starts and stops the virtual machines and containers of this node together, in one startup order. */
@Component(service = PvenodeCommands.class)
@GogoCommand(
        scope = "pvenode",
        function = {"startall", "stopall"})
public final class PvenodeCommands {
    private final Guests guests;
    private final Operations operations;

    /** Creates the commands. */
    @Activate
    public PvenodeCommands(@Reference Guests guests, @Reference Tasks tasks) {
        this.guests = guests;
        operations = new Operations(tasks, Operations.SESSION_OUTPUT);
    }

    /** Returns when the task has ended. */
    @Descriptor("Starts the onboot guests of this node in their startup order")
    @Audited
    public ProgramResult startall(@Descriptor("[--vms VMIDS] [--force]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = new Arguments("pvenode startall", arguments);
        return operations.task(line, () -> guests.startAll(Operations.CALLER, line.parameters()));
    }

    /** Returns when the task has ended. */
    @Descriptor("Shuts all guests of this node down in reverse startup order")
    @Audited
    public ProgramResult stopall(@Descriptor("[--vms VMIDS] [--timeout SECONDS] [--force-stop 0]") String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = new Arguments("pvenode stopall", arguments);
        return operations.task(line, () -> guests.stopAll(Operations.CALLER, line.parameters()));
    }
}
