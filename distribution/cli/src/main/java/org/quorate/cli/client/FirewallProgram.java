package org.quorate.cli.client;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.CommandGroup;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate firewall}: the first argument is the subcommand, which a running node executes in its shell. */
public final class FirewallProgram {
    private static final String PROGRAM = "quorate firewall";

    private FirewallProgram() {}

    /** Runs a subcommand and returns its exit code. */
    public static int run(List<String> arguments) throws StartException {
        var group = group();
        if (arguments.isEmpty() || arguments.equals(List.of("--help"))) {
            System.out.print(group.help());
            return arguments.isEmpty() ? StartException.CONFIGURATION : 0;
        }
        if (arguments.getFirst().equals("--help")) { // from "quorate help firewall COMMAND"
            return run(List.of(arguments.get(1), "--help"));
        }
        var name = arguments.getFirst();
        if (!(group.commands().get(name) instanceof Subcommand command)) {
            throw StartException.usage("unknown command firewall " + name + "; see 'quorate help firewall'");
        }
        return Commands.run(PROGRAM + " " + name, command, arguments.subList(1, arguments.size()));
    }

    /** Returns all subcommands, for help, man pages and completion. */
    public static CommandGroup group() {
        var commands = new LinkedHashMap<String, Object>();
        commands.put("status", new Status());
        commands.put("compile", new Compile());
        commands.put("apply", new Apply());
        return new CommandGroup(
                PROGRAM,
                "Show and apply the firewall of a node.",
                "The rules are in firewall/cluster.fw, nodes/NODE/host.fw and firewall/ID.fw of the cluster file system.",
                commands);
    }

    private abstract static class Subcommand implements Callable<Integer> {
        @Option(
                names = "--home",
                paramLabel = "DIR",
                description = "Home directory of the node. Default: $QUORATE_HOME.")
        private @Nullable String home;

        @Option(names = "--json", description = "Print the result as JSON.")
        private boolean json;

        abstract String commandLine();

        @Override
        public final Integer call() throws StartException {
            return CommandClient.run(
                    NodeSocket.home(PROGRAM, Optional.ofNullable(home)),
                    json ? CommandClient.json(commandLine()) : commandLine(),
                    InputStream.nullInputStream(),
                    new FileOutputStream(FileDescriptor.out),
                    new FileOutputStream(FileDescriptor.err));
        }
    }

    @Command(
            header = "Show what the node enforces, and the lines that it skips.",
            description = "The exit code is 1 if the files are not enforced, were reverted or could not be loaded.")
    private static final class Status extends Subcommand {
        @Override
        String commandLine() {
            return "firewall:status";
        }
    }

    @Command(
            header = "Print the nftables rules for the current files, without loading them.",
            description = "The exit code is 1 if a line of a file has a problem.")
    private static final class Compile extends Subcommand {
        @Override
        String commandLine() {
            return "firewall:compile";
        }
    }

    @Command(header = "Apply the files again after they were reverted.")
    private static final class Apply extends Subcommand {
        @Option(names = "--force", description = "Keep the rules even if they cut this node off.")
        private boolean force;

        @Override
        String commandLine() {
            return force ? "firewall:apply --force" : "firewall:apply";
        }
    }
}
