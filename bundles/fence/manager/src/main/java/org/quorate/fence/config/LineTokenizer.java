package org.quorate.fence.config;

import java.util.ArrayList;
import java.util.List;

/** A line in words, as a shell has them: quotes hold a word together, and {@code #} begins a comment. */
final class Words {
    private static final char NONE = 0;

    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean begun;

    private Words() {}

    static List<String> split(String line) throws FenceConfigException {
        return new Words().read(line);
    }

    private List<String> read(String line) throws FenceConfigException {
        char quote = NONE;
        for (int at = 0; at < line.length(); at++) {
            char next = line.charAt(at);
            if (next == '\\' && quote != '\'') {
                if (++at == line.length()) {
                    throw new FenceConfigException("a backslash ends the line");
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
                end();
            } else if (next == '#' && !begun) {
                break;
            } else {
                put(next);
            }
        }
        if (quote != NONE) {
            throw new FenceConfigException("the quote " + quote + " is not closed");
        }
        end();
        return words;
    }

    private void put(char next) {
        word.append(next);
        begun = true;
    }

    private void end() {
        if (begun) {
            words.add(word.toString());
            word.setLength(0);
            begun = false;
        }
    }
}
