package org.quorate.cli;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.client.BoundedCommands;
import org.quorate.cli.client.NodeLocation;
import org.quorate.cli.client.OutputTerminal;
import org.quorate.cli.options.HomeOption;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate help}. */
@Command(header = "List the commands, or show the help of one command.")
final class HelpCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Parameters(paramLabel = "COMMAND", description = "The command to describe, such as 'node' or 'pvecm add'.")
    private List<String> command = new ArrayList<>();

    @Option(
            names = "--home",
            paramLabel = "DIR",
            description = "Home directory of the node whose plugins are included. Default: $QUORATE_HOME.")
    private @Nullable Path home;

    @Override
    public Integer call() throws StartException {
        if (command.isEmpty()) {
            System.out.print(OutputTerminal.restyle(CommandCatalog.help(Distribution.catalog(), pluginCommands())));
            return 0;
        }
        var arguments = new ArrayList<>(command);
        arguments.add("--help");
        if (home != null
                && !CommandCatalog.isLocal(command.getFirst())
                && !CommandCatalog.programs().contains(command.getFirst())) {
            arguments.add("--home=" + home);
        }
        return Main.run(arguments);
    }

    /** Returns each command as a noun and a verb; none unless a node answers. */
    private List<String> pluginCommands() {
        return Optional.ofNullable(home)
                .or(HomeOption::fromEnvironment)
                .filter(NodeLocation::isRunning)
                .map(directory -> BoundedCommands.shell(directory, "quorate:__plugins", TIMEOUT))
                .filter(answer -> answer.exitCode() == 0)
                .map(answer -> answer.output()
                        .lines()
                        .filter(line -> line.contains(" "))
                        .toList())
                .orElse(List.of());
    }
}
