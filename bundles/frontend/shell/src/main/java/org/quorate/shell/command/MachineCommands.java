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
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;

/** The {@code pvecm} commands that run outside the node. Their arguments are passed on unchanged, so that one parser defines the syntax. */
@Component(service = MachineCommands.class)
@GogoCommand(
        scope = "pvecm",
        function = {"create", "add", "mtunnel", "apiver"})
public final class MachineCommands {
    private final NodeProcess process;

    /** Creates the commands. Create and add need a separate process, because they restart the framework. */
    @Activate
    public MachineCommands(@Reference NodeProcess process) {
        this.process = process;
    }

    /** Runs {@code pvecm create}. */
    @Descriptor("Creates a cluster with this node as its only member; the node restarts, which closes this session")
    @Audited
    public ProgramResult create(@Descriptor("NAME and the options of 'pvecm create'") String[] words)
            throws CommandFailedException, InterruptedException {
        return run("create", words);
    }

    /** Runs {@code pvecm add}. */
    @Descriptor("Joins this node to a cluster with a token; the node restarts, which closes this session")
    @Audited(arguments = 0) // the arguments contain the join token
    public ProgramResult add(
            @Descriptor("HOST --fingerprint FP --token TOKEN, as printed by 'pvecm token' on a member") String[] words)
            throws CommandFailedException, InterruptedException {
        return run("add", words);
    }

    /** Runs {@code pvecm} without input, so that it cannot prompt. */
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

    /** Always fails: the command needs the streams of an SSH connection. */
    @Descriptor("Explains how to run the migration tunnel, which is not available in the shell")
    public void mtunnel(@Descriptor("the arguments of 'pvecm mtunnel'") String[] words) throws CommandFailedException {
        throw new CommandFailedException(
                "mtunnel: not available in the shell; run 'pvecm --home DIR mtunnel' over SSH");
    }

    /** Nodes with different versions cannot join each other. */
    @Descriptor("Shows the version of the join API")
    public int apiver() {
        return Invitation.API_VERSION;
    }
}
