package org.quorate.shell.server;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.felix.gogo.jline.Shell;
import org.apache.felix.service.command.CommandSession;
import org.jline.builtins.Completers;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import org.quorate.shell.guard.Argument;
import org.quorate.shell.guard.GuardedCommand;

/**
 * Completes command names and the arguments that the profile defines. Other arguments are derived from the command's methods: options from
 * their annotations, and values from the hidden command that is named after the parameter, such as {@code __node}.
 */
record LineCompleter(CommandSession session) implements Completer, Completers.CompletionEnvironment {
    /** A description that lists all values, such as "enable or disable". */
    private static final Pattern CHOICES = Pattern.compile("\\w+(, \\w+)*,? or \\w+");

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        new Completers.Completer(this).complete(reader, line, candidates);
        var found = new LinkedHashMap<String, Candidate>();
        if (line.wordIndex() > 0) {
            command(line.words().getFirst())
                    .ifPresent(command -> command.overloads().stream()
                            .flatMap(method -> complete(command, Argument.of(method), line).stream())
                            .forEach(candidate -> found.putIfAbsent(candidate.value(), candidate)));
        }
        candidates.forEach(candidate -> found.remove(candidate.value()));
        candidates.addAll(found.values());
    }

    private List<Candidate> complete(GuardedCommand command, List<Argument> arguments, ParsedLine line) {
        if (line.word().startsWith("-")) {
            return arguments.stream()
                    .flatMap(argument -> argument.options().stream()
                            .map(option ->
                                    new Candidate(option, option, null, argument.description(), null, null, true)))
                    .toList();
        }
        var before = new ArrayList<String>();
        Optional<Argument> pending = Optional.empty(); // the option whose value comes next
        for (var word : line.words().subList(1, line.wordIndex())) {
            var option = arguments.stream()
                    .filter(argument -> argument.options().contains(word))
                    .findFirst();
            if (option.isEmpty() && pending.isEmpty()) {
                before.add(word);
            }
            pending = option.filter(argument -> !argument.flag());
        }
        var positional = arguments.stream()
                .filter(argument -> argument.options().isEmpty())
                .toList();
        return pending
                .or(() -> positional.stream().skip(before.size()).findFirst())
                .or(() -> positional.stream().filter(Argument::repeated).findFirst())
                .map(argument -> values(command, argument, before))
                .orElse(List.of())
                .stream()
                .map(Candidate::new)
                .toList();
    }

    private List<String> values(GuardedCommand command, Argument argument, List<String> before) {
        var description = argument.description().replace("'", "");
        if (CHOICES.matcher(description).matches()) {
            return List.of(description.split(",? or |, ", -1));
        }
        var function = ":__" + (argument.description().startsWith("node name") ? "node" : argument.name());
        return command(command.scope() + function)
                .or(() -> command("complete" + function))
                .map(source -> source.candidates(session, before))
                .orElse(List.of());
    }

    private Optional<GuardedCommand> command(String name) {
        return session.get(name.contains(":") ? name : "*:" + name) instanceof GuardedCommand command
                ? Optional.of(command)
                : Optional.empty();
    }

    @Override
    public Map<String, List<Completers.CompletionData>> getCompletions() {
        return Shell.getCompletions(session);
    }

    @Override
    public Set<String> getCommands() {
        return Shell.getCommands(session);
    }

    @Override
    public String resolveCommand(String name) {
        return command(name).map(GuardedCommand::name).orElseGet(() -> Shell.resolve(session, name));
    }

    @Override
    public String commandName(String command) {
        return command.substring(command.indexOf(':') + 1);
    }

    @Override
    public Object evaluate(LineReader reader, ParsedLine line, String function) throws Exception {
        session.put(Shell.VAR_COMMAND_LINE, line);
        return session.execute(function);
    }
}
