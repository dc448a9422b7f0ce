package org.quorate.fence.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Splits a line into tokens as a shell does: quotes group characters, and {@code #} starts a comment. */
final class LineTokenizer {
    private static final char NONE = 0;
    private static final Pattern SECRET = Pattern.compile("(?i)(p|[^=]*(pass|secret|token|community|key)[^=]*)=");

    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private final List<Span> spans = new ArrayList<>();
    private boolean begun;
    private int start;
    private Optional<String> invisible = Optional.empty();

    /** The position of a word in the line, including its quotes. */
    record Span(int start, int end) {}

    /** Returns the position of each word that {@link #split} returned. */
    List<Span> spans() {
        return spans;
    }

    /** Describes the first unquoted invisible character outside a secret, which is probably a mistake. */
    Optional<String> invisibleCharacter() {
        return invisible;
    }

    /** Splits the line. An instance reads only one. */
    List<String> split(String line) throws FenceConfigException {
        char quote = NONE;
        for (int at = 0; at < line.length(); at++) {
            char next = line.charAt(at);
            start = begun ? start : at;
            if (next == '\\' && quote != '\'') {
                if (++at == line.length()) {
                    throw new FenceConfigException("the line ends with a backslash");
                }
                put(line.charAt(at));
            } else if (quote != NONE) {
                if (next == quote) {
                    quote = NONE;
                } else {
                    put(next);
                }
            } else if (next == '"' || next == '\'') {
                quote = next;
                begun = true;
            } else if (Character.isWhitespace(next)) {
                end(at);
            } else if (next == '#' && !begun) {
                break;
            } else {
                noteInvisible(line, at);
                put(next);
            }
        }
        if (quote != NONE) {
            throw new FenceConfigException("the quote " + quote + " is not closed");
        }
        end(line.length());
        return words;
    }

    private void noteInvisible(String line, int at) {
        int character = line.codePointAt(at);
        int type = Character.getType(character);
        if ((type == Character.SPACE_SEPARATOR || type == Character.FORMAT || type == Character.CONTROL)
                && invisible.isEmpty()
                && !SECRET.matcher(word).lookingAt()) {
            invisible = Optional.of(
                    "column %d has the invisible character U+%04X (%s); delete it or replace it with a space"
                            .formatted(
                                    at + 1,
                                    character,
                                    character == 0xFEFF ? "BYTE ORDER MARK" : Character.getName(character)));
        }
    }

    private void put(char next) {
        word.append(next);
        begun = true;
    }

    private void end(int at) {
        if (begun) {
            spans.add(new Span(start, at));
            words.add(word.toString());
            word.setLength(0);
            begun = false;
        }
    }
}
