package org.quorate.cli.plugin;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.cli.client.RolloutCommands;
import org.quorate.cli.options.CommandGroup;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.StartException;

/** {@code quorate plugin}: the first argument is the subcommand. */
public final class PluginProgram {
    private static final List<String> NAMES = List.of("new", "install", "list", "rollback", "remove");

    private PluginProgram() {}

    /** Runs a subcommand and returns its exit code. */
    public static int run(List<String> arguments) throws StartException {
        if (arguments.isEmpty() || arguments.equals(List.of("--help"))) {
            System.out.print(group().help());
            return arguments.isEmpty() ? StartException.CONFIGURATION : 0;
        }
        if (arguments.getFirst().equals("--help")) { // from "quorate help plugin COMMAND"
            return run(List.of(arguments.get(1), "--help"));
        }
        var name = arguments.getFirst();
        return Commands.run("quorate plugin " + name, command(name), arguments.subList(1, arguments.size()));
    }

    /** Returns all subcommands, for help, man pages and completion. */
    public static CommandGroup group() throws StartException {
        var commands = new LinkedHashMap<String, Object>();
        for (var name : NAMES) {
            commands.put(name, command(name));
        }
        return new CommandGroup(
                "quorate plugin",
                "Create and manage plugins.",
                "A plugin is an OSGi bundle that extends a node.",
                commands);
    }

    private static Callable<Integer> command(String name) throws StartException {
        return switch (name) {
            case "new" -> new NewCommand();
            case "install" -> new RolloutCommands.Install();
            case "list" -> new RolloutCommands.ListPlugins();
            case "rollback" -> new RolloutCommands.Rollback();
            case "remove" -> new RolloutCommands.Remove();
            default -> throw StartException.usage("unknown command plugin " + name + "; see 'quorate help plugin'");
        };
    }
}
