package org.quorate.clusterfs.nio;

import java.util.regex.PatternSyntaxException;

/**
 * The patterns of {@link java.nio.file.FileSystem#getPathMatcher}: {@code *} and {@code ?} stay within a name, {@code **}
 * does not; {@code [a-c]}, {@code [!a]}, {@code {java,class}}, and a backslash before what is meant as it stands.
 */
final class Glob {
    private final String glob;
    private final StringBuilder regex = new StringBuilder();
    private int at;
    private boolean inGroup;

    private Glob(String glob) {
        this.glob = glob;
    }

    static String regex(String glob) {
        return new Glob(glob).translate();
    }

    private String translate() {
        while (at < glob.length()) {
            char next = glob.charAt(at++);
            switch (next) {
                case '*' -> regex.append(take('*') ? ".*" : "[^/]*");
                case '?' -> regex.append("[^/]");
                case '[' -> characters();
                case '{' -> openGroup();
                case '}' -> regex.append(inGroup ? ")" : "\\}");
                case ',' -> regex.append(inGroup ? "|" : ",");
                case '\\' -> literal(escaped());
                default -> literal(next);
            }
            inGroup = inGroup && next != '}';
        }
        if (inGroup) {
            throw wrong("{ without }");
        }
        return regex.toString();
    }

    private boolean take(char wanted) {
        boolean there = at < glob.length() && glob.charAt(at) == wanted;
        at += there ? 1 : 0;
        return there;
    }

    /** A backslash takes the meaning of everything but letters and digits, which have none. */
    private void literal(char character) {
        boolean plain = Character.isLetterOrDigit(character) || character > 0x7F;
        regex.append(plain ? "" : "\\").append(character);
    }

    private char escaped() {
        if (at == glob.length()) {
            throw wrong("nothing to escape");
        }
        return glob.charAt(at++);
    }

    private void openGroup() {
        if (inGroup) {
            throw wrong("nested { is not supported");
        }
        inGroup = true;
        regex.append("(?:");
    }

    /** One character of a name. Only {@code !} at the beginning and {@code -} between two others mean something in here. */
    private void characters() {
        regex.append("(?!/)[").append(take('!') ? "^" : "");
        int first = at;
        int end = glob.indexOf(']', first);
        if (end <= first || glob.substring(first, end).contains("/")) {
            throw wrong("[ without ], or invalid characters in brackets");
        }
        for (; at < end; at++) {
            if (glob.charAt(at) == '-' && at > first && at < end - 1) {
                regex.append('-');
            } else {
                literal(glob.charAt(at));
            }
        }
        at = end + 1;
        regex.append(']');
    }

    private PatternSyntaxException wrong(String what) {
        return new PatternSyntaxException(what, glob, at - 1);
    }
}
