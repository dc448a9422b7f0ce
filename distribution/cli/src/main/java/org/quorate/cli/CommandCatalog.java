package org.quorate.cli;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.quorate.cli.api.PveshProgram;
import org.quorate.cli.api.PveumProgram;
import org.quorate.cli.backup.BackupCommand;
import org.quorate.cli.backup.RestoreCommand;
import org.quorate.cli.client.CorosyncTool;
import org.quorate.cli.client.CorosyncToolHelp;
import org.quorate.cli.client.DoctorCommand;
import org.quorate.cli.client.PvecmProgram;
import org.quorate.cli.client.ShellProgram;
import org.quorate.cli.client.TimelineCommand;
import org.quorate.cli.client.WaitQuorateCommand;
import org.quorate.cli.migrate.MigrateCommand;
import org.quorate.cli.netcheck.NetcheckCommand;
import org.quorate.cli.options.CommandGroup;
import org.quorate.cli.options.Commands;
import org.quorate.cli.pve.PveProgram;
import org.quorate.cli.report.ReportCommand;
import org.quorate.cli.transfer.TransferProgram;
import org.quorate.cli.tree.Branch;
import org.quorate.cli.tree.BranchModel;
import org.quorate.cli.tree.Catalog;
import org.quorate.cli.tree.Subjects;
import org.quorate.launcher.StartException;
import picocli.CommandLine;

/** The subcommands of {@code quorate}: those that run in this process, and the nouns of the {@link Catalog}. */
public final class CommandCatalog {
    /** The commands of this process that are also nouns. They take no operand, so any word after them is a verb. */
    static final Set<String> WITH_VERBS = Set.of("node", "bench");

    private static final List<String> LOCAL = List.of(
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
            "netcheck",
            "wait-quorate",
            "version",
            "help");

    /** Scopes of the shell that repeat other commands. */
    private static final Set<String> UNLISTED = Set.of("corosync", "felix", "tree");

    private static final String SUMMARY = "Run and manage the nodes of a Quorate cluster.";

    private CommandCatalog() {}

    /** Returns the names of the subcommands that are also programs in {@code bin}. */
    public static List<String> programs() {
        return Stream.of(List.of("pvecm", "pvesh", "pveum"), PveProgram.NAMES, CorosyncTool.NAMES)
                .flatMap(Collection::stream)
                .toList();
    }

    private static List<String> localNames() {
        return Stream.concat(LOCAL.stream(), tools().map(Tools::names).orElse(List.of()).stream())
                .toList();
    }

    static boolean isLocal(String name) {
        return LOCAL.contains(name) || localNames().contains(name);
    }

    /** Returns the names of all subcommands. */
    static List<String> names(Catalog catalog) {
        return Stream.of(localNames(), programs(), catalog.nouns())
                .flatMap(List::stream)
                .filter(name -> !UNLISTED.contains(name))
                .distinct()
                .toList();
    }

    /** Returns the text of {@code quorate help}, given the commands of plugins as a noun and a verb. */
    static String help(Catalog catalog, List<String> plugins) {
        var names = new ArrayList<>(names(catalog));
        names.removeIf(
                name -> !programs().contains(name) && Branch.of(catalog, name).isAlias() && !isLocal(name));
        var subjects = new StringBuilder();
        Subjects.group(names)
                .forEach((heading, group) ->
                        subjects.append("  %-21s%s\n".formatted(heading, String.join(", ", group))));
        var verbs = new TreeMap<String, List<String>>();
        plugins.stream()
                .map(command -> command.split(" ", 2))
                .forEach(words ->
                        verbs.computeIfAbsent(words[0], _ -> new ArrayList<>()).add(words[1]));
        subjects.append(verbs.isEmpty() ? "" : "\nCommands of plugins:\n");
        verbs.forEach((noun, own) -> subjects.append("  %-20s %s\n".formatted(noun, String.join(", ", own))));
        return """
    %s
    Usage: quorate COMMAND [VERB] [ARGUMENTS] [--json] [--home DIR]

    %s
    Examples:
      quorate status             Show the cluster, its votes and its members.
      quorate doctor             List what is wrong or at risk, with remedies.
      quorate fence check        Test the fence devices.
      quorate node --home DIR    Run a node in the foreground.
      quorate demo               Run a cluster on this machine.

    Run 'quorate help COMMAND' for its verbs and options. Plugins can add commands.
    """.formatted(SUMMARY, subjects);
    }

    /** Returns the model of all commands, for man pages and completion. */
    public static CommandLine model(Catalog catalog) throws StartException {
        var root = new CommandGroup(
                        "quorate",
                        SUMMARY,
                        "Unless a command states otherwise, the exit code is 0 on success, 1 on failure, and 2 for invalid arguments or configuration.",
                        Map.of())
                .model();
        for (var group : Subjects.group(names(catalog)).values()) {
            for (var name : group) {
                root.addSubcommand(name, model(catalog, name));
            }
        }
        return root;
    }

    /** Returns the model of one subcommand. */
    public static CommandLine model(Catalog catalog, String name) throws StartException {
        if (isLocal(name)) {
            var model = Commands.model(name, command(name));
            return WITH_VERBS.contains(name) ? BranchModel.withVerbs(model, Branch.of(catalog, name)) : model;
        }
        return switch (name) {
            case "pvecm" -> PvecmProgram.group(catalog).model();
            case "pvesh" -> PveshProgram.group().model();
            case "pveum" -> PveumProgram.group(catalog).model();
            default ->
                CorosyncTool.NAMES.contains(name)
                        ? Commands.model(name, CorosyncToolHelp.completionSpec(name))
                        : BranchModel.of(Branch.of(catalog, name));
        };
    }

    /** Creates a command for which {@link #isLocal} holds. The optional tools are loaded only if no built-in command has the name. */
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
            case "version" -> new VersionCommand();
            case "help" -> new HelpCommand();
            default -> tools().orElseThrow().command(Distribution.directory(), name);
        };
    }

    private static Optional<Tools> tools() {
        return ServiceLoader.load(Tools.class).findFirst();
    }
}
