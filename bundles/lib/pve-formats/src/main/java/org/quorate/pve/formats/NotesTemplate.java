package org.quorate.pve.formats;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The value of {@code notes-template}: one line with variables in double braces, {@code \n} for a line break and {@code \\} for a backslash. */
public final class NotesTemplate {
    /** The key of a backup job and of {@code vzdump}. */
    public static final String KEY = "notes-template";

    private static final int MAX_CHARS = 1024;
    private static final List<String> VARIABLES = List.of("cluster", "guestname", "node", "vmid");
    private static final Pattern TOKEN = Pattern.compile("\\\\([n\\\\])|\\{\\{([^\\s{}]+)}}");

    /** The type of the key. */
    public static final ValueType TYPE = ValueType.of(value -> {
        var unknown = TOKEN.matcher(value)
                .results()
                .map(token -> token.group(2))
                .anyMatch(name -> name != null && !VARIABLES.contains(name));
        if (unknown || value.length() > MAX_CHARS) {
            throw new FormatException("must have at most " + MAX_CHARS + " characters, and only the variables "
                    + String.join(", ", VARIABLES));
        }
        return value;
    });

    private NotesTemplate() {}

    /** Returns the notes. The values of the variables are not expanded again. */
    public static String expand(String template, Map<String, String> variables) {
        return TOKEN.matcher(template)
                .replaceAll(token -> Matcher.quoteReplacement(
                        token.group(1) == null
                                ? variables.getOrDefault(token.group(2), token.group())
                                : token.group(1).replace('n', '\n')));
    }
}
