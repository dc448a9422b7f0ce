package org.quorate.cli.cman;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what was not converted, and warnings. It shows no attribute value except names, because a value can be a password. */
final class Report {
    private record Omission(int line, String text) {}

    private final List<Omission> omissions = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** Reports an element with all its content. */
    void omit(Element element, String consequence) {
        element.skip();
        omissions.add(new Omission(element.line(), describe(element) + ": " + consequence));
    }

    void omit(Element element, String attribute, String consequence) {
        element.unreadAttributes().remove(attribute);
        omissions.add(new Omission(
                element.line(), Element.quoted(attribute) + " of " + describe(element) + ": " + consequence));
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    void warn(Element element, String warning) {
        warn("line " + element.line() + ": " + describe(element) + ": " + warning);
    }

    /** Reports all parts of an element that no converter has read. */
    void omitUnread(Element element) {
        for (var attribute : List.copyOf(element.unreadAttributes())) {
            omit(element, attribute, Consequences.of(element.tag(), attribute));
        }
        for (var child : element.children()) {
            if (child.isVisited()) {
                omitUnread(child);
            } else {
                omit(child, Consequences.of(child.tag()));
            }
        }
    }

    private static String describe(Element element) {
        if (element.tag().equals(CmanFile.TEXT)) {
            return "text between tags";
        }
        var name = element.peek("name");
        return "<" + Element.quoted(element.tag()) + (name.isEmpty() ? "" : " name=\"" + Element.quoted(name) + "\"")
                + ">";
    }

    /** Returns the omissions in the order of the file. */
    List<String> omissions() {
        return omissions.stream()
                .sorted(Comparator.comparingInt(Omission::line))
                .map(omission -> "line " + omission.line() + ": " + omission.text())
                .distinct()
                .toList();
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }
}
