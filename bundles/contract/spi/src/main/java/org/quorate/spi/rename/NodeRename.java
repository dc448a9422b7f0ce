package org.quorate.spi.rename;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The old and the new name of a node, without a domain. */
public record NodeRename(String oldName, String newName) {
    /**
     * Replaces the old name in a list such as {@code n1:2,n2}. Items are separated by commas, semicolons or white space, and may have a suffix
     * that begins with a colon.
     */
    public String replaceInList(String list) {
        return list.replaceAll(
                "(?<![^\\s,;])" + Pattern.quote(oldName) + "(?![^\\s,;:])", Matcher.quoteReplacement(newName));
    }

    /** Replaces the old name in the values of these keys, in a file with the format of {@code storage.cfg}. All other text stays. */
    public String replaceInSections(String text, String... keys) {
        var anyKey = Arrays.stream(keys).map(Pattern::quote).collect(Collectors.joining("|"));
        return Pattern.compile("(?m)^(\\h+(?:" + anyKey + ")\\h+)(.*)")
                .matcher(text)
                .replaceAll(line -> Matcher.quoteReplacement(line.group(1) + replaceInList(line.group(2))));
    }

    /** Replaces the old name wherever it is a whole word between two regular expressions, which have no groups. Lines match {@code ^} and {@code $}. */
    public String replaceBetween(String text, String before, String after) {
        return text.replaceAll(
                "(?m)(" + before + ")" + Pattern.quote(oldName) + "(?![\\w-])(?=" + after + ")",
                "$1" + Matcher.quoteReplacement(newName));
    }
}
