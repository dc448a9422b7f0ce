package org.quorate.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cli.client.BoundedCommands;
import org.quorate.launcher.StartException;

/** Controls units through the {@code systemctl} below a root directory. */
record Systemd(Path root) {
    /** Longer than the start and stop timeouts of the units. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    Unit unit(String name) throws StartException {
        var values = new HashMap<String, String>();
        systemctl("show", "--property=Id,LoadState,ActiveState,UnitFileState,RequiredBy,BoundBy,ConsistsOf", name)
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1]));
        return new Unit(
                name,
                values.getOrDefault("Id", name),
                values.getOrDefault("LoadState", "not-found"),
                !List.of("inactive", "failed").contains(values.getOrDefault("ActiveState", "inactive")),
                values.getOrDefault("UnitFileState", "").equals("enabled"),
                Stream.of("RequiredBy", "BoundBy", "ConsistsOf")
                        .flatMap(key ->
                                Arrays.stream(values.getOrDefault(key, "").split(" ")))
                        .filter(unit -> !unit.isEmpty())
                        .distinct()
                        .toList());
    }

    /** Returns whether a unit is installed under its own name. A mask hides that from systemd. */
    boolean isInstalled(Unit unit) {
        return unit.isLoaded() || (unit.isMasked() && hasUnitFile(unit.name()));
    }

    /** Returns the link with which the administrator has made an installed unit an alias of Quorate's. */
    Optional<Path> manualAlias(String name) throws IOException {
        var link = root.resolve("etc/systemd/system").resolve(name);
        return Files.isSymbolicLink(link) && Files.readSymbolicLink(link).endsWith(Unit.QUORATE) && hasUnitFile(name)
                ? Optional.of(link)
                : Optional.empty();
    }

    private boolean hasUnitFile(String name) {
        return Stream.of("usr/lib", "lib", "usr/local/lib")
                .map(lib -> root.resolve(lib + "/systemd/system/" + name))
                .anyMatch(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS));
    }

    /** Runs {@code systemctl} and returns its output. */
    String systemctl(String... arguments) throws StartException {
        var program = Stream.of("usr/bin/systemctl", "bin/systemctl")
                .map(root::resolve)
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> StartException.environment(root.resolve("usr/bin/systemctl")
                        + " does not exist; without systemd, migrate by hand as the migration guide describes"));
        var line = new ArrayList<>(List.of(program.toString()));
        line.addAll(List.of(arguments));
        var answer = BoundedCommands.program(line, TIMEOUT);
        if (answer.exitCode() != 0) {
            throw StartException.environment(
                    "'systemctl " + String.join(" ", arguments) + "' failed: " + Machine.message(answer));
        }
        return answer.output();
    }
}
