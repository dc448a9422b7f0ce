package org.quorate.pve.formats;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One section of a {@link SectionFile}.
 *
 * @param line the line number of the header, starting at 1
 * @param type the text before the colon
 * @param name the text after the colon
 * @param properties the values in file order; a key without a value maps to the empty string
 * @param keyLines the line number of each key
 */
public record Section(
        int line, String type, String name, Map<String, String> properties, Map<String, Integer> keyLines) {
    /** Copies the maps. */
    public Section {
        properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
        keyLines = Map.copyOf(keyLines);
    }

    /** Returns {@code TYPE:NAME}. */
    public String id() {
        return type + ":" + name;
    }

    /** Returns the line number of a key, or that of the header if the key is absent. */
    public int lineOf(String key) {
        return keyLines.getOrDefault(key, line);
    }

    /** Returns whether a {@linkplain Values#bool boolean} key is present and true. */
    public boolean isSet(String key) {
        var value = properties.get(key);
        return value != null && Values.bool(value).orElse(false);
    }

    /** Returns the items of a {@linkplain Values#list list}; empty if the key is absent. */
    public List<String> list(String key) {
        return Values.list(properties.getOrDefault(key, ""));
    }

    /** Returns whether the section applies to a node: {@code disable} is not set, and {@code nodes} is empty or lists the node. */
    public boolean isOn(String node) {
        var nodes = list("nodes");
        return !isSet("disable") && (nodes.isEmpty() || nodes.contains(node));
    }
}
