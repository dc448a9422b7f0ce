package org.quorate.plugin.kit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code bin/quorate} of a distribution. */
final class Processes {
    private final Path program;

    private Processes(Path program) {
        this.program = program;
    }

    static Processes ofDistribution() {
        var distribution = System.getProperty(ClusterExtension.DISTRIBUTION, "");
        var remedy = "; set it to the directory that contains bin/quorate, for example with mvn -D"
                + ClusterExtension.DISTRIBUTION + "=/opt/quorate";
        if (distribution.isBlank()) {
            throw new IllegalStateException(
                    "the system property " + ClusterExtension.DISTRIBUTION + " is not set" + remedy);
        }
        var program = Path.of(distribution, "bin", "quorate").toAbsolutePath();
        if (!Files.isExecutable(program)) {
            throw new IllegalStateException("the system property " + ClusterExtension.DISTRIBUTION + " is "
                    + distribution + ", which is not a Quorate distribution" + remedy);
        }
        return new Processes(program);
    }

    /** Starts a process that is killed when this JVM exits, even if the JVM is killed itself. */
    Process start(List<String> arguments, Path output) throws IOException {
        var process = builder(arguments)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(output.toFile()))
                .start();
        try {
            // The read ends when the kernel closes this JVM's end of the pipe.
            var guard = new ProcessBuilder(
                            "/bin/sh", "-c", "trap '' INT HUP; read line; kill -9 $0", Long.toString(process.pid()))
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            var _ = process.onExit().thenRun(guard::destroyForcibly);
        } catch (IOException e) {
            process.destroyForcibly();
            throw e;
        }
        return process;
    }

    /** Runs a client to its end. Its streams are files in {@code scratch}, so that no pipe can fill up. */
    ShellResult run(List<String> arguments, String input, Path scratch) throws IOException, InterruptedException {
        var directory = Files.createTempDirectory(scratch, "client");
        var output = directory.resolve("output");
        var errors = directory.resolve("errors");
        var process = builder(arguments)
                .redirectInput(
                        Files.writeString(directory.resolve("input"), input).toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            if (!process.waitFor(Await.DEFAULT_TIMEOUT)) {
                throw new AssertionError("quorate " + String.join(" ", arguments) + " did not exit within "
                        + Await.DEFAULT_TIMEOUT.toSeconds() + " s");
            }
            return new ShellResult(process.exitValue(), text(output), text(errors));
        } finally {
            process.destroyForcibly().onExit().join();
            ClusterFiles.delete(directory);
        }
    }

    /** Reads a file that may be missing, or end within a character. */
    static String text(Path file) throws IOException {
        return Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
    }

    private ProcessBuilder builder(List<String> arguments) {
        var command = new ArrayList<>(List.of(program.toString()));
        command.addAll(arguments);
        var builder = new ProcessBuilder(command);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }
}
