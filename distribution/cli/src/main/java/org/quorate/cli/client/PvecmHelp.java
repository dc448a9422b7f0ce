package org.quorate.cli.client;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.Distribution;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pvecm help}. */
@Command(header = "List the commands, or show the help of one command.")
final class PvecmHelp implements Callable<Integer> {
    /** Accepted so that an alias can pass {@code --home} to every command. */
    @Mixin
    final PvecmOptions common = new PvecmOptions();

    @Parameters(paramLabel = "COMMAND", arity = "0..1", description = "The command to describe.")
    private @Nullable String command;

    @Option(names = "--verbose", description = "Show the options of all commands.")
    private boolean verbose;

    @Override
    public Integer call() throws StartException {
        System.out.print(text());
        return 0;
    }

    String text() throws StartException {
        if (command != null) {
            return Commands.help(Commands.model("pvecm " + command, PvecmProgram.command(command)));
        }
        var group = PvecmProgram.group(Distribution.catalog());
        return verbose ? group.fullHelp() : group.help();
    }
}
