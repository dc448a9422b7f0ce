package org.quorate.rest.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.time.Duration;
import java.util.stream.Stream;

/** Runs a program that prints a JSON object. */
record JsonProgram(String program, Duration timeout) {
    private static final JsonProvider JSON = JsonProvider.provider();

    /**
     * Returns the output. The exit code is ignored, because smartctl uses it to describe the disk.
     *
     * @throws IOException if the program cannot be started, times out or prints something else
     */
    JsonObject run(String... arguments) throws IOException, InterruptedException {
        // A read from a pipe would outlast the timeout if the program hangs in the kernel.
        var output = Files.createTempFile("quorate-disks", ".json");
        try {
            var builder = new ProcessBuilder(Stream.concat(Stream.of(program), Stream.of(arguments))
                            .toList())
                    .redirectOutput(output.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment().put("LC_ALL", "C");
            var process = builder.start();
            try {
                process.getOutputStream().close();
                if (!process.waitFor(timeout)) {
                    throw new IOException(program + " did not finish within " + timeout.toSeconds() + " s");
                }
            } finally {
                process.destroyForcibly();
            }
            try (var reader = JSON.createReader(new StringReader(new String(Files.readAllBytes(output), UTF_8)))) {
                return reader.readObject();
            } catch (JsonException e) {
                throw new IOException(program + " exited with code " + process.exitValue() + " and printed no JSON", e);
            }
        } finally {
            Files.deleteIfExists(output);
        }
    }
}
