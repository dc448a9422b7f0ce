package org.quorate.shell.names;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The short names of all releases, from {@code released.txt}. */
final class ReleasedNames {
    private static final Map<String, List<String>> SCOPES = read();

    private ReleasedNames() {}

    /** Returns the scopes that a name stands for, in order of preference; empty if no release has the name. */
    static List<String> scopes(String name) {
        return SCOPES.getOrDefault(name, List.of());
    }

    private static Map<String, List<String>> read() {
        var scopes = new HashMap<String, List<String>>();
        try (var file = Objects.requireNonNull(ReleasedNames.class.getResourceAsStream("released.txt"))) {
            new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> List.of(line.split(":? +", -1)))
                    .forEach(fields -> fields.subList(1, fields.size())
                            .forEach(name -> scopes.computeIfAbsent(name, _ -> new ArrayList<>())
                                    .add(fields.getFirst())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return scopes;
    }
}
