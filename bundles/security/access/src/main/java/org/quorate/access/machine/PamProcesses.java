package org.quorate.access.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import org.quorate.spi.access.RealmException;

/**
 * Runs each PAM transaction in a new {@link PamProgram}. Inside the node, a module that crashes or exits would take the node out of its
 * cluster, one that forks would stall the ring and inherit the watchdog device, and one that hangs could not be stopped. Thread safe.
 */
final class PamProcesses {
    private static final int CONCURRENT = 4;
    private static final Pattern RESULT = Pattern.compile("(?m)^" + PamProgram.RESULT + " (\\w+) ?(.*)$");

    /** The packaged runtime has its class archive for compact headers. A crash report or core dump would contain the password. */
    private static final List<String> JVM_OPTIONS = List.of(
            "-Xmx32m",
            "-XX:+UseSerialGC",
            "-XX:+UseCompactObjectHeaders",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-XX:+SuppressFatalErrorMessage",
            "-XX:-CreateCoredumpOnCrash",
            "-XX:+DisableAttachMechanism",
            "--enable-native-access=ALL-UNNAMED");

    private final Semaphore slots = new Semaphore(CONCURRENT, true);
    private final Path classes;
    private final Duration timeout;

    /**
     * Copies the program to a directory that only the node can write.
     *
     * @param timeout for a transaction, including the wait for one of the others to finish
     */
    PamProcesses(Path classes, Duration timeout) throws IOException {
        this.classes = classes;
        this.timeout = timeout;
        var name = PamProgram.class.getSimpleName() + ".class";
        var directory = Files.createDirectories(
                classes.resolve(PamProgram.class.getPackageName().replace('.', '/')));
        try (var content = Objects.requireNonNull(PamProgram.class.getResourceAsStream(name))) {
            Files.copy(content, directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Returns PAM's reason for refusing the login, or empty if PAM accepts it. {@link PamProgram} describes the arguments. */
    Optional<String> refusal(String directory, String user, String address, String password)
            throws RealmException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        if (!slots.tryAcquire(timeout.toNanos(), NANOSECONDS)) {
            throw timedOut(user);
        }
        try {
            var process = start();
            try {
                send(process, directory, user, address, password);
                if (!process.waitFor(deadline - System.nanoTime(), NANOSECONDS)) {
                    throw timedOut(user);
                }
                return result(process);
            } finally {
                var children = process.isAlive() ? process.descendants().toList() : List.<ProcessHandle>of();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        } catch (IOException e) {
            throw new RealmException("cannot run the process that calls PAM: " + e.getMessage());
        } finally {
            slots.release();
        }
    }

    private RealmException timedOut(String user) {
        return new RealmException("PAM did not check " + user + " within " + timeout.toSeconds()
                + " s; check the load of this machine, and the servers that its PAM modules use");
    }

    private Process start() throws IOException {
        var builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java")
                .directory(new File("/"))
                .redirectErrorStream(true);
        builder.command().addAll(JVM_OPTIONS);
        builder.command().addAll(List.of("-cp", classes.toAbsolutePath().toString(), PamProgram.class.getName()));
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder.start();
    }

    private static void send(Process process, String... fields) throws IOException {
        var request = new ByteArrayOutputStream();
        var output = new DataOutputStream(request);
        for (var field : fields) {
            output.writeUTF(field);
        }
        try (var input = process.getOutputStream()) {
            request.writeTo(input);
        } catch (IOException _) {
            // The process has already exited, and its output gives the reason.
        }
    }

    private static Optional<String> result(Process process) throws IOException, RealmException {
        // A program that a module has started may keep the pipe open, so do not wait for its end.
        var stream = process.getInputStream();
        var output = new String(stream.readNBytes(stream.available()), UTF_8);
        var result = RESULT.matcher(output);
        if (!result.find()) {
            throw new RealmException(("the process that calls PAM exited with code " + process.exitValue()
                            + " and no result; check the modules of the PAM service " + PamProgram.SERVICE + ". "
                            + output)
                    .strip());
        }
        return switch (result.group(1)) {
            case PamProgram.ACCEPTED -> Optional.empty();
            case PamProgram.REFUSED -> Optional.of(result.group(2));
            default ->
                throw new RealmException("PAM cannot be used (" + result.group(2)
                        + "); check that Linux-PAM is installed, and create or correct /etc/pam.d/"
                        + PamProgram.SERVICE);
        };
    }
}
