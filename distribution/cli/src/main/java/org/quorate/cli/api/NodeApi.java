package org.quorate.cli.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cli.client.CommandClient;
import org.quorate.cli.options.HomeOption;
import org.quorate.launcher.StartException;

/** Calls the operations of a node over its shell socket, and waits for a node that is starting. Other requests go to {@link HttpsApi}. */
record NodeApi(String program, Path home) implements Api {
    /** For a node that is starting, or a server that is changing its certificate. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final String NO_COMMAND = "the node is starting or has not been restarted since an upgrade";

    private interface Attempt {
        JsonObject run(boolean retry) throws StartException, NotReadyException, InterruptedException;
    }

    /** Addresses the node that {@code --home} or the environment names. */
    static NodeApi of(String program, Arguments arguments) throws StartException {
        return new NodeApi(
                program,
                HomeOption.resolve(program, arguments.take("home").map(Path::of).orElse(null)));
    }

    @Override
    public JsonObject send(Verb verb, List<String> path, Map<String, String> parameters) throws StartException {
        return whenReady(retry -> {
            var reply = ask(
                            "quorate:__request",
                            Map.of("method", verb.method(), "path", path, "parameters", parameters))
                    .orElse(JsonValue.EMPTY_JSON_OBJECT);
            return reply.containsKey("status")
                    ? Api.checked(
                            program,
                            verb.method() + " /" + String.join("/", path),
                            reply.getInt("status"),
                            reply.getJsonObject("body"))
                    : new HttpsApi(program, home, reply.getString("https", NO_COMMAND))
                            .send(verb, path, parameters, retry);
        });
    }

    /** Runs a declared command, and returns an object with {@code data} and {@code warnings}. */
    JsonObject run(String command, List<String> arguments, String input) throws StartException {
        return whenReady(_ -> ask("quorate:__run", Map.of("command", command, "arguments", arguments, "input", input))
                .orElseThrow(() -> new NotReadyException(NO_COMMAND)));
    }

    /** Returns the reply; empty if the node lacks the command, as releases before 0.3.0 do. */
    private Optional<JsonObject> ask(String command, Map<String, ?> call) throws StartException, NotReadyException {
        var input = new ByteArrayInputStream(
                Json.createObjectBuilder(call).build().toString().getBytes(UTF_8));
        var output = new ByteArrayOutputStream();
        var errors = new ByteArrayOutputStream();
        int exitCode = CommandClient.run(home, command, input, output, errors);
        if (exitCode != 0) {
            var message = errors.toString(UTF_8);
            if (message.startsWith("command not found")) {
                return Optional.empty();
            }
            throw new StartException(exitCode, message.lines().toList());
        }
        try (var reader = Json.createReader(
                new StringReader(output.toString(UTF_8).lines().toList().getLast()))) {
            var reply = reader.readObject();
            if (reply.containsKey("retry")) {
                throw new NotReadyException(reply.getString("retry"));
            }
            return Optional.of(reply);
        }
    }

    private JsonObject whenReady(Attempt attempt) throws StartException {
        try {
            long begun = System.nanoTime();
            for (boolean retry = false; ; retry = true) {
                try {
                    return attempt.run(retry);
                } catch (NotReadyException e) {
                    if (System.nanoTime() - begun > START_TIMEOUT.toNanos()) {
                        throw StartException.environment(
                                program + ": the API is not ready after " + START_TIMEOUT.toSeconds() + " s ("
                                        + e.getMessage() + "); see 'quorate doctor' and the node's log");
                    }
                    Thread.sleep(RETRY_DELAY);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw StartException.environment(program + ": interrupted");
        }
    }
}
