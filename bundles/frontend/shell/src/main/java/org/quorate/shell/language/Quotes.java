package org.quorate.shell.language;

import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;

/**
 * Replaces the double quotes of a word with single quotes. Gogo expands braces, percent signs and single quotes inside double quotes, and
 * does so again in the value of a variable. As in bash, only {@code $NAME}, {@code ${...}} and {@code $(...)} are expanded here.
 */
public final class Quotes {
    /** Joins its arguments. */
    private static final String TEXT = ".quorate.text";

    /** Joins its arguments, and the elements of a list. */
    private static final String WORDS = ".quorate.words";

    /** Takes the values of {@code $a.b} and {@code $a}, and the text {@code .b}. Gogo's names can contain dots, and those of bash cannot. */
    private static final String DOTTED = ".quorate.dotted";

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_.]+");
    private static final Pattern BRACED_NAME = Pattern.compile("\\$\\{(" + NAME + ")}");
    private static final Pattern SPECIAL = Pattern.compile("['\"\\\\]|[^'\"\\\\]+");

    /** Gogo passes these as a list of values. */
    private static final Pattern LIST =
            Pattern.compile("\"\\$(args|\\{args}|\\{[^{}]*(\\(\\w*@\\w*\\)|\\[@])[^{}]*})\"");

    private final String word;
    private final StringBuilder result = new StringBuilder();
    private int index;

    private Quotes(String word) {
        this.word = word;
    }

    /** Defines the functions that rewritten words call. */
    public static void install(CommandSession session) {
        session.put(TEXT, (Function) (_, values) -> literal(join(values.stream())));
        session.put(WORDS, (Function) (_, values) -> literal(join(values.stream()
                .flatMap(value -> value instanceof Collection<?> list ? list.stream() : Stream.ofNullable(value)))));
        session.put(DOTTED, (Function) (_, values) -> values.getFirst() != null
                ? values.getFirst()
                : join(values.subList(1, values.size() - 1).stream()) + values.getLast());
    }

    private static String join(Stream<?> values) {
        return values.map(value -> Objects.toString(value, "")).collect(Collectors.joining(" "));
    }

    /** Returns a word that Gogo reads as exactly this text. */
    public static String literal(String text) {
        return text.isEmpty()
                ? "''"
                : SPECIAL.matcher(text)
                        .results()
                        .map(part -> part.group().matches("['\"\\\\]") ? "\\" + part.group() : "'" + part.group() + "'")
                        .collect(Collectors.joining());
    }

    /** Returns a word without its quotes and backslashes. Nothing is expanded. */
    public static String strip(CharSequence word) {
        return word.toString().replaceAll("['\"\\\\]", "");
    }

    /** Returns the word in a form that Gogo expands as bash would. */
    static String rewrite(String word) {
        if (LIST.matcher(word).matches()) {
            return word;
        }
        var rewritten = new Quotes(word).unquoted();
        // Gogo drops a single character after the first quoted part, as the x in 'a'x, unless an empty part precedes
        // it.
        return rewritten.matches("(?s)'[^']*'.") ? "''" + rewritten : rewritten;
    }

    private String unquoted() {
        while (index < word.length()) {
            int start = index;
            if (word.charAt(index) == '"') {
                quoted();
            } else if (word.startsWith("$(", index)) {
                result.append('$').append(substitution());
            } else {
                skip();
                result.append(word, start, index);
            }
        }
        return result.toString();
    }

    /** Advances over one character, one escape, one quoted part or one expansion in brackets. */
    private void skip() {
        char first = word.charAt(index);
        if (word.startsWith("${", index)) {
            index++;
            skipGroup('{', '}');
        } else if (word.startsWith("$(", index) || word.startsWith("%(", index)) {
            index++;
            skipGroup('(', ')');
        } else if (first == '\'' || first == '"') {
            index++;
            while (current(first) != first) {
                index += first == '"' && word.charAt(index) == '\\' ? 2 : 1;
            }
            index++;
        } else {
            index = Math.min(word.length(), index + (first == '\\' ? 2 : 1));
        }
    }

    private void skipGroup(char open, char close) {
        int depth = 0;
        do {
            char next = current(close);
            depth += next == open ? 1 : next == close ? -1 : 0;
            skip();
        } while (depth > 0);
    }

    private char current(char missing) {
        if (index >= word.length()) {
            throw new SyntaxError(0, 0, "the closing " + missing + " is missing");
        }
        return word.charAt(index);
    }

    private void quoted() {
        int opening = index++;
        var text = new StringBuilder();
        while (current('"') != '"') {
            boolean first = index == opening + 1;
            var expansion = expansion();
            if (expansion.isPresent()) {
                result.append(text.isEmpty() ? "" : literal(text.toString()))
                        .append("$(" + (first && current('"') == '"' ? WORDS : TEXT) + " " + expansion.get() + ")");
                text.setLength(0);
            } else {
                if (word.charAt(index) == '\\'
                        && index + 1 < word.length()
                        && "\"\\$%".indexOf(word.charAt(index + 1)) >= 0) {
                    index++;
                }
                text.append(word.charAt(index++));
            }
        }
        result.append(text.isEmpty() && index > opening + 1 ? "" : literal(text.toString()));
        index++;
    }

    /** Reads an expansion, and returns the argument that has its value. */
    private Optional<String> expansion() {
        if (word.charAt(index) != '$') {
            return Optional.empty();
        }
        if (word.startsWith("$(", index)) {
            return Optional.of(substitution());
        }
        if (word.startsWith("${", index)) {
            int start = index;
            skip();
            var braced = word.substring(start, index);
            var name = BRACED_NAME.matcher(braced);
            return Optional.of(name.matches() ? "$" + name.group(1) : '"' + braced + '"');
        }
        var name = NAME.matcher(word).region(index + 1, word.length());
        if (!name.lookingAt() || name.group().matches("\\.+")) {
            return Optional.empty();
        }
        index = name.end();
        int dot = name.group().indexOf('.');
        return Optional.of(
                dot <= 0
                        ? "$" + name.group()
                        : "(%s $%s $%s '%s')"
                                .formatted(
                                        DOTTED,
                                        name.group(),
                                        name.group().substring(0, dot),
                                        name.group().substring(dot)));
    }

    /** Reads {@code $(PROGRAM)}, and returns the rewritten program in its parentheses. */
    private String substitution() {
        int start = index;
        skip();
        return "(" + Rewriter.rewrite(word.substring(start + 2, index - 1)) + ")";
    }
}
