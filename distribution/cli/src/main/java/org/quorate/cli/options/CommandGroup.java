package org.quorate.cli.options;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A program with subcommands. Only help, man pages and completion build the model of a whole group.
 *
 * @param name the name of the program
 * @param summary one sentence
 * @param description what applies to all subcommands
 * @param commands by name, in the order of the help: picocli commands, {@link CommandSpec}s or nested groups
 */
public record CommandGroup(String name, String summary, String description, Map<String, Object> commands) {
    /** Builds the picocli model of the program and all its subcommands. */
    public CommandLine model() {
        var spec = CommandSpec.create();
        spec.usageMessage()
                .header(summary)
                .description(description)
                .synopsisSubcommandLabel("COMMAND [OPTIONS]")
                .footer("", "Run '" + name + " COMMAND --help' for the options of a command.");
        var line = Commands.model(name, spec);
        commands.forEach((command, definition) -> line.addSubcommand(
                command,
                definition instanceof CommandGroup group
                        ? group.model().setCommandName(command)
                        : Commands.model(command, definition)));
        return line;
    }

    /** Returns the list of commands. */
    public String help() {
        var outlines = new LinkedHashMap<>(commands);
        outlines.replaceAll((_, definition) -> outline(definition));
        return Commands.help(new CommandGroup(name, summary, description, outlines).model());
    }

    /** Omits the options and subcommands of a command, which the list does not show and which are slow to model. */
    private static Object outline(Object definition) {
        var spec = CommandSpec.create();
        var annotation = definition.getClass().getAnnotation(CommandLine.Command.class);
        if (definition instanceof CommandGroup group) {
            spec.usageMessage().header(group.summary());
        } else if (annotation != null && annotation.header().length > 0) {
            spec.aliases(annotation.aliases())
                    .usageMessage()
                    .header(annotation.header())
                    .hidden(annotation.hidden());
        } else {
            return definition;
        }
        return spec;
    }

    /** Returns the list of commands, followed by the help of each. */
    public String fullHelp() {
        var line = model();
        return Stream.concat(Stream.of(line), line.getSubcommands().values().stream())
                .map(Commands::help)
                .collect(Collectors.joining("\n"));
    }
}
