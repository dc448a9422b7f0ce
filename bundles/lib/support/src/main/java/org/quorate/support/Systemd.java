package org.quorate.support;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    /** Returns whether a unit is active, or is starting or stopping. */
    public static boolean isRunning(String unit) throws IOException, InterruptedException {
        return !Set.of("inactive", "failed").contains(property(unit, "ActiveState"));
    }

    /** Returns a property of a unit. */
    public static String property(String unit, String name) throws IOException, InterruptedException {
        return systemctl("show", "--value", "--property", name, unit);
    }

    /** {@linkplain #run Runs} {@code systemctl}. */
    public static String systemctl(String... arguments) throws IOException, InterruptedException {
        return run(Stream.concat(Stream.of("systemctl"), Stream.of(arguments)).toList());
    }

    /**
     * Runs a program whose output is short, and returns that output.
     *
     * @throws InterruptedIOException if the program does not finish within 15 seconds
     * @throws IOException with the output, if the program fails
     */
    public static String run(List<String> command) throws IOException, InterruptedException {
        try {
            var result =
                    Programs.command(command).inheritEnvironment().mergeErrors().run(TIMEOUT);
            var output = result.output().strip();
            if (result.status() != 0) {
                throw new IOException(command.getFirst() + " failed: " + output.replace("\n", "; "));
            }
            return output;
        } catch (ProgramTimeoutException e) {
            throw new InterruptedIOException(e.getMessage());
        }
    }
}
