package org.quorate.host;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.support.Programs;

/** Runs a program that prints a JSON object. */
record JsonProgram(String program, Duration timeout) {
    private static final JsonProvider JSON = JsonProvider.provider();

    /**
     * Returns the output. The exit code is ignored, because smartctl uses it to describe the disk.
     *
     * @throws IOException if the program cannot be started, times out or prints something else
     */
    JsonObject run(String... arguments) throws IOException, InterruptedException {
        var result = Programs.command(
                        Stream.concat(Stream.of(program), Stream.of(arguments)).toList())
                .environment(Map.of("LC_ALL", "C"))
                .run(timeout);
        try (var reader = JSON.createReader(new StringReader(result.output()))) {
            return reader.readObject();
        } catch (JsonException e) {
            throw new IOException(program + " exited with code " + result.status() + " and printed no JSON", e);
        }
    }
}
