package org.quorate.storage.drbd;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.support.Programs;

/** Runs administration programs below a root directory, without a shell and without the node's environment. */
record DrbdTools(Path root) {
    private static final List<String> DIRECTORIES = List.of("usr/local/sbin", "usr/sbin", "sbin");
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    Optional<Path> locate(String name) {
        return Programs.find(name, DIRECTORIES.stream().map(root::resolve).toList());
    }

    /**
     * Runs a program and returns its standard output.
     *
     * @throws IOException with the error output, if the program fails or times out
     */
    String run(List<String> command) throws IOException, InterruptedException {
        var name = command.getFirst();
        var line = new ArrayList<>(command);
        line.set(
                0,
                locate(name)
                        .orElseThrow(() -> new IOException(name + " is not installed"))
                        .toString());
        var label = "'" + String.join(" ", command) + "'";
        var result = Programs.command(line).named(label).inRootDirectory().run(TIMEOUT);
        if (result.status() != 0) {
            // drbdadm's last line repeats the command for drbdsetup, which can contain the shared secret.
            throw new IOException(label + " exited with code " + result.status()
                    + result.errors()
                            .lines()
                            .filter(text -> !text.isBlank() && !text.startsWith("Command '"))
                            .limit(5)
                            .map(text -> ": " + text.strip())
                            .collect(Collectors.joining()));
        }
        return result.output();
    }
}
