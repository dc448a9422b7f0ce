package org.quorate.input;

import java.util.Optional;

/**
 * Checks JSON text before a parser sees it. A parser recurses for each level and needs quadratic time for a long number.
 * Syntax errors are left to the parser. Comments are skipped, because settings files may have them.
 */
public final class JsonLimits {
    /** Maximum nesting of objects and arrays, including the outermost. */
    public static final int MAX_DEPTH = 32;

    /** Maximum length of a number, including sign and exponent. */
    public static final int MAX_NUMBER_CHARS = 100;

    private JsonLimits() {}

    /** Returns the first limit that the text exceeds, with the line; empty if there is none. Takes linear time. */
    public static Optional<String> violation(String json) {
        int depth = 0;
        int numberChars = 0;
        for (int at = 0; at < json.length(); at = next(json, at)) {
            char c = json.charAt(at);
            numberChars = "0123456789+-.eE".indexOf(c) < 0 ? 0 : numberChars + 1;
            if (numberChars > MAX_NUMBER_CHARS) {
                return at(json, at, "a number has more than " + MAX_NUMBER_CHARS + " characters");
            }
            if (c == '}' || c == ']') {
                depth = Math.max(0, depth - 1);
            } else if ((c == '{' || c == '[') && ++depth > MAX_DEPTH) {
                return at(json, at, "objects and arrays are nested more than " + MAX_DEPTH + " levels deep");
            }
        }
        return Optional.empty();
    }

    /** Returns the position after the string, comment or single character at this position. */
    private static int next(String json, int at) {
        if (json.charAt(at) == '"') {
            int end = at + 1;
            while (end < json.length() && json.charAt(end) != '"') {
                end += json.charAt(end) == '\\' ? 2 : 1;
            }
            return end + 1;
        }
        if (json.startsWith("//", at)) {
            return after(json, "\n", at + 2);
        }
        return json.startsWith("/*", at) ? after(json, "*/", at + 2) : at + 1;
    }

    private static int after(String json, String end, int from) {
        int found = json.indexOf(end, from);
        return found < 0 ? json.length() : found + end.length();
    }

    private static Optional<String> at(String json, int position, String problem) {
        long line = 1 + json.chars().limit(position).filter(c -> c == '\n').count();
        return Optional.of("line " + line + ": " + problem);
    }
}
