package org.quorate.cli;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import org.quorate.cli.client.CorosyncTool;
import org.quorate.cli.client.PvecmProgram;
import org.quorate.cli.client.ShellProgram;
import org.quorate.cli.netcheck.NetcheckProgram;
import org.quorate.cli.options.Commands;
import org.quorate.cli.transfer.TransferProgram;
import org.quorate.launcher.NodeProgram;
import org.quorate.launcher.StartException;

/** The program {@code quorate}: the first word is the command. */
public final class Main {
    /** In the environment of a program that a node runs as a task: its last line says how it ended, as with Proxmox VE's workers. */
    private static final String TASK = "QUORATE_TASK";

    private Main() {}

    /** Ends the process with the exit code of the command. */
    public static void main(String[] words) {
        int code;
        var reason = "";
        var terminal = System.err;
        try {
            code = run(Arrays.asList(words));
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
        terminal.println("quorate: " + line);
        if (System.err != terminal) {
            System.err.println("quorate: " + line);
        }
    }

    /** Runs a command and returns its exit code. */
    public static int run(List<String> words) throws StartException {
        String command = words.isEmpty() ? "help" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        if (rest.contains("--help") && Help.has(command) && !command.equals("pvecm")) { // that has help of its own
            return print(Help.of(command));
        }
        return switch (command) {
            case "node" -> NodeProgram.run(distribution(), rest);
            case "shell" -> ShellProgram.run(rest);
            case "pvecm" -> PvecmProgram.run(rest);
            case "corosync-cfgtool", "corosync-quorumtool", "corosync-cmapctl" -> CorosyncTool.run(command, rest);
            case "export", "import" -> TransferProgram.run(command, rest);
            case "netcheck" -> NetcheckProgram.run(rest);
            case "help", "--help", "-h" -> print(Help.ALL);
            default -> tool(command, rest);
        };
    }

    private static int tool(String name, List<String> arguments) throws StartException {
        var tools = ServiceLoader.load(Tools.class)
                .findFirst()
                .orElseThrow(() -> StartException.usage("unknown command " + name + "; see 'quorate help'"));
        return tools.names().contains(name)
                ? Commands.run("quorate " + name, tools.command(distribution(), name), arguments)
                : tools.run(distribution(), name, arguments);
    }

    private static int print(String help) {
        System.out.print(help);
        return 0;
    }

    /** The folder that has {@code bin}, {@code lib} and {@code system}; the script in {@code bin} knows it. */
    private static Path distribution() throws StartException {
        String folder = System.getProperty("quorate.distribution");
        if (folder == null) {
            throw StartException.environment("quorate.distribution is not set; start with bin/quorate");
        }
        return Path.of(folder);
    }
}
