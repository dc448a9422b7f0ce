package org.quorate.cli.api;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;
import org.quorate.cli.options.CommandGroup;
import org.quorate.cli.options.Commands;
import org.quorate.cli.tree.Branch;
import org.quorate.cli.tree.Subjects;
import org.quorate.launcher.StartException;
import org.quorate.operations.declaration.CommandSyntax;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Builds the picocli models from which help, man pages and completion are generated. */
final class Help {
    static final String COMMON = "Acts as root@pam for anyone who may use the node's shell socket."
            + " Options are the API's parameters. Give --password without a value: it is prompted for, or read from standard input."
            + " The exit code is 0 on success, 1 on failure, and 2 for invalid arguments.";

    private Help() {}

    /** Returns the model of declared commands. */
    static CommandGroup group(Branch branch, String summary) {
        var commands = new LinkedHashMap<String, Object>();
        for (var verb : branch.verbs()) {
            var child = branch.child(verb);
            commands.put(
                    verb,
                    child.variants().isEmpty()
                            ? group(child, Subjects.summary(verb).orElseGet(child::summary))
                            : declared(child.variants().getFirst().syntax()));
        }
        return new CommandGroup(String.join(" ", branch.words()), summary, COMMON, commands);
    }

    private static CommandSpec declared(CommandSyntax syntax) {
        var spec = command(syntax.summary());
        spec.usageMessage().description(syntax.description().lines().skip(1).toArray(String[]::new));
        syntax.operands()
                .forEach(operand ->
                        Commands.addOperand(spec, operand.label(), operand.required(), operand.description()));
        syntax.options()
                .forEach(option -> Commands.addOption(spec, option.name(), option.label(), option.description()));
        return withCommonOptions(spec);
    }

    static CommandSpec command(String summary) {
        var spec = CommandSpec.create();
        spec.usageMessage().header(summary);
        return spec;
    }

    static CommandSpec withCommonOptions(CommandSpec spec) {
        Commands.addOption(spec, "home", "DIR", "Home directory of the node. Default: $QUORATE_HOME.");
        spec.addOption(OptionSpec.builder("--output-format")
                .type(String.class)
                .paramLabel("FORMAT")
                .completionCandidates(Output.FORMATS)
                .description("text (default), json, json-pretty or yaml.")
                .build());
        Commands.addOption(spec, "json", "", "The same as --output-format json.");
        Commands.addOption(spec, "noborder", "", "Print tables without borders.");
        Commands.addOption(spec, "noheader", "", "Print tables without the header.");
        Commands.addOption(spec, "quiet", "", "Do not print the result.");
        return spec;
    }

    /** Prints the help of the command that the words name, if the arguments ask for it or are empty; returns whether it did. */
    static boolean printIfRequested(Arguments arguments, List<String> words, Supplier<CommandGroup> group)
            throws StartException {
        boolean named = !words.isEmpty() && words.getFirst().equals("help");
        if (!arguments.takeFlag("help") && !arguments.takeFlag("h") && !named && !words.isEmpty()) {
            return false;
        }
        var command = group.get().model();
        for (var word : words.subList(named ? 1 : 0, words.size())) {
            if (!command.getSubcommands().isEmpty() && !command.getSubcommands().containsKey(word)) {
                throw arguments.error("unknown command " + word + "; valid commands are "
                        + String.join(", ", command.getSubcommands().keySet()));
            }
            command = command.getSubcommands().getOrDefault(word, command);
        }
        System.out.print(Commands.help(command));
        return true;
    }
}
