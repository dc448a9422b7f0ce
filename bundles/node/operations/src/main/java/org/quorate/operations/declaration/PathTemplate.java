package org.quorate.operations.declaration;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A path whose segments are literal, {@code {name}}, or a final {@code {name...}}. */
public record PathTemplate(List<String> segments) {
    /** Orders templates so that a literal segment precedes a variable. */
    public static final Comparator<PathTemplate> SPECIFIC_FIRST = Comparator.comparing(path -> path.segments.stream()
            .map(segment -> isVariable(segment) ? "1" : "0")
            .collect(Collectors.joining()));

    /** Parses a template. */
    public static PathTemplate of(String path) {
        return new PathTemplate(split(path));
    }

    /** Returns the segments of a path that are not empty. */
    public static List<String> split(String path) {
        return Stream.of(path.split("/", -1))
                .filter(segment -> !segment.isEmpty())
                .toList();
    }

    static boolean isVariable(String segment) {
        return segment.startsWith("{");
    }

    static boolean isRest(String segment) {
        return segment.endsWith("...}");
    }

    static String name(String variable) {
        return variable.substring(1, variable.length() - (isRest(variable) ? "...}" : "}").length());
    }

    /** Returns the values of the variables; empty if the decoded segments do not match. */
    public Optional<Map<String, List<String>>> match(List<String> path) {
        if (path.size() < segments.size()
                || (path.size() > segments.size() && (segments.isEmpty() || !isRest(segments.getLast())))) {
            return Optional.empty();
        }
        var values = new TreeMap<String, List<String>>();
        for (int i = 0; i < segments.size(); i++) {
            var segment = segments.get(i);
            if (isVariable(segment)) {
                values.put(
                        name(segment),
                        List.of(isRest(segment) ? String.join("/", path.subList(i, path.size())) : path.get(i)));
            } else if (!segment.equals(path.get(i))) {
                return Optional.empty();
            }
        }
        return Optional.of(values);
    }

    /** Returns whether some path matches both templates. */
    public boolean overlaps(PathTemplate other) {
        for (int i = 0; i < Math.min(segments.size(), other.segments.size()); i++) {
            var mine = segments.get(i);
            var theirs = other.segments.get(i);
            if (isRest(mine) || isRest(theirs)) {
                return true;
            }
            if (!isVariable(mine) && !isVariable(theirs) && !mine.equals(theirs)) {
                return false;
            }
        }
        return segments.size() == other.segments.size();
    }

    /** Returns the literal segment that follows the parent in this template. */
    public Optional<String> childOf(PathTemplate parent) {
        int depth = parent.segments.size();
        return segments.size() > depth
                        && segments.subList(0, depth).equals(parent.segments)
                        && !isVariable(segments.get(depth))
                ? Optional.of(segments.get(depth))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return "/" + String.join("/", segments);
    }
}
