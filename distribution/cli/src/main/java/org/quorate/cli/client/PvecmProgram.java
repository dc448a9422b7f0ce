package org.quorate.cli.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.cli.Distribution;
import org.quorate.cli.netcheck.NetcheckCommand;
import org.quorate.cli.options.CommandGroup;
import org.quorate.cli.options.Commands;
import org.quorate.cli.tree.Catalog;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.RequestCodec;
import org.quorate.provisioning.operation.LinkAddresses;

/** Dispatches {@code pvecm}. Exit code 2 means "not quorate", so every error has exit code 1. */
public final class PvecmProgram {
    private static final String NETCHECK = "netcheck";

    private static final List<String> NAMES = List.of(
            "create",
            "import",
            "token",
            "add",
            "status",
            "nodes",
            "expected",
            "explain",
            "addnode",
            "delnode",
            "leave",
            "updatecerts",
            "config",
            NETCHECK,
            "keygen",
            "sshkeys",
            "sshsetup",
            "mtunnel",
            "qdevice",
            "qdisk",
            "apiver",
            "help");

    private PvecmProgram() {}

    /**
     * Runs one command.
     *
     * @return 0 if the node is quorate, 2 if it is not, 1 on error
     */
    public static int run(List<String> given) throws StartException {
        boolean keepExitCode = false;
        try {
            var arguments =
                    new ArrayList<>(new LegacyOptions(LinkAddresses.system(), System.err::println).normalized(given));
            int index = commandIndex(arguments);
            if (index < 0) {
                var group = group(Distribution.catalog());
                System.out.print(arguments.contains("--verbose") ? group.fullHelp() : group.help());
                return arguments.contains("--help") ? 0 : StartException.ENVIRONMENT;
            }
            var name = arguments.remove(index);
            keepExitCode = name.equals(NETCHECK); // it does not report quorum, so 2 can mean a usage error
            if (name.equals(NETCHECK) && index == 0 && !hasHome(arguments) && !arguments.contains("--help")) {
                return Commands.run("quorate netcheck", new NetcheckCommand(), arguments);
            }
            return Commands.run("pvecm " + name, command(name), arguments);
        } catch (StartException e) {
            throw keepExitCode ? e : new StartException(StartException.ENVIRONMENT, e.lines());
        }
    }

    /** Returns all commands, for help, man pages and completion. */
    public static CommandGroup group(Catalog catalog) throws StartException {
        var commands = new LinkedHashMap<String, Object>();
        for (var name : NAMES) {
            commands.put(
                    name,
                    DeclaredRemoteCommand.NAMES.contains(name)
                            ? new DeclaredRemoteCommand(catalog, name)
                            : command(name));
        }
        return new CommandGroup(
                "pvecm",
                "Manage a Quorate cluster.",
                "Options may precede or follow the command. Long options may be written with one dash, and the flags of Proxmox VE's pvecm accept"
                        + " the values 0 and 1. The exit code is 0 on success, 1 on error, and 2 if the node is not quorate.",
                commands);
    }

    /** Creates one command. Unlike a table, the switch initializes only the class of that command. */
    static Callable<Integer> command(String name) throws StartException {
        if (DeclaredRemoteCommand.NAMES.contains(name)) {
            return new DeclaredRemoteCommand(Distribution.catalog(), name);
        }
        return switch (name) {
            case "create" -> new CreateCommand();
            case "add" -> new JoinCommand();
            case "leave" -> new LeaveCommand();
            case RequestCodec.WORKER_COMMAND -> new WorkerCommand();
            case "config" -> new ConfigCommand();
            case NETCHECK -> new MemberNetcheckCommand();

            case "import" -> new ImportProgram();
            case "sshkeys" -> new SshKeysProgram();
            case "sshsetup" -> new SshSetupCommand();
            case "qdevice" -> new QDeviceProgram();
            case "qdisk" -> new QdiskCommand();
            case "mtunnel" -> new TunnelProgram();
            case "keygen" -> new KeygenCommand();
            case "apiver" -> new ApiVersionCommand();
            case "help" -> new PvecmHelp();
            default ->
                throw StartException.usage("pvecm: unknown command " + name + "; 'pvecm help' lists the commands");
        };
    }

    /** Returns the index of the first argument that is neither an option nor the value of one, or -1. */
    private static int commandIndex(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            var argument = arguments.get(i);
            if (!argument.startsWith("-")) {
                return i;
            }
            if (argument.startsWith("--") && !argument.contains("=") && !PvecmFlags.has(argument.substring(2))) {
                i++;
            }
        }
        return -1;
    }

    private static boolean hasHome(List<String> arguments) {
        return NodeSocket.isGiven()
                || arguments.stream().anyMatch(argument -> argument.equals("--home") || argument.startsWith("--home="));
    }
}
