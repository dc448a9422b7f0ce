package org.quorate.cli.client;

import java.util.concurrent.Callable;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Mixin;

/** A {@code pvecm} command that the node executes in its shell. The node validates the values. */
abstract class RemoteCommand implements Callable<Integer> {
    @Mixin
    private final PvecmOptions common = new PvecmOptions();

    abstract ShellCommand shellCommand() throws StartException;

    /** Returns the command line that prints the result as JSON. */
    String jsonCommand() throws StartException {
        return CommandClient.json(shellCommand().toString());
    }

    /** Returns the command line that is sent to the node. */
    final String commandLine() throws StartException {
        return common.json() ? jsonCommand() : shellCommand().toString();
    }

    /** Returns whether the operator is asked at a terminal if the command endangers the quorum. */
    boolean asksFirst() {
        return false;
    }

    @Override
    public final Integer call() throws StartException {
        var command = commandLine();
        return CommandClient.runWithoutInput(common.home(), command, asksFirst());
    }
}
