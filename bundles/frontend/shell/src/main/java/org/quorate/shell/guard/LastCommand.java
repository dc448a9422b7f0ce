package org.quorate.shell.guard;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.felix.service.command.CommandSession;
import org.jspecify.annotations.Nullable;
import org.quorate.operations.declaration.CommandSyntax;

/** The command that has returned last in a session. Its declaration decides how the result is shown at a terminal. */
public record LastCommand(
        GuardedCommand command,
        List<String> arguments,
        @Nullable Object result) {
    private static final String VARIABLE = ".quorate.last";

    /** A hidden command only passes on the result of another one. */
    static void record(
            CommandSession session, GuardedCommand command, List<String> arguments, @Nullable Object result) {
        if (!command.function().startsWith("__")) {
            session.put(VARIABLE, new LastCommand(command, arguments, result));
        }
    }

    /** Returns the command from which a result comes; empty for any other value, such as that of a variable. */
    @SuppressWarnings("ReferenceEquality")
    public static Optional<LastCommand> of(CommandSession session, Object result) {
        return session.get(VARIABLE) instanceof LastCommand last && last.result == result
                ? Optional.of(last)
                : Optional.empty();
    }

    /** Returns the description of the variant that ran. */
    public String description() {
        return command.declared().stream()
                .filter(syntax -> Collections.indexOfSubList(arguments, syntax.subcommand()) == 0)
                .max(Comparator.comparingInt(syntax -> syntax.subcommand().size()))
                .map(CommandSyntax::description)
                .orElseGet(command::description);
    }

    /** Omits the arguments, which can be secret. */
    @Override
    public String toString() {
        return command.name();
    }
}
