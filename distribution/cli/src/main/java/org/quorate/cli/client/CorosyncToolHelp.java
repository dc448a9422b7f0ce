package org.quorate.cli.client;

import java.util.Set;
import org.quorate.shell.corosync.Options.Syntax;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Describes the corosync tools for {@code --help} and completion. The node parses their options and prints the {@code -h} text. */
public final class CorosyncToolHelp {
    /** A corosync 2 option without effect, and the internal letter of {@code --force}. */
    private static final Set<String> UNDOCUMENTED = Set.of("-r", "-F");

    private CorosyncToolHelp() {}

    /** Returns the model for {@code --help}, with the options that Quorate adds to the tool. */
    public static CommandSpec spec(String name) {
        var spec = CommandSpec.forAnnotatedObject(new PvecmOptions());
        spec.usageMessage()
                .header(summary(name))
                .customSynopsis(name + " [--home=DIR] [--json] [OPTIONS]")
                .description("Accepts the options of corosync's " + name + "; -h lists them and needs a running node.");
        return spec;
    }

    /** Returns the model for completion, which also has the names of corosync's options. */
    public static CommandSpec completionSpec(String name) {
        var spec = spec(name);
        Syntax.ALL.stream()
                .filter(syntax -> syntax.name().equals(name))
                .flatMap(syntax -> syntax.words().stream())
                .filter(option -> !UNDOCUMENTED.contains(option))
                .forEach(option -> spec.addOption(OptionSpec.builder(option).build()));
        return spec;
    }

    private static String summary(String name) {
        return switch (name) {
            case "corosync-cfgtool" -> "Show link status and control nodes.";
            case "corosync-quorumtool" -> "Show and change votes and quorum.";
            case "corosync-cmapctl" -> "Read and write configuration and state keys.";
            default -> throw new IllegalArgumentException(name);
        };
    }
}
