package org.quorate.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate help}. */
@Command(header = "List the commands, or show the help of one command.")
final class HelpCommand implements Callable<Integer> {
    @Parameters(paramLabel = "COMMAND", description = "The command to describe, such as 'node' or 'pvecm add'.")
    private List<String> command = new ArrayList<>();

    @Override
    public Integer call() throws StartException {
        if (command.isEmpty()) {
            System.out.print(CommandCatalog.help(Distribution.catalog()));
            return 0;
        }
        var arguments = new ArrayList<>(command);
        arguments.add("--help");
        return Main.run(arguments);
    }
}
