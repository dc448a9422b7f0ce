package org.quorate.input;

/** Shortens text that a message quotes, so that the size of an error does not grow with the input. */
public final class Excerpt {
    private Excerpt() {}

    /** Returns the text, or its first {@code maxChars} characters followed by {@code ...}. Keeps surrogate pairs whole. */
    public static String of(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        int end = Character.isLowSurrogate(text.charAt(maxChars)) ? maxChars - 1 : maxChars;
        return text.substring(0, end) + "...";
    }
}
