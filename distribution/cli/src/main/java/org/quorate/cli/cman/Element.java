package org.quorate.cli.cman;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.quorate.input.Excerpt;
import org.quorate.launcher.StartException;

/** An XML element that records which of its parts were read. */
final class Element {
    private static final int MAX_QUOTED_CHARS = 200;

    /** The longest name in the DNS. */
    private static final int MAX_NAME_CHARS = 253;

    private final String place;
    private final String tag;
    private final int line;
    private final Map<String, String> attributes;
    private final Set<String> unread;
    private final List<Element> children = new ArrayList<>();
    private boolean visited;

    /** Creates an element; {@code place} starts its error messages. */
    Element(String place, String tag, int line, Map<String, String> attributes) {
        this.place = place;
        this.tag = tag;
        this.line = line;
        this.attributes = new LinkedHashMap<>(attributes);
        this.unread = new LinkedHashSet<>(attributes.keySet());
    }

    String tag() {
        return tag;
    }

    int line() {
        return line;
    }

    void add(Element child) {
        children.add(child);
    }

    /** Returns all children without marking them. */
    List<Element> children() {
        return children;
    }

    /** Returns and marks the children with a tag. */
    List<Element> children(String wanted) {
        var found = children.stream().filter(child -> child.tag.equals(wanted)).toList();
        found.forEach(Element::visit);
        return found;
    }

    /** Returns and marks the descendants with a tag, and the elements that contain them. */
    List<Element> descendants(String wanted) {
        var found = new ArrayList<Element>();
        for (var child : children) {
            var below = child.tag.equals(wanted) ? List.of(child) : child.descendants(wanted);
            if (!below.isEmpty()) {
                child.visit();
                found.addAll(below);
            }
        }
        return found;
    }

    void visit() {
        visited = true;
    }

    boolean isVisited() {
        return visited;
    }

    /** Marks the element with all its content, for a caller that reports it as a whole. */
    void skip() {
        visit();
        unread.clear();
        children.forEach(Element::skip);
    }

    Set<String> unreadAttributes() {
        return unread;
    }

    /** Returns an attribute without marking it; empty if it is absent. */
    String peek(String name) {
        return attributes.getOrDefault(name, "");
    }

    /** Returns an attribute; empty if it is absent. */
    String text(String name) {
        unread.remove(name);
        return peek(name);
    }

    /** Returns an attribute that must fit on one line of a file. */
    String singleLine(String name) throws StartException {
        var value = text(name);
        if (value.matches("(?s).*\\R.*")) {
            throw invalid(quoted(name) + ": contains a line break; remove it");
        }
        return value;
    }

    Set<String> attributeNames() {
        return attributes.keySet();
    }

    String name(String attribute) throws StartException {
        var value = text(attribute);
        if (value.length() > MAX_NAME_CHARS || !value.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            throw invalid(attribute + ": found \"" + quoted(value)
                    + "\", must be a name of letters, digits, dots and hyphens, at most " + MAX_NAME_CHARS
                    + " characters");
        }
        return value;
    }

    int number(String name, int absent, int minimum, int maximum) throws StartException {
        var value = text(name);
        if (value.isEmpty()) {
            return absent;
        }
        if (!value.matches("[0-9]{1,9}") || Integer.parseInt(value) < minimum || Integer.parseInt(value) > maximum) {
            throw invalid(
                    name + ": found \"" + quoted(value) + "\", must be a number from " + minimum + " to " + maximum);
        }
        return Integer.parseInt(value);
    }

    boolean flag(String name, boolean absent) throws StartException {
        return switch (text(name).toLowerCase(Locale.ROOT)) {
            case "" -> absent;
            case "1", "yes", "on", "true" -> true;
            case "0", "no", "off", "false" -> false;
            default -> throw invalid(name + ": found \"" + quoted(peek(name)) + "\", must be 0 or 1");
        };
    }

    StartException invalid(String problem) {
        return StartException.usage(place + "line " + line + ": <" + quoted(tag) + "> " + problem);
    }

    /** Shortens text for a message, and shows invisible characters by their code. */
    static String quoted(String text) {
        var shown = new StringBuilder();
        Excerpt.of(text, MAX_QUOTED_CHARS).codePoints().forEach(character -> {
            var plain = Character.toString(character);
            shown.append(plain.matches("[\\p{C}\\p{Z}&&[^ ]]") ? "<U+%04X>".formatted(character) : plain);
        });
        return shown.toString();
    }
}
