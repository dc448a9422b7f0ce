package org.quorate.cli.options;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.launcher.StartException;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/** Parses and runs picocli commands with the conventions that all Quorate programs share. */
public final class Commands {
    private static final int HELP_WIDTH = 100;
    private static final int OPTION_COLUMN_WIDTH = 32;

    static {
        // No command uses these types, and loading them slows every start.
        System.setProperty("picocli.converters.excludes", "java\\.sql\\..*,java\\.time\\..*");
        System.setProperty("picocli.disable.closures", "true");
    }

    private Commands() {}

    /**
     * Builds the model of one command and adds {@code --help} to it.
     *
     * @param name the full name for help and messages, such as {@code quorate node} or {@code pvecm add}
     * @param command an instance of a class annotated with {@link CommandLine.Command}
     */
    public static CommandLine model(String name, Object command) {
        var line = new CommandLine(command)
                .setCommandName(name)
                .setExpandAtFiles(false)
                .setPosixClusteredShortOptionsAllowed(false)
                .setAllowOptionsAsOptionParameters(true)
                .setOverwrittenOptionsAllowed(true) // flags may repeat; UsageErrors rejects repeated values
                .setUnmatchedArgumentsAllowed(true) // reported by UsageErrors
                .setUsageHelpWidth(HELP_WIDTH)
                .setUsageHelpLongOptionsMaxWidth(OPTION_COLUMN_WIDTH)
                .registerConverter(
                        Path.class, text -> Path.of(text).toAbsolutePath().normalize());
        if (command instanceof CommandLine.IModelTransformer declared) {
            declared.transform(line.getCommandSpec());
        }
        line.getCommandSpec()
                .addOption(OptionSpec.builder("--help")
                        .usageHelp(true)
                        .description("Show this help and exit.")
                        .build())
                .usageMessage()
                .sortOptions(false)
                .sortSynopsis(false);
        return line;
    }

    /** Adds an operand after those that the command has. */
    public static void addOperand(CommandSpec spec, String label, boolean required, String description) {
        spec.addPositional(PositionalParamSpec.builder()
                .index(String.valueOf(spec.positionalParameters().size()))
                .paramLabel(label)
                .arity(required ? "1" : "0..1")
                .required(required)
                .description(description)
                .build());
    }

    /** Adds an option; an empty label means that it takes no value. */
    public static void addOption(CommandSpec spec, String name, String label, String description) {
        var option = OptionSpec.builder("--" + name).description(description);
        spec.addOption((label.isEmpty() ? option : option.type(String.class).paramLabel(label)).build());
    }

    /**
     * Fills the annotated fields of a command without running it.
     *
     * @return {@code command}
     * @throws StartException with exit code 2 if the arguments are invalid
     */
    public static <T> T parse(String name, T command, List<String> arguments) throws StartException {
        parse(model(name, command), arguments);
        return command;
    }

    /**
     * Parses the arguments and runs the command, or prints its help if {@code --help} is given.
     *
     * @return the exit code
     * @throws StartException if the arguments are invalid or the command fails
     */
    public static int run(String name, Callable<Integer> command, List<String> arguments) throws StartException {
        var line = model(name, command);
        parse(line, arguments);
        if (line.isUsageHelpRequested()) {
            System.out.print(help(line));
            return 0;
        }
        try {
            return command.call();
        } catch (StartException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(name + " failed", e);
        }
    }

    /** Returns the help of a command as plain text. */
    public static String help(CommandLine line) {
        return line.getUsageMessage(Ansi.OFF);
    }

    private static void parse(CommandLine line, List<String> arguments) throws StartException {
        try {
            line.parseArgs(arguments.toArray(String[]::new));
        } catch (ParameterException e) {
            if (!line.isUsageHelpRequested()) {
                throw new UsageErrors(line).translate(e);
            }
        }
        if (!line.isUsageHelpRequested()) {
            new UsageErrors(line).check();
        }
    }
}
