package org.quorate.cli.tree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The headings of {@code quorate help} with their commands, and the summary of each noun, from {@code subjects.txt}. */
public final class Subjects {
    private static final List<String> LINES = read();

    private Subjects() {}

    /** Groups the names by heading, both in the order of the file. Names that it lacks are in a last group. */
    public static Map<String, List<String>> group(Collection<String> names) {
        var groups = new LinkedHashMap<String, List<String>>();
        var others = new ArrayList<>(names);
        for (var line : LINES) {
            var name = line.strip().split(" ", 2)[0];
            if (!line.startsWith(" ")) {
                groups.put(line, new ArrayList<>());
            } else if (others.remove(name)) {
                groups.lastEntry().getValue().add(name);
            }
        }
        groups.put("Other", others);
        groups.values().removeIf(List::isEmpty);
        return groups;
    }

    /** Returns the summary of a noun. */
    public static Optional<String> summary(String noun) {
        var prefix = "  " + noun + "  ";
        return LINES.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).strip())
                .findFirst();
    }

    private static List<String> read() {
        try (var file = Objects.requireNonNull(Subjects.class.getResourceAsStream("subjects.txt"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
