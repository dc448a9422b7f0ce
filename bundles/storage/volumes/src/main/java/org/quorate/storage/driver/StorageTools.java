package org.quorate.storage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonException;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.storage.StorageException;
import org.quorate.support.ProgramCall;
import org.quorate.support.ProgramTimeoutException;
import org.quorate.support.Programs;
import org.quorate.tasks.Cancellation;

/** Finds and runs the programs that drivers need, without a shell. */
public final class StorageTools {
    /** A process that is blocked in the kernel keeps its call running, so that no more are started. */
    private static final Duration KILL_TIMEOUT = Duration.ofDays(365);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final int MAX_ERROR_CHARS = 1000;

    /**
     * A program, and the Debian package that contains it.
     *
     * @param copies whether it transfers whole volumes
     */
    record Program(String name, String debianPackage, boolean copies) {
        Program(String name, String debianPackage) {
            this(name, debianPackage, false);
        }
    }

    /** The exit status and the output of a program. */
    record Outcome(Program program, int status, String output, String errors) {
        /** Returns the output, if the program has succeeded. */
        String require() throws StorageException {
            if (status != 0) {
                throw failure();
            }
            return output;
        }

        StorageException failure() {
            return StorageTools.failure(program, status, errors);
        }

        /** Parses the output, whatever the status. */
        JsonValue json() throws StorageException {
            try (var reader = JsonProvider.provider().createReader(new StringReader(output))) {
                return reader.readValue();
            } catch (JsonException e) {
                throw new StorageException(program.name() + " printed invalid JSON: " + e.getMessage(), e);
            }
        }
    }

    /** Receives a program's new output, which may be empty, many times a second. An exception kills the program. */
    @FunctionalInterface
    interface Follower {
        void accept(String output) throws StorageException, InterruptedException;
    }

    private final List<Path> directories;

    /** Searches the given directories. */
    public StorageTools(List<Path> directories) {
        this.directories = List.copyOf(directories);
    }

    /** Searches {@code PATH} and the system's directories. */
    public static StorageTools installed() {
        var path = Objects.requireNonNullElse(System.getenv("PATH"), "") + ":" + Programs.PACKAGED_PATH;
        return new StorageTools(Programs.directories(path));
    }

    Path require(Program program) throws StorageException {
        return Programs.find(program.name(), directories)
                .orElseThrow(() -> new StorageException(
                        program.name() + " is not installed; install the package " + program.debianPackage()));
    }

    /** Returns the standard output of a program that succeeds. */
    String run(Program program, Duration timeout, List<String> arguments)
            throws StorageException, InterruptedException {
        return run(program, timeout, arguments, Map.of(), "");
    }

    /** Also passes environment variables, and a short text on standard input. */
    String run(Program program, Duration timeout, List<String> arguments, Map<String, String> environment, String input)
            throws StorageException, InterruptedException {
        return attempt(
                        program,
                        timeout,
                        prepare(program, arguments).environment(environment).input(input.getBytes(UTF_8)))
                .require();
    }

    /** Runs a program whose failure the caller interprets. */
    Outcome attempt(Program program, Duration timeout, List<String> arguments)
            throws StorageException, InterruptedException {
        return attempt(program, timeout, prepare(program, arguments).input(new byte[0]));
    }

    private static Outcome attempt(Program program, Duration timeout, ProgramCall call)
            throws StorageException, InterruptedException {
        try {
            var result = call.awaitKill(KILL_TIMEOUT).run(timeout);
            return new Outcome(program, result.status(), result.output(), result.errors());
        } catch (ProgramTimeoutException e) {
            throw new StorageException(e.getMessage() + "; check the server or device");
        } catch (IOException e) {
            throw Failures.cannot("run " + program.name(), e);
        }
    }

    /** Returns the exit status of a program whose output does not matter. */
    int status(Program program, Duration timeout, List<String> arguments)
            throws StorageException, InterruptedException {
        try {
            return prepare(program, arguments)
                    .awaitKill(KILL_TIMEOUT)
                    .run(timeout)
                    .status();
        } catch (IOException e) {
            throw Failures.cannot("run " + program.name(), e);
        }
    }

    /** Returns the parsed output of a program that prints JSON. */
    JsonValue json(Program program, Duration timeout, List<String> arguments)
            throws StorageException, InterruptedException {
        var outcome = attempt(program, timeout, arguments);
        outcome.require();
        return outcome.json();
    }

    /** Runs a program without a timeout, and passes on its output as it arrives. After an interrupt, the program has exited. */
    void follow(Program program, List<String> arguments, Follower output)
            throws StorageException, InterruptedException {
        try (var _ = Cancellation.interruptible()) {
            var process = prepare(program, arguments).startDependent();
            try {
                var errors = new StringBuilder();
                boolean exited;
                do {
                    exited = process.waitFor(POLL_INTERVAL);
                    output.accept(available(process.getInputStream()));
                    errors.append(available(process.getErrorStream()));
                    errors.setLength(Math.min(errors.length(), MAX_ERROR_CHARS));
                } while (!exited);
                if (process.exitValue() != 0) {
                    throw failure(program, process.exitValue(), errors.toString());
                }
            } finally {
                process.destroyForcibly().onExit().join();
            }
        } catch (IOException e) {
            throw Failures.cannot("run " + program.name(), e);
        }
    }

    private static String available(InputStream stream) throws IOException {
        return new String(stream.readNBytes(stream.available()), UTF_8);
    }

    private ProgramCall prepare(Program program, List<String> arguments) throws StorageException {
        var command = new ArrayList<>(List.of(require(program).toString()));
        command.addAll(arguments);
        var call = Programs.command(command)
                .named(program.name())
                .inheritEnvironment()
                .environment(Map.of("LC_ALL", "C"));
        return program.copies() ? call.inScope("copy", "system.slice") : call.asWorkload();
    }

    private static StorageException failure(Program program, int status, String errors) {
        var text = errors.strip().replaceAll("\\s+", " ");
        return new StorageException(program.name() + " failed with exit code " + status + ": "
                + text.substring(0, Math.min(text.length(), MAX_ERROR_CHARS)));
    }
}
