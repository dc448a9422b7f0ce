package org.quorate.shell.names;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;

/** The command that a statement runs, with the arguments that follow its name. */
public record CommandCall(Function function, List<Object> arguments) {
    /** Finds the command in any spelling; empty if the words do not name one. */
    public static Optional<CommandCall> of(CommandSession session, List<?> words) {
        if (words.isEmpty()) {
            return Optional.empty();
        }
        var name = String.valueOf(words.getFirst());
        var rest = words.subList(1, words.size());
        return switch (session.get(name.contains(":") ? name : "*:" + name)) {
            case NounCommand noun -> noun.select(rest);
            case Function function -> Optional.of(new CommandCall(function, new ArrayList<>(rest)));
            case null, default -> Optional.empty();
        };
    }

    /** Returns the arguments as text. */
    public List<String> texts() {
        return arguments.stream().map(String::valueOf).toList();
    }
}
