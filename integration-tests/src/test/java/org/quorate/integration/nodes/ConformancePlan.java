package org.quorate.integration.nodes;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines of {@code conformance.txt}, which explains them. */
record ConformancePlan(List<Line> lines) {
    record Line(String kind, Pattern routes, String text) {
        boolean matches(String wanted, DeclaredRoute route) {
            return kind.equals(wanted)
                    && routes.matcher(route.toString().replaceAll("\\{[^}]+}", "_"))
                            .matches();
        }
    }

    static ConformancePlan parse(String text) {
        return new ConformancePlan(text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" {2,}", 3))
                .map(cells -> new Line(cells[0], Pattern.compile(cells[1]), cells.length > 2 ? cells[2] : ""))
                .toList());
    }

    /** Orders the routes by their first {@code call} line. */
    Comparator<DeclaredRoute> order() {
        return Comparator.comparingLong(route ->
                lines.stream().takeWhile(line -> !line.matches("call", route)).count());
    }

    List<String> texts(String kind, DeclaredRoute route) {
        return lines.stream()
                .filter(line -> line.matches(kind, route))
                .map(Line::text)
                .toList();
    }

    /** Returns the {@code NAME=VALUE} pairs of the lines of one kind; a later one wins. */
    Map<String, String> pairs(String kind, DeclaredRoute route) {
        return texts(kind, route).stream()
                .flatMap(text -> Stream.of(text.split(" ", -1)))
                .filter(pair -> !pair.isEmpty())
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (_, later) -> later, TreeMap::new));
    }
}
