package org.quorate.storage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.storage.StorageException;
import org.quorate.support.ProgramTimeoutException;
import org.quorate.support.Programs;

/** Finds and runs the programs that drivers need, without a shell. */
public final class StorageTools {
    /** A process that is blocked in the kernel keeps its call running, so that no more are started. */
    private static final Duration KILL_TIMEOUT = Duration.ofDays(365);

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
        var command = new ArrayList<>(List.of(require(program).toString()));
        command.addAll(arguments);
        var call = Programs.command(command)
                .named(program.name())
                .inheritEnvironment()
                .environment(environment)
                .environment(Map.of("LC_ALL", "C"))
                .input(input.getBytes(UTF_8))
                .awaitKill(KILL_TIMEOUT);
        try {
            var result = (program.copies() ? call.inScope("copy", "system.slice") : call.asWorkload()).run(timeout);
            if (result.status() != 0) {
                var text = result.errors().strip().replaceAll("\\s+", " ");
                throw new StorageException(program.name() + " failed with exit code " + result.status() + ": "
                        + text.substring(0, Math.min(text.length(), MAX_ERROR_CHARS)));
            }
            return result.output();
        } catch (ProgramTimeoutException e) {
            throw new StorageException(e.getMessage() + "; check the server or device");
        } catch (IOException e) {
            throw Failures.cannot("run " + program.name(), e);
        }
    }
}
