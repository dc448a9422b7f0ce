package org.quorate.integration.packages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.quorate.integration.corosync.Command;
import org.quorate.integration.corosync.Command.Answer;
import org.quorate.integration.nodes.Await;
import org.quorate.integration.nodes.Requires;

/** Debian machines n1, n2 and so on, with systemd as pid 1. The script {@code src/test/containers/containers} describes them. */
final class Containers implements AutoCloseable {
    private static final String SCRIPT =
            Path.of("src/test/containers/containers").toAbsolutePath().toString();
    private static final long COMMAND_SECONDS = 240;

    private final Path directory;
    private final Process server;

    /** Boots the machines. They are removed at the latest when this JVM exits. */
    Containers(Path directory, int count) throws IOException {
        Requires.mount();
        Requires.programs("systemd-nspawn", "mmdebstrap", "dpkg-deb", "ip", "nsenter", "unshare", "ssh-keygen");
        this.directory = directory;
        var root = root().toString();
        Command.of(SCRIPT, "root", root).output();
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

    private static Path root() {
        var cache = Objects.requireNonNullElse(
                System.getenv("XDG_CACHE_HOME"), System.getProperty("user.home") + "/.cache");
        return Path.of(System.getProperty("quorate.rootfs", cache + "/quorate/container-root-2"));
    }

    /** Returns the directory that every machine sees as {@code /share}. */
    Path share() {
        return directory.resolve("share");
    }

    /** Runs a Bash script as root. It stops at the first command that fails. */
    Answer attempt(int machine, String script) {
        return start(machine, script).finish();
    }

    /** Runs a script that must succeed, and returns its output and errors. */
    String type(int machine, String script) {
        return start(machine, script).output();
    }

    /** Runs a script on several machines at once. */
    List<String> typeOnEach(List<Integer> machines, String script) {
        var jobs = machines.stream().map(machine -> start(machine, script)).toList();
        return jobs.stream().map(Job::output).toList();
    }

    /** Repeats a script until its output contains the pattern. */
    void await(int machine, String script, String pattern) {
        Await.match(pattern, () -> start(machine, script).awaitExit().output());
    }

    private void awaitBoot(int machine) {
        await(machine, "systemctl is-system-running", "^(running|degraded)");
    }

    void reboot(int machine) {
        attempt(machine, "touch /run/before-reboot; systemctl reboot");
        await(machine, "test ! -e /run/before-reboot; echo rebooted", "^rebooted");
        awaitBoot(machine);
    }

    void powerOff(int machine) {
        attempt(machine, "systemctl poweroff");
        awaitOff(machine);
    }

    /** Ends all processes of a running machine at once. */
    void cutPower(int machine) {
        Command.of(SCRIPT, "cut-power", directory.toString(), Integer.toString(machine))
                .output();
        awaitOff(machine);
    }

    /** Starts a machine that is off, without waiting for its boot. */
    void powerOn(int machine) {
        try {
            server.getOutputStream().write((machine + "\n").getBytes(UTF_8));
            server.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitOff(int machine) {
        Await.until("n" + machine + " is off", () -> Files.notExists(directory.resolve(machine + ".pid")));
    }

    /** Starts a script in the background. */
    Job start(int machine, String script) {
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
    record Job(String description, Process process, Path log) {
        /** Waits for a prompt, and types one line. */
        Job answer(String prompt, String line) throws IOException {
            Await.match(prompt, this::text);
            process.getOutputStream().write((line + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
            return this;
        }

        /** Waits for the end, and adds the script to the transcript. */
        Answer finish() {
            var answer = awaitExit();
            System.out.println(
                    "[" + LocalTime.now(ZoneOffset.UTC).withNano(0) + "] " + description + "\n" + answer.output());
            return answer;
        }

        private Answer awaitExit() {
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

        String output() {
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
