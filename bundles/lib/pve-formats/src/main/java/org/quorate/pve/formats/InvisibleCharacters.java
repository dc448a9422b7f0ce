package org.quorate.pve.formats;

import java.util.Locale;
import java.util.Optional;

/** Names the characters that an editor shows as a blank or not at all. */
public final class InvisibleCharacters {
    private InvisibleCharacters() {}

    /** Returns the first such character, as in {@code U+00A0 (no-break space)}. Blanks, tabs and line ends do not count. */
    public static Optional<String> find(String text) {
        return text.codePoints()
                .filter(InvisibleCharacters::isInvisible)
                .mapToObj(c -> "U+%04X (%s)".formatted(c, name(c)))
                .findFirst();
    }

    /** Returns a clause to append to the message about invalid text; empty if the text has no invisible character. */
    public static String hint(String text) {
        return find(text)
                .map(name -> "; remove the invisible character " + name)
                .orElse("");
    }

    /** Returns the text without its invisible characters. */
    static String remove(String text) {
        var visible = new StringBuilder();
        text.codePoints().filter(c -> !isInvisible(c)).forEach(visible::appendCodePoint);
        return visible.toString();
    }

    /** Returns the first run of characters that are not invisible. */
    static String firstWord(String text) {
        var word = new StringBuilder();
        text.codePoints()
                .dropWhile(InvisibleCharacters::isInvisible)
                .takeWhile(c -> !isInvisible(c))
                .forEach(word::appendCodePoint);
        return word.toString();
    }

    private static boolean isInvisible(int c) {
        return " \t\r\n".indexOf(c) < 0
                && (Character.isSpaceChar(c) || Character.isISOControl(c) || Character.getType(c) == Character.FORMAT);
    }

    private static String name(int c) {
        return c == 0xFEFF ? "byte order mark" : Character.getName(c).toLowerCase(Locale.ROOT);
    }
}
