package org.quorate.cli.pve;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.cli.options.CommandGroup;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The subcommands of a program, from the resource {@code PROGRAM.txt}. Empty lines separate its paragraphs:
 *
 * <pre>
 * Summary of the program[; the alternative to the unsupported subcommands].
 * Proxmox VE's subcommands that Quorate does not support
 *
 * COMMAND OPERANDS | Summary.
 * --OPTION [LABEL] | Description.
 * Any other line is a paragraph of the description.
 * </pre>
 */
record Manual(String program, String summary, List<String> unsupported, Map<String, List<String>> commands) {
    private static final String SEPARATOR = " \\| ";
    private static final String COMMON = "Acts as root@pam on the local node, for anyone who may use its shell socket."
            + " Write options as --name value, --name=value or -name value; a boolean option needs no value."
            + " The exit code is 0 on success, 1 on failure, and 2 for invalid arguments.";

    static Manual of(String program) {
        var paragraphs = List.of(read(program).split("\n\n", -1));
        var head = paragraphs.getFirst().lines().toList();
        var commands = new LinkedHashMap<String, List<String>>();
        for (var paragraph : paragraphs.subList(1, paragraphs.size())) {
            commands.put(paragraph.split(" ", 2)[0], paragraph.lines().toList());
        }
        var unsupported = String.join(" ", head.subList(1, head.size()));
        return new Manual(program, head.getFirst(), List.of(unsupported.split(" ", -1)), commands);
    }

    private static String read(String program) {
        try (var text = Objects.requireNonNull(Manual.class.getResourceAsStream(program + ".txt"), program)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Refuses a name that is not a subcommand. */
    void require(String command) throws StartException {
        if (commands.containsKey(command)) {
            return;
        }
        var valid = "; the commands are " + String.join(", ", commands.keySet());
        var alternative = summary.contains(";") ? summary.substring(summary.indexOf(';')) : "";
        throw unsupported.contains(command)
                ? StartException.environment(
                        program + " " + command + ": Quorate does not support this command" + valid + alternative)
                : StartException.usage(program + ": unknown command " + command + valid);
    }

    String help(String command) {
        return Commands.help(
                Commands.model(program + " " + command, spec(Objects.requireNonNull(commands.get(command)))));
    }

    CommandGroup group() {
        var specs = new LinkedHashMap<String, Object>();
        commands.forEach((name, lines) -> specs.put(name, spec(lines)));
        return new CommandGroup(program, summary, COMMON, specs);
    }

    private CommandSpec spec(List<String> lines) {
        var spec = CommandSpec.create();
        var description = new ArrayList<String>();
        for (var line : lines.subList(1, lines.size())) {
            if (line.startsWith("--")) {
                spec.addOption(option(line));
            } else {
                description.add(line);
            }
        }
        var title = lines.getFirst().split(SEPARATOR, 2);
        if (!GuestTerminal.COMMANDS.contains(program + " " + title[0].split(" ", 2)[0])) {
            spec.addOption(option("--json | Print the result as JSON, in the last line."));
        }
        spec.addOption(option("--home DIR | Home directory of the node. Default: $QUORATE_HOME."));
        spec.usageMessage()
                .header(title[1])
                .customSynopsis(program + " " + (title[0].contains("[OPTIONS]") ? title[0] : title[0] + " [OPTIONS]"))
                .description(description.toArray(String[]::new));
        return spec;
    }

    private static OptionSpec option(String line) {
        var columns = line.split(SEPARATOR, 2);
        var name = columns[0].split(" ", 2);
        var option = OptionSpec.builder(name[0]).description(columns[1]);
        return (name.length == 1 ? option : option.type(String.class).paramLabel(name[1])).build();
    }
}
