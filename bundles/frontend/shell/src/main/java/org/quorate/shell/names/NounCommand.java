package org.quorate.shell.names;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.felix.gogo.jline.Shell;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.operations.OperationIndex;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.shell.command.Operator;
import org.quorate.shell.guard.GuardedCommand;
import org.quorate.shell.result.ExitCodes;
import org.quorate.shell.result.Json;
import org.quorate.shell.result.JsonText;
import org.quorate.spi.command.CommandFailedException;

/**
 * Runs {@code NOUN VERB} and {@code quorate NOUN VERB} as {@code NOUN:VERB}.
 *
 * <p>Some nouns are also released short names: {@code group add} was {@code ha:group add}. A script keeps that meaning, unless the
 * statement begins with {@code quorate}. At the prompt, a noun with one of its verbs always means what it means outside the shell.
 *
 * @param shortName the command that the noun stands for as a short name
 */
public record NounCommand(ShortNameSession session, String noun, Optional<Object> shortName) implements Function {
    /** The name of the program, which may precede a command. */
    public static final String PROGRAM = "quorate";

    /** The session variable that is true in an interactive session. */
    public static final String AT_PROMPT = ".quorate.prompt";

    private static final int USAGE = 2;
    private static final String JSON = "--json";
    private static final Set<String> HELP = Set.of("--help", "-help", "-h");

    /** The commands of the program that have no verb, and that the shell can run. */
    private static final Map<String, String> VERBLESS = Map.of(
            "status", "pvecm:status",
            "doctor", "health:doctor",
            "timeline", "events:timeline",
            "help", "shell:help",
            "corosync-cfgtool", "corosync:corosync-cfgtool",
            "corosync-cmapctl", "corosync:corosync-cmapctl",
            "corosync-quorumtool", "corosync:corosync-quorumtool");

    /** Returns the scopes that have commands for users, sorted. */
    public static Set<String> nouns(CommandSession session) {
        return commands(session)
                .map(command -> command.substring(0, command.indexOf(':')))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the verbs of a noun, sorted. */
    public static List<String> verbs(CommandSession session, String noun) {
        return commands(session)
                .filter(command -> command.startsWith(noun + ":"))
                .map(command -> command.substring(noun.length() + 1))
                .sorted()
                .toList();
    }

    private static Stream<String> commands(CommandSession session) {
        return Shell.getCommands(session).stream().filter(command -> command.contains(":") && !command.contains(":__"));
    }

    /** Returns whether a word is a noun, also of a feature that is not running. */
    static boolean isNoun(CommandSession session, String word) {
        var prefix = word + ":";
        return word.equals(PROGRAM)
                || Stream.concat(
                                commands(session),
                                OperationIndex.INSTALLED.entries().stream().map(OperationIndex.Entry::name))
                        .anyMatch(command -> command.startsWith(prefix) && !command.contains(":__"));
    }

    @Override
    public @Nullable Object execute(CommandSession caller, List<Object> arguments) throws Exception {
        var released = released(arguments);
        if (released.isPresent()) {
            explain(released.get().function(), arguments);
            return released.get().function().execute(caller, arguments);
        }
        var words = words(arguments);
        int operands = texts(words).contains("--") ? texts(words).indexOf("--") : words.size();
        var options = texts(words.subList(0, operands));
        if (options.stream().anyMatch(option -> option.equals("--home") || option.startsWith("--home="))) {
            throw new CommandFailedException(
                    "--home does not apply in the shell, which belongs to one node; omit the option", USAGE);
        }
        if (options.stream().anyMatch(HELP::contains)
                || (options.indexOf("help") == 1 && withVerb(words).isEmpty())) {
            return help(
                    caller,
                    options.stream()
                            .filter(word -> !word.equals("help") && !word.startsWith("-"))
                            .toList());
        }
        words.subList(0, operands).removeIf(word -> JSON.equals(String.valueOf(word)));
        var call = outside(words);
        if (call.isEmpty()) {
            return unknown(caller, texts(words));
        }
        var result = call.get().function().execute(caller, call.get().arguments());
        return options.contains(JSON) ? new JsonText(ExitCodes.of(result), Json.of(result)) : result;
    }

    /** A script that looks a short name up, and compares it with a full name, sees the same text for both. */
    @Override
    public String toString() {
        return shortName.map(Object::toString).orElse(noun);
    }

    /** Returns the command that the arguments select. */
    Optional<CommandCall> select(List<?> arguments) {
        return released(arguments).or(() -> outside(words(arguments)));
    }

    /** Returns the words as they would follow {@code quorate}. */
    private List<Object> words(List<?> arguments) {
        var words = new ArrayList<Object>(arguments);
        if (!noun.equals(PROGRAM)) {
            words.addFirst(noun);
        }
        return words;
    }

    private static List<String> texts(List<?> words) {
        return words.stream().map(String::valueOf).toList();
    }

    private Optional<CommandCall> outside(List<Object> words) {
        if (words.isEmpty()) {
            return Optional.empty();
        }
        var first = String.valueOf(words.getFirst());
        if (first.contains(":")) {
            return call(first, words, 1);
        }
        return withVerb(words)
                .or(() -> Optional.ofNullable(VERBLESS.get(first))
                        .filter(_ -> words.size() == 1
                                || !isNoun(session, first)
                                || String.valueOf(words.get(1)).startsWith("-"))
                        .flatMap(name -> call(name, words, 1)));
    }

    private Optional<CommandCall> withVerb(List<Object> words) {
        return words.size() > 1 && words.get(1) instanceof CharSequence verb
                ? call(words.getFirst() + ":" + verb, words, 2)
                : Optional.empty();
    }

    private Optional<CommandCall> call(String name, List<Object> words, int skipped) {
        return session.get(name) instanceof Function function
                ? Optional.of(new CommandCall(function, new ArrayList<>(words.subList(skipped, words.size()))))
                : Optional.empty();
    }

    /** Returns the command of the short name if it applies. */
    private Optional<CommandCall> released(List<?> arguments) {
        if (!(shortName.orElse(null) instanceof Function function)) {
            return Optional.empty();
        }
        boolean hasVerb = withVerb(words(arguments)).isPresent();
        boolean applies;
        if (hasVerb
                && (Boolean.TRUE.equals(session.get(AT_PROMPT))
                        || (isBuiltIn(function) && texts(arguments).contains(JSON)))) {
            applies = false;
        } else if (function instanceof GuardedCommand command
                && !command.declared().isEmpty()) {
            applies = command.declared().stream().anyMatch(syntax -> accepts(syntax, texts(arguments)));
        } else {
            // The arguments of a method are unknown. No built-in one takes a verb.
            applies = !hasVerb || !isBuiltIn(function);
        }
        return applies ? Optional.of(new CommandCall(function, new ArrayList<>(arguments))) : Optional.empty();
    }

    private static boolean isBuiltIn(Function function) {
        return !(function instanceof GuardedCommand command) || command.isBuiltIn();
    }

    private static boolean accepts(CommandSyntax syntax, List<String> arguments) {
        boolean optionFirst = !arguments.isEmpty() && arguments.getFirst().startsWith("-");
        if (syntax.subcommand().isEmpty()) {
            return arguments.isEmpty()
                    || (optionFirst && !arguments.contains(JSON))
                    || !syntax.operands().isEmpty();
        }
        int position = Collections.indexOfSubList(arguments, syntax.subcommand());
        return position == 0 || (optionFirst && position > 0);
    }

    /** Warns a user at a terminal if a script runs another operation than the same words would outside the shell. */
    private void explain(Function released, List<Object> arguments) {
        if (session.hasTerminal()
                && released instanceof GuardedCommand command
                && withVerb(words(arguments)).map(CommandCall::function).orElse(null) instanceof GuardedCommand other
                && !command.description()
                        .contains(other.description().lines().findFirst().orElse(""))
                && session.get(Operator.VARIABLE) instanceof Operator operator) {
            var typed = noun + " " + arguments.getFirst();
            operator.warn("warning: in a script, '%s' is short for '%s %s'; the other command is 'quorate %s'"
                    .formatted(typed, command.name().replace(':', ' '), arguments.getFirst(), typed));
        }
    }

    private Object unknown(CommandSession caller, List<String> words) throws Exception {
        if (words.isEmpty()) {
            return help(caller, words);
        }
        var first = words.getFirst();
        var verbs = verbs(session, first);
        if (words.size() == 1 && !verbs.isEmpty()) {
            throw new CommandFailedException(
                    first + ": the verb is missing; the commands are " + String.join(", ", verbs) + "; see 'help "
                            + first + "'",
                    USAGE);
        }
        var absence = OperationIndex.INSTALLED.entries().stream()
                .map(OperationIndex.Entry::name)
                .filter(name -> name.equals(first)
                        || (words.size() == 1 ? name.startsWith(first + ":") : name.equals(first + ":" + words.get(1))))
                .findFirst()
                .flatMap(OperationIndex.INSTALLED::absence);
        if (absence.isPresent()) {
            throw new CommandFailedException(absence.get());
        }
        throw new CommandFailedException(
                verbs.isEmpty()
                        ? "command not found: " + String.join(" ", words.subList(0, Math.min(2, words.size())))
                                + "; 'help' lists the commands of the shell; run the other programs outside it"
                        : first + ": unknown command " + words.get(1) + "; the commands are "
                                + String.join(", ", verbs));
    }

    private Object help(CommandSession caller, List<String> subject) throws Exception {
        return ((Function) Objects.requireNonNull(session.get("shell:help"))).execute(caller, new ArrayList<>(subject));
    }
}
