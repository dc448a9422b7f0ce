package org.quorate.shell.names;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandSessionImpl;
import org.apache.felix.service.command.CommandSession;
import org.jspecify.annotations.Nullable;
import org.quorate.shell.guard.GuardedCommand;

/**
 * A Gogo session in which a released short name keeps its meaning. Gogo itself chooses among commands of the same name by the order of
 * a hash table, which changes when commands are added.
 */
public class ShortNameSession extends CommandSessionImpl {
    private static final String SCOPE = "SCOPE";
    private static final String ANY = "*";

    /** Gogo looks a short name up with this prefix. */
    private static final String UNSCOPED = ANY + ":";

    /** The default of the variable {@code SCOPE}: the search order for names that no release has. */
    private static final String DEFAULT_SCOPES = "shell:pvecm:tree:gogo:bundle:felix:fence:ha:*";

    private final CommandProcessorImpl commands;

    /** Creates a session on the streams. */
    public ShortNameSession(CommandProcessorImpl processor, InputStream in, OutputStream out, OutputStream err) {
        super(processor, in, out, err);
        commands = processor;
        variables.put(SCOPE, DEFAULT_SCOPES);
    }

    @Override
    public final @Nullable Object get(@Nullable String name) {
        if (name == null || !name.startsWith(UNSCOPED)) {
            return super.get(name);
        }
        var word = name.substring(UNSCOPED.length()).toLowerCase(Locale.ROOT);
        return NounCommand.isNoun(this, word)
                ? new NounCommand(this, word, resolve(word))
                : resolve(word).orElse(null);
    }

    /** Returns the command of a full or short name, even if the name is also a noun. */
    public static @Nullable Object commandOf(CommandSession session, String name) {
        var command = session.get(name.contains(":") ? name : UNSCOPED + name);
        return command instanceof NounCommand noun ? noun.shortName().orElse(null) : command;
    }

    /** Returns whether the output of the session goes to a terminal. */
    protected boolean hasTerminal() {
        return false;
    }

    /** A script that sets {@code SCOPE} chooses its own order; the released names then apply in place of {@code *}. */
    private Optional<Object> resolve(String name) {
        var path = Objects.toString(super.get(SCOPE), ANY);
        if (path.equals(DEFAULT_SCOPES) && !ReleasedNames.scopes(name).isEmpty()) {
            return inAnyScope(name).findFirst();
        }
        var inOrder = Stream.of(path.split(":", -1))
                .flatMap(scope -> scope.equals(ANY) ? inAnyScope(name) : command(scope + ":" + name))
                .toList();
        // A new built-in command must not take a short name from a plugin.
        return inOrder.stream()
                .filter(command -> path.equals(DEFAULT_SCOPES) && isPlugin(command))
                .findFirst()
                .or(() -> inOrder.stream().findFirst());
    }

    private static boolean isPlugin(Object command) {
        return command instanceof GuardedCommand guarded && !guarded.isBuiltIn();
    }

    /** While a released command is absent, a plugin's command can have its name, but another built-in command cannot. */
    private Stream<Object> inAnyScope(String name) {
        List<String> released = ReleasedNames.scopes(name);
        var others = commands.getCommands().stream()
                .filter(command -> command.endsWith(":" + name))
                .sorted()
                .flatMap(this::command)
                .filter(command -> released.isEmpty() || isPlugin(command));
        return Stream.concat(released.stream().flatMap(scope -> command(scope + ":" + name)), others);
    }

    private Stream<Object> command(String fullName) {
        return Stream.ofNullable(super.get(fullName));
    }
}
