package org.quorate.storage.drbd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.quorate.threads.Supervised;

/** Runs administration programs below a root directory, without a shell and without the node's environment. */
record Programs(Path root) {
    private static final List<String> DIRECTORIES = List.of("usr/local/sbin", "usr/sbin", "sbin");
    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    Optional<Path> locate(String name) {
        return DIRECTORIES.stream()
                .map(directory -> root.resolve(directory).resolve(name))
                .filter(Files::isExecutable)
                .findFirst();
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
        var builder = new ProcessBuilder(line).directory(new File("/")).redirectInput(new File("/dev/null"));
        builder.environment().clear();
        builder.environment().put("PATH", SYSTEM_PATH);
        var process = builder.start();
        var output = read(process.getInputStream());
        var errors = read(process.getErrorStream());
        var label = "'" + String.join(" ", command) + "'";
        try {
            var _ = CompletableFuture.allOf(process.onExit(), output, errors)
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IOException(label + " did not finish within " + TIMEOUT.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException("cannot read the output of " + label + ": " + e.getCause(), e);
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
        if (process.exitValue() != 0) {
            // drbdadm's last line repeats the command for drbdsetup, which can contain the shared secret.
            throw new IOException(label + " exited with code " + process.exitValue()
                    + errors.join()
                            .lines()
                            .filter(text -> !text.isBlank() && !text.startsWith("Command '"))
                            .limit(5)
                            .map(text -> ": " + text.strip())
                            .collect(Collectors.joining()));
        }
        return output.join();
    }

    private static CompletableFuture<String> read(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (stream) {
                        return new String(stream.readAllBytes(), UTF_8);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                task -> Thread.ofPlatform().daemon().name("quorate-drbd-output").start(Supervised.logged(task)));
    }
}
