package org.quorate.shell.command;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Invitation;
import org.quorate.node.NodeProcess;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;

/** Those commands of {@code pvecm} that are for the machine, or beside its node. */
@Component(service = MachineCommands.class)
@GogoCommand(
        scope = "pvecm",
        function = {"create", "add", "mtunnel", "apiver"})
public final class MachineCommands {
    private final NodeProcess process;

    /** Some are programs, as the node has to start again for them. */
    @Activate
    public MachineCommands(@Reference NodeProcess process) {
        this.process = process;
    }

    /** Its options are those of the program. */
    @Descriptor("Makes a cluster of this node alone, which starts again for it: this conversation ends then")
    public ProgramResult create(@Descriptor("NAME, and options as 'quorate help' has them") String[] words)
            throws CommandFailedException, InterruptedException {
        return run("create", words);
    }

    /** The same of who joins. */
    @Descriptor(
            "Takes this node into the cluster of another one, with a token; it starts again for it, and this conversation ends")
    public ProgramResult add(
            @Descriptor("HOST --fingerprint FP --token TOKEN, as 'pvecm:token' shows there") String[] words)
            throws CommandFailedException, InterruptedException {
        return run("add", words);
    }

    /** Without a terminal, so that nothing is asked for. */
    ProgramResult run(String command, String[] words) throws CommandFailedException, InterruptedException {
        try {
            var all = new ArrayList<>(List.of(command));
            all.addAll(List.of(words));
            var program = process.pvecm(all)
                    .redirectErrorStream(true)
                    .redirectInput(new File("/dev/null"))
                    .start();
            var output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int code = program.waitFor();
            return code == 0 ? ProgramResult.text(output) : new ProgramResult(code, "", output, Optional.empty());
        } catch (IOException e) {
            throw new CommandFailedException(command + ": pvecm cannot be started: " + e.getMessage());
        }
    }

    /** Its input and output are those of an SSH connection. */
    @Descriptor("Says how nodes ask each other before a guest moves")
    public void mtunnel(@Descriptor("as for the program") String[] words) throws CommandFailedException {
        throw new CommandFailedException(
                "mtunnel: speaks with the node that sends a guest; run 'pvecm --home DIR mtunnel' over SSH");
    }

    /** Nodes with another one cannot join each other's clusters. */
    @Descriptor("Shows the version of the calls by which nodes join")
    public int apiver() {
        return Invitation.API_VERSION;
    }
}
