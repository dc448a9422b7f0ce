package org.quorate.guest.lxc;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.support.ProgramCall;
import org.quorate.support.Programs;

/**
 * Runs the host's programs, without a shell and without the node's environment.
 *
 * @param prefix a command that runs each program, such as {@code nsenter}; may be empty
 */
record HostTools(List<String> prefix) {
    static final int OUTPUT_BYTES = 4096;
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

    static Optional<Path> find(String name) {
        return Programs.find(name, Programs.directories(Programs.PATH));
    }

    /** Returns the complete command for a program and its arguments. */
    List<String> command(List<String> arguments) {
        var command = new ArrayList<>(prefix);
        command.addAll(arguments);
        command.set(0, find(command.getFirst()).map(Path::toString).orElse(command.getFirst()));
        return command;
    }

    ProgramCall prepare(List<String> arguments) {
        return Programs.command(command(arguments))
                .named(arguments.getFirst())
                .inRootDirectory()
                .environment(Map.of("LC_ALL", "C"))
                .mergeErrors();
    }

    String run(Duration timeout, String... arguments) throws IOException, InterruptedException {
        return run(timeout, Path.of("/dev/null"), List.of(arguments));
    }

    /**
     * Runs a program and returns the beginning of its output. A timeout or an interrupt kills the program.
     *
     * @throws IOException with the output, if the program fails
     */
    String run(Duration timeout, Path input, List<String> arguments) throws IOException, InterruptedException {
        var result = prepare(arguments)
                .input(Redirect.from(input.toFile()))
                .asWorkload()
                .truncateOutput(OUTPUT_BYTES)
                .awaitKill(KILL_TIMEOUT)
                .run(timeout);
        var output = result.output();
        if (result.status() != 0) {
            throw new IOException(
                    output.isEmpty()
                            ? arguments.getFirst() + " exited with status " + result.status()
                            : oneLine(output));
        }
        return output;
    }

    /** Joins the lines of a program's output, and removes control characters. */
    static String oneLine(String output) {
        return output.strip().replaceAll("\\s*\\n\\s*", "; ").replaceAll("\\p{Cntrl}", " ");
    }
}
