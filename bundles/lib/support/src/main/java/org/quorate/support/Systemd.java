package org.quorate.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds this process's place in systemd, and runs systemd's programs. Thread safe. */
public final class Systemd {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Pattern SERVICE =
            Pattern.compile("(?m)^[0-9]+:(?:name=systemd)?:/(?!user\\.slice/)(?:[^/]+\\.slice/)*([^/\\s]+\\.service)$");

    private Systemd() {}

    /** Returns the system service that this process belongs to; empty if it has none, or the machine runs no systemd. */
    public static Optional<String> service() {
        try {
            return Files.isDirectory(Path.of("/run/systemd/system"))
                    ? service(Files.readString(Path.of("/proc/self/cgroup")))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    static Optional<String> service(String cgroups) {
        return SERVICE.matcher(cgroups).results().map(match -> match.group(1)).findFirst();
    }

    /**
     * Runs a program whose output is short, and returns that output.
     *
     * @throws InterruptedIOException if the program does not finish within 15 seconds
     * @throws IOException with the output, if the program fails
     */
    public static String run(List<String> command) throws IOException, InterruptedException {
        var builder =
                new ProcessBuilder(command).redirectInput(new File("/dev/null")).redirectErrorStream(true);
        builder.environment().remove("NOTIFY_SOCKET"); // systemd's programs would report their exit in the node's name
        var process = builder.start();
        try {
            if (!process.waitFor(TIMEOUT)) {
                throw new InterruptedIOException(
                        command.getFirst() + " did not finish within " + TIMEOUT.toSeconds() + " s");
            }
            var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            if (process.exitValue() != 0) {
                throw new IOException(command.getFirst() + " failed: " + output.replace("\n", "; "));
            }
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
