package org.quorate.shell.language;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.felix.gogo.runtime.Parser;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.apache.felix.gogo.runtime.Token;

/** Rewrites the {@link Quotes} of a program, and its lists with {@code &&} and {@code ||}, which Gogo abandons at the first exception. */
public final class Rewriter {
    /** The function that runs a list. Its arguments are closures, with the operators between them. */
    public static final String LIST = ".quorate.list";

    /** The function that runs if a member of a list has set an error code, as {@code grep} does. */
    public static final String FAILED = ".quorate.failed";

    private static final String END_OF_MEMBER = " || " + FAILED + " }";

    private record Edit(int start, int end, String text) {}

    private final String source;
    private final List<Edit> edits = new ArrayList<>();

    private Rewriter(String source) {
        this.source = source;
    }

    /**
     * Returns the text that Gogo must run in place of a program. Rewrite a text only once.
     *
     * @throws SyntaxError if the text is not a program
     */
    public static String rewrite(String source) {
        var rewriter = new Rewriter(source);
        rewriter.program(parse(source));
        rewriter.edits.sort(Comparator.comparingInt(Edit::start).thenComparingInt(Edit::end));
        var text = new StringBuilder();
        int copied = 0;
        for (var edit : rewriter.edits) {
            text.append(source, copied, edit.start).append(edit.text);
            copied = edit.end;
        }
        return text.append(source, copied, source.length()).toString();
    }

    /** Parses a program. Gogo refuses a backslash and a u in double quotes unless a number follows, so the tokens have a capital U there. */
    public static Parser.Program parse(String source) {
        return new Parser(source.replace("\\u", "\\U")).program();
    }

    private void program(Parser.Program program) {
        var parts = program.tokens();
        int start = 0;
        for (int i = 0; i < parts.size(); i += 2) {
            token(parts.get(i));
            boolean continues = i + 1 < parts.size()
                    && (isConditional(parts.get(i + 1))
                            || (i > start && words(parts.get(i)).isEmpty() && Token.eq("\n", parts.get(i + 1))));
            if (!continues) {
                list(parts.subList(start, i + 1));
                start = i + 2;
            }
        }
        if (start < parts.size()) {
            throw missingCommand(parts.getLast());
        }
    }

    private static boolean isConditional(Token operator) {
        return Token.eq("&&", operator) || Token.eq("||", operator);
    }

    private static SyntaxError missingCommand(Token place) {
        return new SyntaxError(place.line(), place.column(), "&& and || need a command on each side");
    }

    private void list(List<Parser.Executable> parts) {
        if (parts.size() == 1) {
            return;
        }
        var first = words(parts.getFirst());
        var last = words(parts.getLast());
        if (first.isEmpty() || last.isEmpty()) {
            throw missingCommand(parts.getFirst());
        }
        edits.add(new Edit(first.getFirst().start(), first.getFirst().start(), LIST + " { "));
        parts.stream()
                .filter(part -> part instanceof Parser.Operator && isConditional(part))
                .forEach(operator ->
                        edits.add(new Edit(operator.start(), end(operator), END_OF_MEMBER + " '" + operator + "' { ")));
        int end = end(last.getLast());
        if (last.size() > 1 && isHereDocument(last.get(last.size() - 2))) {
            int delimiterEnd = source.indexOf('\n', end);
            end = delimiterEnd < 0 ? source.length() : delimiterEnd;
            edits.add(new Edit(end, end, "\n" + END_OF_MEMBER));
        } else {
            edits.add(new Edit(end, end, END_OF_MEMBER));
        }
    }

    /** Returns the words and redirections of a statement or pipeline, in the order of the source. */
    private static List<Token> words(Token part) {
        return switch (part) {
            case Parser.Pipeline pipeline ->
                pipeline.tokens().stream()
                        .flatMap(stage -> words(stage).stream())
                        .toList();
            case Parser.Statement statement ->
                Stream.concat(statement.tokens().stream(), statement.redirections().stream())
                        .sorted(Comparator.comparingInt(Token::start))
                        .toList();
            default -> List.of();
        };
    }

    private void token(Token token) {
        switch (token) {
            case Parser.Pipeline pipeline -> pipeline.tokens().forEach(this::token);
            case Parser.Statement statement -> {
                statement.tokens().forEach(this::token);
                redirections(statement.redirections());
            }
            case Parser.Sequence sequence -> program(sequence.program());
            case Parser.Closure closure -> program(closure.program());
            case Parser.Array array when array.list() != null -> array.list().forEach(this::token);
            case Parser.Array array ->
                array.map().forEach((key, value) -> List.of(key, value).forEach(this::token));
            case Parser.Operator _ -> {}
            default -> edits.add(new Edit(token.start(), end(token), Quotes.rewrite(text(token))));
        }
    }

    private void redirections(List<Token> tokens) {
        for (int i = 1; i < tokens.size(); i++) {
            var target = tokens.get(i);
            var word = text(target);
            if (!Token.eq("<<<", tokens.get(i - 1))) {
                if (!isHereDocument(tokens.get(i - 1))) {
                    token(target);
                }
            } else if (word.startsWith("\"")) { // Gogo puts this word in double quotes, which a second pair cancels
                edits.add(new Edit(target.start(), end(target), '"' + Quotes.rewrite(word) + '"'));
            }
        }
    }

    private static boolean isHereDocument(Token operator) {
        return Token.eq("<<", operator) || Token.eq("<<-", operator);
    }

    private String text(Token token) {
        return source.substring(token.start(), end(token));
    }

    private static int end(Token token) {
        return token.start() + token.length();
    }
}
