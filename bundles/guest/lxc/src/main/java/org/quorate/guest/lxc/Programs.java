package org.quorate.guest.lxc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.quorate.support.Workloads;

/**
 * Runs the host's programs, without a shell and without the node's environment.
 *
 * @param prefix a command that runs each program, such as {@code nsenter}; may be empty
 */
record Programs(List<String> prefix) {
    private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    private static final int OUTPUT_BYTES = 4096;

    static Optional<Path> find(String name) {
        return Stream.of(PATH.split(":"))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Returns the complete command for a program and its arguments. */
    List<String> command(List<String> arguments) {
        var command = new ArrayList<>(prefix);
        command.addAll(arguments);
        command.set(0, find(command.getFirst()).map(Path::toString).orElse(command.getFirst()));
        return command;
    }

    ProcessBuilder builder(List<String> arguments) {
        var builder =
                new ProcessBuilder(command(arguments)).directory(new File("/")).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", PATH, "LC_ALL", "C"));
        return builder;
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
        var process = Workloads.start(builder(arguments).redirectInput(input.toFile()));
        var output = new StringBuilder();
        long deadline = System.nanoTime() + timeout.toNanos();
        // A daemon may inherit the pipe, so the end of the output cannot be awaited.
        try (var stream = process.getInputStream()) {
            boolean exited;
            do {
                exited = process.waitFor(20, TimeUnit.MILLISECONDS);
                var text = new String(stream.readNBytes(stream.available()), UTF_8);
                output.append(text, 0, Math.min(text.length(), OUTPUT_BYTES - output.length()));
                if (!exited && System.nanoTime() - deadline > 0) {
                    throw new IOException(
                            arguments.getFirst() + " did not finish within " + timeout.toSeconds() + " s");
                }
            } while (!exited);
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly().waitFor(5, TimeUnit.SECONDS);
            }
        }
        if (process.exitValue() != 0) {
            throw new IOException(
                    output.isEmpty()
                            ? arguments.getFirst() + " exited with status " + process.exitValue()
                            : oneLine(output.toString()));
        }
        return output.toString();
    }

    /** Joins the lines of a program's output, and removes control characters. */
    static String oneLine(String output) {
        return output.strip().replaceAll("\\s*\\n\\s*", "; ").replaceAll("\\p{Cntrl}", " ");
    }
}
