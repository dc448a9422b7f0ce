package org.quorate.cli;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.cli.api.PveshProgram;
import org.quorate.cli.api.PveumProgram;
import org.quorate.cli.client.CorosyncTool;
import org.quorate.cli.client.PvecmProgram;
import org.quorate.cli.options.Commands;
import org.quorate.cli.plugin.IndexCommand;
import org.quorate.cli.plugin.NewCommand;
import org.quorate.cli.pve.PveProgram;
import org.quorate.cli.tree.NounProgram;
import org.quorate.launcher.StartException;
import org.quorate.pve.formats.Spelling;

/** The program {@code quorate}: the first argument is the command. */
public final class Main {
    /** In the environment of a program that a node runs as a task: its last line says how it ended, as with Proxmox VE's workers. */
    private static final String TASK = "QUORATE_TASK";

    private Main() {}

    /** Ends the process with the exit code of the command. */
    public static void main(String[] arguments) {
        int code;
        var reason = "";
        var terminal = System.err;
        try {
            code = run(Arrays.asList(arguments));
        } catch (StartException e) {
            for (String line : e.lines()) {
                report(terminal, line);
            }
            code = e.exitCode();
            reason = e.lines().getFirst();
        } catch (OutOfMemoryError _) {
            reason = "the input does not fit into memory; check that the right files are named";
            report(terminal, reason);
            code = StartException.ENVIRONMENT;
        }
        if (System.getenv(TASK) != null) {
            System.out.println(code == 0 ? "TASK OK" : "TASK ERROR: " + reason);
        }
        System.out.flush();
        System.exit(code);
    }

    /** A node redirects {@code System.err} into its log; the operator must see why it did not start in both places. */
    private static void report(PrintStream terminal, String line) {
        var text = line.startsWith("quorate ") ? line : "quorate: " + line;
        terminal.println(text);
        if (System.err != terminal) {
            System.err.println(text);
        }
    }

    /** Runs a command and returns its exit code. */
    public static int run(List<String> arguments) throws StartException {
        String command = arguments.isEmpty() ? "help" : arguments.getFirst();
        List<String> rest = arguments.isEmpty() ? arguments : arguments.subList(1, arguments.size());
        if (command.matches("[a-z][\\w-]*:[a-z][\\w-]*")) { // as the messages of a node spell commands
            return run(Stream.concat(Stream.of(command.split(":", 2)), rest.stream())
                    .toList());
        }
        if (rest.equals(List.of("--version")) && CommandCatalog.programs().contains(command)) {
            return new VersionCommand().call();
        }
        return switch (command) {
            case "pvecm" -> PvecmProgram.run(rest);
            case "pvesh" -> PveshProgram.run(rest);
            case "pveum" -> PveumProgram.run(rest);
            case "--version" -> run("version", rest);
            case "--help", "-h" -> run("help", rest);
            case "corosync-cfgtool", "corosync-quorumtool", "corosync-cmapctl" -> CorosyncTool.run(command, rest);
            default -> run(command, rest);
        };
    }

    private static int run(String command, List<String> rest) throws StartException {
        var name = "quorate " + command;
        var verb = rest.isEmpty() || rest.getFirst().startsWith("-") ? "" : rest.getFirst();
        if (command.equals("plugin") && (verb.equals("new") || verb.equals("index"))) {
            return Commands.run(
                    name + " " + verb,
                    verb.equals("new") ? new NewCommand() : new IndexCommand(),
                    rest.subList(1, rest.size()));
        }
        boolean hasVerbs = CommandCatalog.WITH_VERBS.contains(command);
        if (PveProgram.NAMES.contains(command) || !CommandCatalog.isLocal(command) || (hasVerbs && !verb.isEmpty())) {
            var catalog = Distribution.catalog();
            return new NounProgram(catalog, command, rest)
                    .run()
                    .orElseThrow(() -> StartException.usage("unknown command " + command + "; see 'quorate help'"
                            + (command.startsWith("-")
                                    ? "; options follow the command"
                                    : Spelling.hint(command, CommandCatalog.names(catalog)))));
        }
        if (hasVerbs && rest.equals(List.of("--help"))) {
            System.out.print(Commands.help(
                    CommandCatalog.model(Distribution.catalog(), command).setCommandName(name)));
            return 0;
        }
        return command.equals("node")
                ? NodeCommand.run(rest, System.getProperty("quorate.options.file"))
                : Commands.run(name, CommandCatalog.command(command), rest);
    }
}
