package org.quorate.inventory.service;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A section of a file as {@code storage.cfg}: {@code TYPE: NAME}, and below it lines that are indented, each a word and its value.
 *
 * @param properties of a word without a value it is empty
 */
record Section(String type, String name, Map<String, String> properties) {
    private static final Pattern START = Pattern.compile("([a-z][a-z0-9_-]*):\\s*([^\\s/]+)\\s*");
    private static final Pattern PROPERTY = Pattern.compile("\\s+([A-Za-z0-9_-]+)(?:\\s+(.*?))?\\s*");

    /** Returns the sections of a file. Comments and unreadable lines are ignored, and do not end a section. */
    static List<Section> all(String file) {
        var sections = new ArrayList<Section>();
        boolean isInside = false;
        for (var line : file.replaceFirst("^\uFEFF", "").lines().toList()) {
            var start = START.matcher(line);
            var property = PROPERTY.matcher(line);
            if (start.matches()) {
                sections.add(new Section(start.group(1), start.group(2), new LinkedHashMap<>()));
                isInside = true;
            } else if (isInside && property.matches()) {
                sections.getLast()
                        .properties()
                        .put(
                                property.group(1),
                                Optional.ofNullable(property.group(2)).orElse(""));
            } else if (line.isBlank()) {
                isInside = false;
            }
        }
        return sections;
    }

    /** Whether it is there, on that node. */
    boolean isOn(String node) {
        var nodes = properties.getOrDefault("nodes", "");
        return (nodes.isEmpty() || Arrays.asList(nodes.split("[,;\\s]+")).contains(node)) && !isSet("disable");
    }

    boolean isSet(String property) {
        var value = properties.get(property);
        return value != null && (value.isEmpty() || value.equals("1"));
    }
}
