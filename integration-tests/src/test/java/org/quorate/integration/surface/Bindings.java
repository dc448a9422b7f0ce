package org.quorate.integration.surface;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The routes and commands of the declared operations.
 *
 * @param operations the operation of each binding, which is written like the request of a probe
 * @param released the commands and routes of all releases, which need probes of their own
 */
record Bindings(Map<String, String> operations, Set<String> released) {
    static final Bindings NONE = new Bindings(Map.of(), Set.of());

    /** Reads the indexes that the build has written. */
    static Bindings read(Path distribution, Releases releases) throws IOException {
        var operations = new HashMap<String, String>();
        for (var line : Files.readAllLines(distribution.resolve("lib/operations.tsv"))) {
            var fields = line.split("\t", -1);
            if (fields[0].equals("route")) {
                operations.put(fields[1].replace("...}", "}"), fields[5]);
            }
        }
        for (var line : Files.readAllLines(distribution.resolve("lib/commands.tsv"))) {
            var fields = line.split("\t", -1);
            if (!fields[1].isEmpty()) {
                operations.put(Probe.SHELL + fields[0].replaceFirst(" ", ":"), fields[1]);
                operations.put(Probe.PROGRAM + fields[0], fields[1]);
                operations.put(Probe.PROGRAM + "quorate " + fields[0], fields[1]);
            }
        }
        return new Bindings(
                operations,
                releases.recordings().values().stream()
                        .flatMap(recording -> recording.entries(Inventory.FILE).keySet().stream())
                        .collect(Collectors.toSet()));
    }

    /** Returns whether the subject is new, and each operation behind it has a probed binding. */
    boolean cover(String subject, Predicate<String> probed) {
        var behind = operations.keySet().stream()
                .filter(binding -> begins(binding, subject))
                .map(operations::get)
                .toList();
        return !released.contains(subject)
                && !behind.isEmpty()
                && behind.stream()
                        .allMatch(operation -> operations.entrySet().stream()
                                .anyMatch(binding ->
                                        binding.getValue().equals(operation) && probed.test(binding.getKey())));
    }

    static boolean begins(String request, String words) {
        return (request + " ").startsWith(words + " ");
    }
}
