package org.quorate.integration.packages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.integration.corosync.Command;
import org.quorate.integration.corosync.Command.Answer;
import org.quorate.integration.nodes.Await;
import org.quorate.integration.nodes.Requires;

/** Debian machines n1, n2 and so on, with systemd as pid 1. The script {@code src/test/containers/containers} describes them. */
public final class Containers implements AutoCloseable {
    private static final String SCRIPT =
            Path.of("src/test/containers/containers").toAbsolutePath().toString();
    private static final long COMMAND_SECONDS = 240;

    private final Path directory;
    private final Process server;

    /** Boots the machines. They are removed at the latest when this JVM exits. */
    public Containers(Path directory, int count, Debian release) throws IOException {
        this(directory, count, release::root);
    }

    Containers(Path directory, int count, Supplier<Path> rootFileSystem) throws IOException {
        Requires.mount();
        Requires.programs("systemd-nspawn", "dpkg-deb", "ip", "nsenter", "unshare", "ssh-keygen");
        this.directory = directory;
        var root = rootFileSystem.get().toString();
        server = new ProcessBuilder(SCRIPT, "serve", directory.toString(), root, Integer.toString(count))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("server.log").toFile())
                .start();
        try {
            IntStream.rangeClosed(1, count).forEach(this::awaitBoot);
        } catch (AssertionError e) {
            close();
            throw new AssertionError(e.getMessage() + "\n" + Files.readString(directory.resolve("server.log")), e);
        }
    }

    /** Returns the directory that every machine sees as {@code /share}. */
    public Path share() {
        return directory.resolve("share");
    }

    /** Runs a Bash script as root. It stops at the first command that fails. */
    public Answer attempt(int machine, String script) {
        return start(machine, script).finish();
    }

    /** Runs a script that must succeed, and returns its output and errors. */
    public String type(int machine, String script) {
        return start(machine, script).output();
    }

    /** Runs a script on several machines at once. */
    public List<String> typeOnEach(List<Integer> machines, String script) {
        var jobs = machines.stream().map(machine -> start(machine, script)).toList();
        return jobs.stream().map(Job::output).toList();
    }

    /** Repeats a script until its output contains the pattern. */
    public void await(int machine, String script, String pattern) {
        var wanted = Pattern.compile(pattern, Pattern.DOTALL);
        Await.within(Duration.ofSeconds(COMMAND_SECONDS), "n" + machine + "# " + script + " prints " + pattern, () -> {
            var output = start(machine, script).awaitExit().output();
            if (!wanted.matcher(output).find()) {
                throw new IllegalStateException(output); // Await reports the last exception.
            }
            return true;
        });
    }

    /** Waits until systemd has started all units. */
    public void awaitBoot(int machine) {
        await(machine, "systemctl is-system-running", "^(running|degraded)");
    }

    public void reboot(int machine) {
        attempt(machine, "touch /run/before-reboot; systemctl reboot");
        await(machine, "test ! -e /run/before-reboot; echo rebooted", "^rebooted");
        awaitBoot(machine);
    }

    public void powerOff(int machine) {
        attempt(machine, "systemctl poweroff");
        awaitOff(machine);
    }

    /** Ends all processes of a running machine at once. */
    public void cutPower(int machine) {
        Command.of(SCRIPT, "cut-power", directory.toString(), Integer.toString(machine))
                .output();
        awaitOff(machine);
    }

    /** Starts a machine that is off, without waiting for its boot. */
    public void powerOn(int machine) {
        Command.of(SCRIPT, "power-on", directory.toString(), Integer.toString(machine))
                .output();
    }

    public boolean isOn(int machine) {
        return Files.exists(directory.resolve(machine + ".pid"));
    }

    private void awaitOff(int machine) {
        Await.until("n" + machine + " is off", () -> !isOn(machine));
    }

    /** Starts a script in the background. */
    public Job start(int machine, String script) {
        try {
            var log = Files.createTempFile(directory, "n" + machine + "-", ".out");
            var process = new ProcessBuilder(
                            SCRIPT, "run", directory.toString(), Integer.toString(machine), "set -e\n" + script)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            return new Job("n" + machine + "# " + script.strip(), process, log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A running script. */
    public record Job(String description, Process process, Path log) {
        /** Waits for a prompt, and types one line. */
        public Job answer(String prompt, String line) throws IOException {
            Await.match(prompt, this::text);
            process.getOutputStream().write((line + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
            return this;
        }

        /** Waits until the output contains the pattern. */
        public void await(String pattern) {
            Await.match(pattern, this::text);
        }

        /** Waits for the end, and adds the script to the transcript. */
        public Answer finish() {
            var answer = awaitExit();
            System.out.println(
                    "[" + LocalTime.now(ZoneOffset.UTC).withNano(0) + "] " + description + "\n" + answer.output());
            return answer;
        }

        /** Waits for the end, without a transcript. */
        public Answer awaitExit() {
            try {
                if (!process.waitFor(COMMAND_SECONDS, TimeUnit.SECONDS)) {
                    throw new AssertionError(description + "\ndid not exit:\n" + text());
                }
                return new Answer(process.exitValue(), text());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError(description + "\nwas interrupted", e);
            }
        }

        public String output() {
            var answer = finish();
            if (answer.exitCode() != 0) {
                throw new AssertionError(description + "\nexited with " + answer.exitCode() + ":\n" + answer.output());
            }
            return answer.output();
        }

        private String text() {
            try {
                return new String(Files.readAllBytes(log), UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.getOutputStream().close();
        server.onExit().orTimeout(COMMAND_SECONDS, TimeUnit.SECONDS).join();
    }
}
