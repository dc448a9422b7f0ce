package org.quorate.shell.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.felix.gogo.runtime.Parser;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.apache.felix.gogo.runtime.Token;
import org.apache.felix.service.command.CommandSession;
import org.jline.reader.LineReader;
import org.jline.reader.impl.history.DefaultHistory;
import org.quorate.access.SecretMask;
import org.quorate.shell.guard.GuardedCommand;
import org.quorate.shell.language.Quotes;
import org.quorate.shell.language.Rewriter;
import org.quorate.shell.names.CommandCall;

/** The lines that were typed at the prompts of this node, except those that can contain a secret. */
final class CommandHistory extends DefaultHistory {
    private static final System.Logger LOG = System.getLogger(CommandHistory.class.getName());

    /** For what no declaration covers: misspelled commands, variables, and the commands of Gogo and Felix. */
    private static final Pattern SECRET_WORDS = Pattern.compile("(?i)pass|pwd|secret|token|credential|key");

    private static final Pattern SECRET_SYNTAX = Pattern.compile("(?i)--pass\\w*\\s+[^-\\s]|>\\s*\\S*priv/|\\beval\\s");

    private final CommandSession session;

    /** Creates the file, so that only the node's user can read it. */
    CommandHistory(CommandSession session, Path file) {
        this.session = session;
        session.put(LineReader.HISTORY_FILE, file);
        try {
            Files.write(file, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "shell: cannot write the history {0}: {1}", file, e);
        }
    }

    @Override
    public void add(Instant time, String line) {
        if (!hasSecret(line)) {
            super.add(time, line);
        }
    }

    /** A line with a syntax error counts as secret, because its commands are unknown. */
    private boolean hasSecret(String line) {
        try {
            return SecretMask.containsSecret(line)
                    || SECRET_SYNTAX.matcher(line).find()
                    || hasSecret(Rewriter.parse(line));
        } catch (SyntaxError _) {
            return true;
        }
    }

    private boolean hasSecret(Token token) {
        return switch (token) {
            case Parser.Program program -> program.tokens().stream().anyMatch(this::hasSecret);
            case Parser.Sequence sequence -> hasSecret(sequence.program());
            case Parser.Closure closure -> hasSecret(closure.program());
            case Parser.Array array ->
                Objects.requireNonNullElseGet(array.list(), () -> array.map().values()).stream()
                        .anyMatch(this::hasSecret);
            case Parser.Pipeline pipeline ->
                pipeline.tokens().stream().anyMatch(this::hasSecret)
                        || pipeline.tokens().stream()
                                .skip(1)
                                .anyMatch(stage -> stage instanceof Parser.Statement reader && takesSecrets(reader));
            case Parser.Statement statement ->
                statement.tokens().stream().anyMatch(this::hasSecret)
                        || hasSecret(words(statement))
                        || (statement.redirections().stream()
                                        .anyMatch(word -> word.toString().startsWith("<<"))
                                && takesSecrets(statement));
            case Parser.Operator _ -> false;
            default -> {
                var word = token.toString();
                int start = word.indexOf("$(");
                yield start >= 0
                        && hasSecret(word.substring(start + 1, Math.max(start + 1, word.lastIndexOf(')') + 1)));
            }
        };
    }

    private static List<String> words(Parser.Statement statement) {
        return statement.tokens().stream().map(Quotes::strip).toList();
    }

    private boolean hasSecret(List<String> words) {
        if (words.size() > 2 && words.get(1).equals("=")) {
            return SECRET_WORDS.matcher(words.getFirst()).find() || hasSecret(words.subList(2, words.size()));
        }
        var call = CommandCall.of(session, words);
        if (call.isEmpty()) {
            // Any operand of a misspelled command could be a secret.
            return words.size() > 3
                    || (words.size() > 1
                            && words.stream()
                                    .anyMatch(word -> SECRET_WORDS.matcher(word).find()));
        }
        var arguments = call.get().texts();
        if (words.getFirst().matches("(gogo:)?watch")) {
            var repeated = arguments.stream()
                    .dropWhile(word -> word.matches("-.*|[\\d.]+"))
                    .toList();
            return repeated.size() == 1 ? hasSecret(repeated.getFirst()) : hasSecret(repeated);
        }
        return call.get().function() instanceof GuardedCommand command && command.hasSecret(arguments);
    }

    /** Returns whether the input of a statement can be a secret. */
    private boolean takesSecrets(Parser.Statement statement) {
        return CommandCall.of(session, words(statement))
                .map(call -> call.function() instanceof GuardedCommand command && command.takesSecrets())
                .orElse(true);
    }
}
