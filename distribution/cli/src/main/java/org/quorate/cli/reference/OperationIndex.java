package org.quorate.cli.reference;

import jakarta.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.cli.tree.Catalog;
import org.quorate.operations.declaration.Binding;
import org.quorate.operations.declaration.CommandBinding;
import org.quorate.operations.declaration.Declarations;
import org.quorate.operations.declaration.RouteBinding;
import org.quorate.operations.reply.OpenApi;
import org.quorate.shell.guard.Usage;
import org.quorate.spi.operation.OperationProvider;

/**
 * Collects the routes and commands of the built-in bundles, and writes the {@link Catalog}, {@code share/openapi.json} and
 * {@code lib/operations.tsv}. The fields of the latter are the kind ({@code route}, {@code command}, {@code gogo} or {@code pid}), name, component, bundle
 * and feature. A route also has its operation, permission and summary.
 */
final class OperationIndex {
    private final List<Catalog.Entry> commands = new ArrayList<>();
    private final OpenApi openApi = new OpenApi();
    private final Set<String> lines = new TreeSet<>();
    private final Map<String, String> owners = new HashMap<>();
    private final Map<String, String> shellKinds = new HashMap<>();

    /**
     * Adds the routes and commands of a component.
     *
     * @throws IllegalArgumentException if a declaration is invalid, or its name is taken
     */
    void add(ComponentDescription component) throws ClassNotFoundException {
        component.pids().forEach(pid -> lines.add(line("pid", pid, component)));
        if (component.provides(OperationProvider.class)) {
            var declarations = Declarations.of(component.implementation());
            declarations.routes().forEach(route -> addRoute(component, route));
            declarations.commands().forEach(command -> addCommand(component, command, declarations.commands()));
        }
        for (var scope : component.property("osgi.command.scope")) {
            for (var function : component.property("osgi.command.function")) {
                addGogo(component, scope, function);
            }
        }
    }

    private void addRoute(ComponentDescription component, RouteBinding route) {
        var binding = route.binding();
        var operation = operation(component, binding);
        claim(route.toString().replaceAll("\\{[\\w-]+", "{"), operation);
        openApi.add(route);
        lines.add(String.join(
                "\t",
                line("route", route.toString(), component),
                operation,
                binding.declaration().permission(),
                binding.description().lines().findFirst().orElse("")));
    }

    private void addCommand(ComponentDescription component, CommandBinding command, List<CommandBinding> all) {
        var words = command.syntax().words();
        var preferred = all.stream()
                .filter(other -> isSpellingOf(command, other))
                .findFirst()
                .orElseThrow()
                .syntax()
                .words();
        var entry = new Catalog.Entry(
                command.syntax(),
                operation(component, command.binding()),
                preferred.equals(words) ? "" : String.join(" ", preferred));
        claim(entry.name(), entry.operation());
        addShellName("command", command.syntax().shellName(), component);
        commands.add(entry);
    }

    /** Two bindings of an operation below the same noun are different commands, such as enable and disable. */
    private static boolean isSpellingOf(CommandBinding command, CommandBinding other) {
        return other.binding().equals(command.binding())
                || (other.binding().method().equals(command.binding().method())
                        && !other.syntax()
                                .words()
                                .getFirst()
                                .equals(command.syntax().words().getFirst()));
    }

    private void addGogo(ComponentDescription component, String scope, String function) throws ClassNotFoundException {
        claim(scope + " " + function, component.name());
        addShellName("gogo", scope + ":" + function, component);
        if (!function.startsWith("__")) {
            Usage.overloads(function, List.of(component.implementation().getMethods()))
                    .forEach(method -> commands.add(new Catalog.Entry(Usage.syntax(scope, function, method), "", "")));
        }
    }

    private void addShellName(String kind, String name, ComponentDescription component) {
        if (!shellKinds.computeIfAbsent(name, _ -> kind).equals(kind)) {
            throw new IllegalArgumentException(
                    component.name() + ": " + name + " is both a Gogo method and a declared command; remove one");
        }
        lines.add(line(kind, name, component));
    }

    private void claim(String name, String owner) {
        var earlier = owners.put(name, owner);
        if (earlier != null) {
            throw new IllegalArgumentException(
                    "'" + name + "' is declared by both " + earlier + " and " + owner + "; remove one");
        }
    }

    private static String operation(ComponentDescription component, Binding binding) {
        return component.name() + "." + binding.method().getName() + "/"
                + binding.method().getParameterCount();
    }

    private static String line(String kind, String name, ComponentDescription component) {
        return String.join("\t", kind, name, component.name(), component.bundle(), component.feature());
    }

    void write(Path distribution) throws IOException {
        Catalog.of(commands).write(distribution);
        Files.write(distribution.resolve("lib/operations.tsv"), lines);
        Files.writeString(
                distribution.resolve("share/openapi.json"),
                Json.createObjectBuilder(sortedMembers(openApi.content())).build() + "\n");
    }

    /** Keeps the build reproducible: the order of an immutable map differs between runs. */
    private static Map<String, Object> sortedMembers(Map<?, ?> object) {
        var members = new TreeMap<String, Object>();
        object.forEach((name, value) -> members.put(name.toString(), sorted(value)));
        return members;
    }

    private static Object sorted(Object value) {
        return switch (value) {
            case Map<?, ?> object -> sortedMembers(object);
            case List<?> array -> array.stream().map(OperationIndex::sorted).toList();
            default -> value;
        };
    }
}
