package org.quorate.access.machine;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import org.quorate.spi.access.RealmException;
import org.quorate.support.ProgramCall;
import org.quorate.support.ProgramExit;
import org.quorate.support.ProgramTimeoutException;
import org.quorate.support.Programs;

/**
 * Runs each PAM transaction in a new {@link PamProgram}. Inside the node, a module that crashes or exits would take the node out of its
 * cluster, one that forks would stall the ring and inherit the watchdog device, and one that hangs could not be stopped. Thread safe.
 */
final class PamProcesses {
    private static final int CONCURRENT = 4;
    private static final int MAX_OUTPUT_BYTES = 64 << 10;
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
            return result(prepare()
                    .input(request(directory, user, address, password))
                    .run(Duration.ofNanos(deadline - System.nanoTime())));
        } catch (ProgramTimeoutException _) {
            throw timedOut(user);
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

    private ProgramCall prepare() {
        var command = new ArrayList<>(JVM_OPTIONS);
        command.addFirst(System.getProperty("java.home") + "/bin/java");
        command.addAll(List.of("-cp", classes.toAbsolutePath().toString(), PamProgram.class.getName()));
        return Programs.command(command)
                .inRootDirectory()
                .environment(Map.of("PATH", Programs.PACKAGED_PATH, "LC_ALL", "C.UTF-8"))
                .mergeErrors()
                .truncateOutput(MAX_OUTPUT_BYTES);
    }

    private static byte[] request(String... fields) throws IOException {
        var request = new ByteArrayOutputStream();
        var output = new DataOutputStream(request);
        for (var field : fields) {
            output.writeUTF(field);
        }
        return request.toByteArray();
    }

    private static Optional<String> result(ProgramExit process) throws RealmException {
        var output = process.output();
        var result = RESULT.matcher(output);
        if (!result.find()) {
            throw new RealmException(("the process that calls PAM exited with code " + process.status()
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
