package org.quorate.operations;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.operations.declaration.PathTemplate;

/**
 * The routes and commands of the distribution, from {@code lib/operations.tsv}. With it, a node registers commands without inspecting their
 * classes, and knows those of the features that it does not run.
 */
public record OperationIndex(List<Entry> entries) {
    /** The index of the running distribution; empty outside one. */
    public static final OperationIndex INSTALLED = read(System.getProperty("quorate.distribution"));

    /**
     * One route, shell command or PID of settings.
     *
     * @param kind {@code route}, {@code command}, {@code pid}, or {@code gogo} for a command that is not an operation
     */
    public record Entry(String kind, String name, String component, String bundle, String feature) {
        /** Returns the path of a route. */
        public PathTemplate path() {
            return PathTemplate.of(name.substring(name.indexOf(' ') + 1));
        }
    }

    private static OperationIndex read(@Nullable String distribution) {
        if (distribution == null) {
            return new OperationIndex(List.of());
        }
        var file = Path.of(distribution, "lib/operations.tsv");
        try (var lines = Files.lines(file)) {
            return new OperationIndex(lines.map(line -> line.split("\t", -1))
                    .map(fields -> new Entry(
                            fields[0].intern(), fields[1], fields[2].intern(), fields[3].intern(), fields[4].intern()))
                    .toList());
        } catch (IOException | UncheckedIOException | IndexOutOfBoundsException e) {
            System.getLogger(OperationIndex.class.getName())
                    .log(System.Logger.Level.WARNING, "{0} cannot be read ({1}); reinstall the distribution", file, e);
            return new OperationIndex(List.of());
        }
    }

    /** Returns all routes. */
    public Stream<Entry> routes() {
        return entries.stream().filter(entry -> entry.kind.equals("route"));
    }

    Stream<Entry> routes(String method) {
        var prefix = method + " ";
        return routes().filter(entry -> entry.name.startsWith(prefix));
    }

    /** Returns the shell names that a provider declares; empty if the index does not have the provider. */
    Optional<Set<String>> commandsOf(String component) {
        var own = entries.stream()
                .filter(entry -> entry.component.equals(component))
                .toList();
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of(own.stream()
                        .filter(entry -> entry.kind.equals("command"))
                        .map(Entry::name)
                        .collect(Collectors.toSet()));
    }

    /** Explains why a built-in command, given as {@code scope:name}, is not registered; empty for any other name. */
    public Optional<String> absence(String command) {
        return entries.stream()
                .filter(entry -> entry.name.equals(command) && !entry.kind.equals("pid"))
                .findFirst()
                .map(entry -> NodeFeatures.absence(entry.feature));
    }
}
