package org.quorate.shell.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.felix.gogo.jline.Shell;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Component;
import org.quorate.operations.OperationIndex;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.shell.guard.GuardedCommand;
import org.quorate.shell.names.NounCommand;
import org.quorate.shell.names.ShortNameSession;
import org.quorate.shell.result.CommandHelp;
import org.quorate.shell.result.ExitCodes;
import org.quorate.shell.result.Json;
import org.quorate.shell.result.JsonText;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Table;

/** What concerns the session itself. */
@Component(service = SessionCommands.class)
@GogoCommand(
        scope = "shell",
        function = {"help", "json", "exit"})
public final class SessionCommands {
    /** Session variable with the {@link Runnable} that ends the session. */
    public static final String LEAVE = ".quorate.leave";

    /** Of all bundles, plugins included, as far as they say what they do. */
    @Descriptor("Lists the commands by scope")
    public List<HelpOverview.Entry> help(CommandSession session) {
        return describe(session, command -> !command.contains(":__")).stream()
                .map(help -> new HelpOverview.Entry(help.command(), help.description()))
                .toList();
    }

    /** Returns the selected commands that have a description, sorted by name. */
    static List<CommandHelp> describe(CommandSession session, Predicate<String> selected) {
        var help = new ArrayList<CommandHelp>();
        Set<String> commands = new TreeSet<>(Shell.getCommands(session));
        for (String command : commands) {
            String description = selected.test(command) ? description(session, command) : "";
            if (!description.isEmpty()) {
                help.add(new CommandHelp(command, description));
            }
        }
        return help;
    }

    /** A scope takes precedence over a short name. With a final colon, the name is only a scope. */
    @Descriptor("Describes the commands of a noun, or shows the arguments and options of a command")
    public String help(
            CommandSession session,
            @Descriptor("a noun, a command, or --all for all nouns") String subject,
            @Descriptor("the verb, and further words of the command") String... verbs)
            throws CommandFailedException {
        var name = String.valueOf(subject);
        if (verbs.length > 0) {
            return name.equals(NounCommand.PROGRAM)
                    ? help(session, verbs[0], Arrays.copyOfRange(verbs, 1, verbs.length))
                    : describe(
                            session,
                            Stream.concat(Stream.of(name.split(":", 2)), Stream.of(verbs))
                                    .toList());
        }
        var command = ShortNameSession.commandOf(session, name);
        var prefix = name.equals("--all") ? "" : name.replaceFirst(":?$", ":");
        var scope = Shell.getCommands(session).stream()
                .filter(other -> other.startsWith(prefix) && !other.contains(":__"))
                .sorted()
                .toList();
        if (!scope.isEmpty()) {
            return table(session, scope)
                    + (command instanceof GuardedCommand guarded
                            ? "\n\nAs a short name, '" + name + "' is " + guarded.name() + "; see 'help "
                                    + guarded.name() + "'."
                            : "");
        }
        return switch (command) {
            case GuardedCommand guarded -> (guarded.description() + "\n" + guarded.usage()).strip();
            case Function _ -> "'" + name + "' is part of the shell language; '" + name + " --help' shows its usage";
            case null, default ->
                throw new CommandFailedException("command not found: " + name + "; 'help' lists the commands");
        };
    }

    /** Describes the commands that begin with the words; or else the one whose operands the last words are. */
    private static String describe(CommandSession session, List<String> words) throws CommandFailedException {
        var name = words.get(0) + ":" + words.get(1);
        var spelled = name.replace(':', ' ');
        if (!(session.get(name) instanceof GuardedCommand command)) {
            throw new CommandFailedException(OperationIndex.INSTALLED
                    .absence(name)
                    .orElse("command not found: " + spelled + "; 'help' lists the commands"));
        }
        var selected = command.declared().stream()
                .filter(syntax -> Collections.indexOfSubList(syntax.words(), words) == 0)
                .sorted(Comparator.comparing(syntax -> String.join(" ", syntax.words())))
                .toList();
        if (selected.size() == 1) {
            return selected.getFirst().description() + "\n"
                    + selected.getFirst().usage(spelled);
        }
        if (selected.isEmpty()) {
            return words.size() > 2
                    ? describe(session, words.subList(0, words.size() - 1))
                    : (command.description() + "\n" + command.usage().replace(name, spelled)).strip();
        }
        var table = new Table("Command", "Description");
        selected.forEach(syntax -> table.row(String.join(" ", syntax.words()), syntax.summary()));
        return table.toString().stripTrailing();
    }

    /** {@code json (COMMAND)}: of whatever a command answers. */
    @Descriptor("Prints the result of a command as JSON: json (COMMAND)")
    public JsonText json(@Descriptor("result of the command") Object result) {
        return new JsonText(ExitCodes.of(result), Json.of(result));
    }

    /** Has no effect outside a prompt. */
    @Descriptor("Ends the session; the node keeps running")
    public void exit(CommandSession session) {
        if (session.get(LEAVE) instanceof Runnable leave) {
            leave.run();
        }
    }

    private static String table(CommandSession session, List<String> commands) {
        var table = new Table("Command", "Description");
        for (var command : commands) {
            var declared = session.get(command) instanceof GuardedCommand guarded
                    ? guarded.declared()
                    : List.<CommandSyntax>of();
            if (declared.isEmpty()) {
                var text = description(session, command);
                table.row(
                        command,
                        text.isEmpty()
                                ? OperationIndex.INSTALLED.absence(command).orElse("")
                                : text);
            }
            declared.stream()
                    .sorted(Comparator.comparing(syntax -> String.join(" ", syntax.words())))
                    .forEach(syntax ->
                            table.row(String.join(" ", syntax.words()).replaceFirst(" ", ":"), syntax.summary()));
        }
        return table.toString().stripTrailing();
    }

    private static String description(CommandSession session, String command) {
        return switch (session.get(command)) {
            case GuardedCommand guarded ->
                guarded.description().lines().findFirst().orElse("");
            case null -> "";
            default -> ShellBuiltins.description(command);
        };
    }
}
