package org.quorate.cli.tree;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.cli.options.Commands;
import org.quorate.cli.plugin.IndexCommand;
import org.quorate.cli.plugin.NewCommand;
import org.quorate.cli.pve.GuestTerminal;
import org.quorate.operations.declaration.CommandSyntax.Argument;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Builds the picocli model of a branch for help, man pages and completion. The model parses nothing. */
public final class BranchModel {
    private static final Argument JSON =
            new Argument(List.of("json"), "", "print the result as JSON, in the last line", false, false, List.of());
    private static final Argument HOME = new Argument(
            List.of("home"), "DIR", "home directory of the node (default: $QUORATE_HOME)", false, false, List.of());
    private static final String COMMON =
            "The commands act as root@pam on the local node. Write an option as --name VALUE, --name=VALUE or -name VALUE; a flag needs no value.";

    private BranchModel() {}

    /** Returns the model of a branch and all its commands. */
    public static CommandLine of(Branch branch) {
        var spec = CommandSpec.create().interpolateVariables(false);
        spec.usageMessage().header(escape(branch.summary())).hidden(branch.isAlias());
        if (!branch.variants().isEmpty()) {
            describe(spec, branch);
        } else if (branch.words().equals(List.of(NounProgram.STATUS))) {
            spec.usageMessage()
                    .description(
                            "Without a command, this is 'pvecm status'. The exit code is 2 if the node is not quorate.");
            List.of(JSON, HOME).forEach(option -> addOption(spec, option));
        } else {
            spec.usageMessage().description(COMMON).customSynopsis(branch.name() + " COMMAND [OPTIONS]");
        }
        return withVerbs(Commands.model(branch.words().getLast(), spec), branch);
    }

    /** Adds the commands of a branch to a model. */
    public static CommandLine withVerbs(CommandLine model, Branch branch) {
        for (var verb : branch.verbs()) {
            model.addSubcommand(verb, of(branch.child(verb)));
            model.getCommandSpec()
                    .usageMessage()
                    .footer("", "Run '" + branch.name() + " COMMAND --help' for the options of a command.");
        }
        if (branch.words().equals(List.of("plugin"))) {
            model.addSubcommand("new", Commands.model("new", new NewCommand()));
            model.addSubcommand("index", Commands.model("index", new IndexCommand()));
        }
        return model;
    }

    private static void describe(CommandSpec spec, Branch branch) {
        var variants = branch.variants().stream().map(Catalog.Entry::syntax).toList();
        var command = (branch.isInProgram() ? "" : "quorate ")
                + String.join(" ", branch.words().subList(0, 2));
        var details = variants.stream()
                .map(syntax -> Branch.sentence(syntax.description()))
                .distinct()
                .flatMap(String::lines)
                .filter(line -> !Branch.sentence(line).equals(branch.summary()))
                .collect(Collectors.joining(" "));
        spec.usageMessage()
                .customSynopsis(variants.stream()
                        .map(syntax -> command + escape(syntax.synopsis()))
                        .collect(Collectors.joining("\n       "))
                        .split("\n", -1));
        if (!details.isEmpty()) {
            spec.usageMessage().description(escape(details));
        }
        for (var operand : variants.getLast().operands()) {
            spec.addPositional(PositionalParamSpec.builder()
                    .index(String.valueOf(spec.positionalParameters().size()))
                    .paramLabel(operand.label())
                    .description(description(operand))
                    .completionCandidates(operand.choices())
                    .build());
        }
        variants.forEach(syntax -> syntax.options().forEach(option -> addOption(spec, option)));
        if (!GuestTerminal.connects(branch.words())) {
            addOption(spec, JSON);
        }
        addOption(spec, HOME);
    }

    private static void addOption(CommandSpec spec, Argument option) {
        if (option.spellings().stream().anyMatch(spec.optionsMap()::containsKey)) {
            return;
        }
        var builder =
                OptionSpec.builder(option.spellings().toArray(String[]::new)).description(description(option));
        if (!option.isFlag()) {
            builder.type(String.class).paramLabel(option.label()).completionCandidates(option.choices());
        }
        spec.addOption(builder.build());
    }

    private static String description(Argument argument) {
        boolean named = argument.choices().stream().allMatch(argument.description()::contains);
        return escape(argument.description() + (named ? "" : "; one of " + String.join(", ", argument.choices())));
    }

    /** Texts in picocli are format strings. */
    private static String escape(String text) {
        return text.replace("%", "%%");
    }
}
