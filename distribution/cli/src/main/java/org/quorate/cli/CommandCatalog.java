package org.quorate.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import org.quorate.cli.api.PveshProgram;
import org.quorate.cli.api.PveumProgram;
import org.quorate.cli.backup.BackupCommand;
import org.quorate.cli.backup.RestoreCommand;
import org.quorate.cli.client.CorosyncTool;
import org.quorate.cli.client.CorosyncToolHelp;
import org.quorate.cli.client.DoctorCommand;
import org.quorate.cli.client.FirewallProgram;
import org.quorate.cli.client.PvecmProgram;
import org.quorate.cli.client.ShellProgram;
import org.quorate.cli.client.TimelineCommand;
import org.quorate.cli.client.WaitQuorateCommand;
import org.quorate.cli.migrate.MigrateCommand;
import org.quorate.cli.netcheck.NetcheckCommand;
import org.quorate.cli.options.CommandGroup;
import org.quorate.cli.plugin.PluginProgram;
import org.quorate.cli.pve.PveProgram;
import org.quorate.cli.report.ReportCommand;
import org.quorate.cli.transfer.TransferProgram;
import org.quorate.launcher.StartException;

/** The subcommands of {@code quorate}. */
public final class CommandCatalog {
    private CommandCatalog() {}

    /** Returns all commands, for help, man pages and completion. */
    public static CommandGroup group() throws StartException {
        var commands = new LinkedHashMap<String, Object>();
        for (var name : List.of(
                "node",
                "shell",
                "export",
                "import",
                "backup",
                "restore",
                "migrate",
                "report",
                "doctor",
                "timeline",
                "netcheck")) {
            commands.put(name, command(name));
        }
        commands.put("wait-quorate", command("wait-quorate"));
        commands.put("plugin", PluginProgram.group());
        commands.put("firewall", FirewallProgram.group());
        commands.put("pvecm", PvecmProgram.group());
        commands.put("pvesh", PveshProgram.group());
        commands.put("pveum", PveumProgram.group());
        PveProgram.NAMES.forEach(name -> commands.put(name, PveProgram.group(name)));
        CorosyncTool.NAMES.forEach(name -> commands.put(name, CorosyncToolHelp.completionSpec(name)));
        for (var name : tools().map(Tools::names).orElse(List.of())) {
            commands.put(name, command(name));
        }
        commands.put("version", command("version"));
        commands.put("help", command("help"));
        return new CommandGroup(
                "quorate",
                "Run and manage the nodes of a Quorate cluster.",
                "Unless a command states otherwise, the exit code is 0 on success, 1 on failure, and 2 for invalid arguments or configuration.",
                commands);
    }

    /** Creates one picocli command. The optional tools are loaded only if no built-in command has the name. */
    static Callable<Integer> command(String name) throws StartException {
        return switch (name) {
            case "node" -> new NodeCommand();
            case "wait-quorate" -> new WaitQuorateCommand();
            case "shell" -> new ShellProgram();
            case "export", "import" -> TransferProgram.of(name);
            case "doctor" -> new DoctorCommand();
            case "backup" -> new BackupCommand();
            case "restore" -> new RestoreCommand();
            case "migrate" -> new MigrateCommand();
            case "report" -> new ReportCommand();
            case "timeline" -> new TimelineCommand();
            case "netcheck" -> new NetcheckCommand();
            case "version", "--version" -> new VersionCommand();
            case "help", "--help", "-h" -> new HelpCommand();
            default ->
                tools().filter(tools -> tools.names().contains(name))
                        .orElseThrow(() -> StartException.usage("unknown command " + name + "; see 'quorate help'"))
                        .command(Distribution.directory(), name);
        };
    }

    private static Optional<Tools> tools() {
        return ServiceLoader.load(Tools.class).findFirst();
    }
}
