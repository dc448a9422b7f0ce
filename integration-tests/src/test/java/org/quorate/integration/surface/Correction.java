package org.quorate.integration.surface;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An intended difference from a release.
 *
 * @param release the last release with the old behavior
 * @param changeLog a phrase of the change log that announces the difference
 * @param pattern the text of the differences, in which {@code *} stands for any characters
 */
record Correction(String release, String reason, String changeLog, String pattern) {
    /** Parses paragraphs with the fields {@code release}, {@code reason} and {@code changelog}, and one or more {@code pattern}. */
    static List<Correction> parse(String text) {
        var corrections = new ArrayList<Correction>();
        for (var paragraph : text.split("\n\n", -1)) {
            var lines = paragraph.lines().filter(line -> !line.startsWith("#")).toList();
            if (lines.isEmpty()) {
                continue;
            }
            for (var pattern : values(lines, "pattern")) {
                corrections.add(new Correction(
                        values(lines, "release").getFirst(),
                        String.join(" ", values(lines, "reason")),
                        values(lines, "changelog").getFirst(),
                        pattern));
            }
        }
        return corrections;
    }

    private static List<String> values(List<String> lines, String field) {
        var values = lines.stream()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1).strip())
                .filter(value -> !value.isEmpty())
                .toList();
        if (values.isEmpty()) {
            throw new IllegalArgumentException("this correction lacks the field '" + field + "': " + lines);
        }
        return values;
    }

    boolean matches(Difference difference) {
        var expression = Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(joining(".*"));
        return difference.toString().matches(expression);
    }
}
