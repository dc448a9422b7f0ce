package org.quorate.rest.plugin;

import jakarta.ws.rs.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.operations.OperationIndex;

/** Finds the built-in route that the path of another resource class would hide. */
final class BuiltInRoutes {
    /** A template variable, whose regular expression may contain one level of braces. */
    private static final String VARIABLE = "\\{(?:[^{}]|\\{[^{}]*})*}";

    private static final String ONE_SEGMENT = "\u0001";
    private static final String ANYTHING = "\u0002";

    private record Route(String classPath, String path) {}

    private final List<Route> routes = new ArrayList<>();

    /** Adds the routes of these classes to those of the operations. Ignores classes that are not resources. */
    BuiltInRoutes(Collection<Class<?>> classes) {
        OperationIndex.INSTALLED
                .routes()
                .map(OperationIndex.Entry::path)
                .forEach(path -> routes.add(new Route(path.segments().getFirst(), String.join("/", path.segments()))));
        for (var type : classes) {
            var root = type.getAnnotation(Path.class);
            if (root != null) {
                routes.add(new Route(root.value(), root.value()));
                Stream.of(type.getMethods())
                        .filter(method -> method.isAnnotationPresent(Path.class))
                        .map(method -> root.value() + "/"
                                + method.getAnnotation(Path.class).value())
                        .sorted()
                        .forEach(path -> routes.add(new Route(root.value(), path)));
            }
        }
    }

    /** A request goes to the matching class with the most literal characters, even if that class has no method for the rest. */
    Optional<String> hiddenByResource(String path) {
        return routes.stream()
                .filter(route -> literals(path) >= literals(route.classPath) && isPrefix(path, route.path))
                .map(route -> "/" + route.path)
                .findFirst();
    }

    /** An application receives all requests below its base. */
    Optional<String> hiddenByApplication(String base) {
        return routes.stream()
                .filter(route -> isPrefix(base, route.path))
                .map(route -> "/" + route.path)
                .findFirst();
    }

    private static int literals(String path) {
        return String.join("/", segments(path))
                .replace(ONE_SEGMENT, "")
                .replace(ANYTHING, "")
                .length();
    }

    private static boolean isPrefix(String path, String route) {
        var own = segments(path);
        var other = segments(route);
        for (int i = 0; i < own.size(); i++) {
            if (i == other.size()) {
                return false;
            }
            var mine = own.get(i);
            var theirs = other.get(i);
            if (mine.contains(ANYTHING) || theirs.contains(ANYTHING)) {
                return true;
            }
            if (!mine.equals(theirs) && !mine.contains(ONE_SEGMENT) && !theirs.contains(ONE_SEGMENT)) {
                return false;
            }
        }
        return true;
    }

    /** A variable with a regular expression may match several segments. */
    private static List<String> segments(String path) {
        var marked = path.replaceAll("\\{[^{}:]*}", ONE_SEGMENT).replaceAll(VARIABLE, ANYTHING);
        return Stream.of(marked.split("/", -1))
                .filter(segment -> !segment.isEmpty())
                .toList();
    }
}
