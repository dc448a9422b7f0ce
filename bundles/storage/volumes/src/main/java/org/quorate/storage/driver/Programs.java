package org.quorate.storage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.quorate.storage.StorageException;
import org.quorate.support.Workloads;
import org.quorate.threads.Supervised;

/** Finds and runs the programs that drivers need, without a shell. */
public final class Programs {
    private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(5);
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
    public Programs(List<Path> directories) {
        this.directories = List.copyOf(directories);
    }

    /** Searches {@code PATH} and the system's directories. */
    public static Programs installed() {
        var path = Objects.requireNonNullElse(System.getenv("PATH"), "") + ":/usr/sbin:/usr/bin:/sbin:/bin";
        return new Programs(Stream.of(path.split(":"))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .toList());
    }

    Path require(Program program) throws StorageException {
        return directories.stream()
                .map(directory -> directory.resolve(program.name()))
                .filter(Files::isExecutable)
                .findFirst()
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
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        builder.environment().put("LC_ALL", "C");
        Process process;
        try {
            process = program.copies()
                    ? Workloads.startInScope(builder, "copy", "system.slice")
                    : Workloads.start(builder);
        } catch (IOException e) {
            throw Failures.cannot("run " + program.name(), e);
        }
        try {
            var output = read(process.getInputStream());
            var errors = read(process.getErrorStream());
            try (var in = process.getOutputStream()) {
                in.write(input.getBytes(UTF_8));
            } catch (IOException _) { // the program has exited; its exit code is reported below
            }
            if (!process.waitFor(timeout)) {
                throw new StorageException(program.name() + " did not finish within " + timeout.toSeconds()
                        + " s; check the server or device");
            }
            if (process.exitValue() != 0) {
                var text = await(program, errors).strip().replaceAll("\\s+", " ");
                throw new StorageException(program.name() + " failed with exit code " + process.exitValue() + ": "
                        + text.substring(0, Math.min(text.length(), MAX_ERROR_CHARS)));
            }
            return await(program, output);
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                // A process that is blocked in the kernel keeps this call running, so that no more are started.
                process.destroyForcibly().onExit().join();
            }
        }
    }

    private static FutureTask<String> read(InputStream stream) {
        var text = new FutureTask<>(() -> {
            try (stream) {
                return new String(stream.readAllBytes(), UTF_8);
            }
        });
        Thread.ofPlatform().daemon().name("quorate-storage-output").start(Supervised.logged(text));
        return text;
    }

    private static String await(Program program, FutureTask<String> text)
            throws StorageException, InterruptedException {
        try {
            return text.get(OUTPUT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new StorageException("cannot read the output of " + program.name() + "; try again", e);
        }
    }
}
