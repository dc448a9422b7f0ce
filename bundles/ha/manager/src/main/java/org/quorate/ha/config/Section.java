package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A part of a file.
 * <pre>
 * TYPE: NAME
 * 	KEY VALUE
 * 	SWITCH
 * </pre>
 *
 * @param line number of the first one
 * @param values by their keys; a switch has an empty one
 * @param keyLines line numbers by key
 */
record Section(int line, String type, String name, Map<String, String> values, Map<String, Integer> keyLines) {
    private static final Pattern HEAD = Pattern.compile("([a-z][a-z0-9-]*):\\s*([A-Za-z0-9][A-Za-z0-9_.-]*)\\s*");
    private static final Pattern VALUE = Pattern.compile("\\s+([A-Za-z][A-Za-z0-9_-]*)(?:\\s+(.*?))?\\s*");

    /** Type and name, by which others refer to it. */
    String id() {
        return type + ":" + name;
    }

    /** Describes an error with the line of its key, or with the first line if the section lacks that key. */
    String describe(HaConfigException error) {
        return "line " + keyLines.getOrDefault(error.key(), line) + ": " + id() + ": " + error.getMessage();
    }

    /** All of a file, or nothing: with each line that is wrong. */
    static List<Section> parse(String text) throws HaConfigException {
        var sections = new ArrayList<Section>();
        var problems = new ArrayList<String>();
        int number = 0;
        for (var line : text.lines().toList()) {
            number++;
            if (line.isBlank() || line.strip().startsWith("#")) {
                continue;
            }
            var problem = Character.isWhitespace(line.charAt(0))
                    ? addValue(sections, number, line)
                    : addSection(sections, number, line);
            if (!problem.isEmpty()) {
                problems.add("line " + number + ": " + problem);
            }
        }
        if (!problems.isEmpty()) {
            throw new HaConfigException(String.join("; ", problems));
        }
        return sections;
    }

    private static String addSection(List<Section> sections, int number, String line) {
        var head = HEAD.matcher(line);
        if (!head.matches()) {
            return "must be 'TYPE: NAME', or begin with a blank and be 'KEY VALUE'";
        }
        var section = new Section(number, head.group(1), head.group(2), new LinkedHashMap<>(), new LinkedHashMap<>());
        var before = sections.stream()
                .filter(other -> other.id().equals(section.id()))
                .findFirst();
        sections.add(section);
        return before.map(other -> section.id() + " is there already, in line " + other.line())
                .orElse("");
    }

    private static String addValue(List<Section> sections, int number, String line) {
        var value = VALUE.matcher(line);
        if (!value.matches()) {
            return "must be 'KEY VALUE'";
        }
        if (sections.isEmpty()) {
            return "a line 'TYPE: NAME' must stand above";
        }
        var key = value.group(1);
        var text = Optional.ofNullable(value.group(2)).orElse("");
        sections.getLast().keyLines().putIfAbsent(key, number);
        return sections.getLast().values().putIfAbsent(key, text) == null ? "" : key + " stands there twice";
    }
}
