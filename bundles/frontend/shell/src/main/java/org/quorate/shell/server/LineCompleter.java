package org.quorate.shell.server;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.felix.gogo.jline.Shell;
import org.apache.felix.service.command.CommandSession;
import org.jline.builtins.Completers;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.operations.declaration.CommandSyntax.Argument;
import org.quorate.shell.guard.GuardedCommand;
import org.quorate.shell.guard.Usage;
import org.quorate.shell.names.CommandCall;
import org.quorate.shell.names.NounCommand;
import org.quorate.shell.names.ShortNameSession;

/** Completes command names, the arguments that the profile defines, and the words, options and values of each command's syntax. */
record LineCompleter(CommandSession session) implements Completer, Completers.CompletionEnvironment {
    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        var typed = line.words().subList(0, line.wordIndex());
        int prefix = prefixLength(typed);
        var words = typed.subList(prefix, typed.size());
        boolean outside = !words.isEmpty() && words.getFirst().equals(NounCommand.PROGRAM);
        var named = words.subList(outside ? 1 : 0, words.size());
        var verbs = named.size() == 1 ? NounCommand.verbs(session, named.getFirst()) : List.<String>of();
        if (named.isEmpty()) {
            completeName(reader, new Words(line, named), outside, candidates);
        } else if (!verbs.isEmpty() && !line.word().startsWith("-")) {
            verbs.forEach(verb -> candidates.add(verb(named.getFirst(), verb)));
        } else {
            var spelled = new ArrayList<>(words);
            CommandCall.of(session, words).ifPresent(call -> {
                if (call.function() instanceof GuardedCommand command) {
                    spelled.subList(0, words.size() - call.arguments().size()).clear();
                    spelled.addFirst(command.name());
                }
            });
            completeArgument(reader, new Words(line, spelled), candidates);
        }
    }

    /** A line in which other words precede the cursor. */
    private record Words(ParsedLine original, List<String> before) implements ParsedLine {
        @Override
        public String word() {
            return original.word();
        }

        @Override
        public int wordCursor() {
            return original.wordCursor();
        }

        @Override
        public int wordIndex() {
            return before.size();
        }

        @Override
        public List<String> words() {
            return Stream.concat(before.stream(), Stream.of(word())).toList();
        }

        @Override
        public String line() {
            return original.line();
        }

        @Override
        public int cursor() {
            return original.cursor();
        }
    }

    /** Counts the words of {@code help} or {@code watch} that precede another command. */
    private static int prefixLength(List<String> typed) {
        if (typed.isEmpty() || !typed.getFirst().matches("(shell:)?help|(gogo:)?watch")) {
            return 0;
        }
        return 1
                + (int) typed.stream()
                        .skip(1)
                        .takeWhile(word -> word.matches("-.*|[\\d.]+"))
                        .count();
    }

    /** Offers the nouns. The many short names are offered only after a letter, and the full names only after a colon. */
    private void completeName(LineReader reader, ParsedLine line, boolean onlyNouns, List<Candidate> candidates) {
        var nouns = NounCommand.nouns(session);
        if (!onlyNouns) {
            nouns.addAll(line.word().isEmpty() ? List.of("help", "exit") : List.of(NounCommand.PROGRAM));
        }
        if (line.word().contains(":") || !(onlyNouns || line.word().isEmpty())) {
            new Completers.Completer(this).complete(reader, line, candidates);
            candidates.removeIf(name -> nouns.contains(name.value())
                    || (name.value().contains(":") && !line.word().contains(":")));
        }
        nouns.forEach(noun -> candidates.add(new Candidate(noun)));
    }

    /** A verb with further words has no single description. */
    private Candidate verb(String noun, String verb) {
        var description = command(noun + ":" + verb)
                .filter(command -> command.declared().size() <= 1)
                .flatMap(command -> command.description().lines().findFirst());
        return new Candidate(verb, verb, null, description.orElse(null), null, null, true);
    }

    private void completeArgument(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        new Completers.Completer(this).complete(reader, line, candidates);
        var found = new LinkedHashMap<String, Candidate>();
        if (line.wordIndex() > 0) {
            command(line.words().getFirst())
                    .ifPresent(command -> syntax(command).stream()
                            .flatMap(syntax -> complete(syntax, line).stream())
                            .forEach(candidate -> found.putIfAbsent(candidate.value(), candidate)));
        }
        candidates.forEach(candidate -> found.remove(candidate.value()));
        candidates.addAll(found.values());
    }

    private static List<CommandSyntax> syntax(GuardedCommand command) {
        var declared = command.declared();
        return declared.isEmpty()
                ? command.overloads().stream()
                        .map(method -> Usage.syntax(command.scope(), command.function(), method))
                        .toList()
                : declared;
    }

    List<Candidate> complete(CommandSyntax syntax, ParsedLine line) {
        var typed = line.words().subList(1, line.wordIndex());
        var words = syntax.subcommand();
        int common = Math.min(typed.size(), words.size());
        if (!typed.subList(0, common).equals(words.subList(0, common))) {
            return List.of();
        }
        if (common < words.size()) {
            return List.of(new Candidate(words.get(common)));
        }
        if (line.word().startsWith("-")) {
            return syntax.options().stream()
                    .flatMap(option -> option.spellings().stream()
                            .map(name -> new Candidate(name, name, null, option.description(), null, null, true)))
                    .toList();
        }
        var before = new ArrayList<String>();
        Optional<Argument> pending = Optional.empty(); // the option whose value comes next
        for (var word : typed.subList(common, typed.size())) {
            var option = syntax.options().stream()
                    .filter(argument -> argument.spellings().contains(word))
                    .findFirst();
            if (option.isEmpty() && pending.isEmpty()) {
                before.add(word);
            }
            pending = option.filter(argument -> !argument.isFlag());
        }
        return pending.or(() -> syntax.operands().stream().skip(before.size()).findFirst())
                .or(() -> syntax.operands().stream().filter(Argument::repeated).findFirst())
                .map(argument -> new ValueCompleter(session, syntax, argument).complete(line, before))
                .orElse(List.of());
    }

    private Optional<GuardedCommand> command(String name) {
        return ShortNameSession.commandOf(session, name) instanceof GuardedCommand command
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
