package org.quorate.pve.formats;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the word that a misspelled one was meant to be. */
public final class Spelling {
    private static final int MAX_TYPOS = 2;

    private Spelling() {}

    /** Returns the most similar known word, ignoring letter case. A word of up to four letters may have one typo, a longer one two. */
    public static Optional<String> nearest(String word, Collection<String> known) {
        int allowed = word.length() <= 4 ? 1 : MAX_TYPOS;
        return known.stream()
                .filter(other ->
                        Math.abs(other.length() - word.length()) <= allowed && distance(word, other) <= allowed)
                .sorted()
                .min(Comparator.comparingInt(other -> distance(word, other)));
    }

    /** Returns {@code ; did you mean WORD?}, or the empty string if no known word is similar. */
    public static String hint(String word, Collection<String> known) {
        return nearest(word, known)
                .map(other -> "; did you mean " + other + "?")
                .orElse("");
    }

    /** Returns the Levenshtein distance, ignoring letter case. */
    private static int distance(String first, String second) {
        var from = first.toLowerCase(Locale.ROOT);
        var to = second.toLowerCase(Locale.ROOT);
        int[] row = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
