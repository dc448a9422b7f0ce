package org.quorate.tools.bench;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/** Starts the processes of a run and stops those that remain when it is closed. Thread-safe. */
final class ChildProcesses {
    /** A node normally exits within 10 seconds. */
    private static final int STOP_SECONDS = 15;

    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private final List<Process> started = new ArrayList<>();
    private boolean closed;

    /** The result of a command. The text includes standard error. */
    record Output(int exitCode, String text) {}

    /** Starts a process without waiting for it. */
    synchronized Process start(ProcessBuilder builder) throws StartException {
        if (closed) {
            throw StartException.environment("the benchmark is stopping");
        }
        try {
            Process process = builder.start();
            started.removeIf(earlier -> !earlier.isAlive());
            started.add(process);
            return process;
        } catch (IOException e) {
            throw StartException.environment(builder.command().getFirst() + " cannot be started: "
                    + IoErrors.describe(e) + "; check that it is installed");
        }
    }

    /** Prepares a process in its own session, so that Ctrl-C does not reach it and the run controls when it stops. */
    static ProcessBuilder builder(List<String> argv) {
        var all = new ArrayList<String>();
        if (Files.isExecutable(SETSID)) {
            all.add(SETSID.toString());
        }
        all.addAll(argv);
        return new ProcessBuilder(all).redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
    }

    /** Runs a command to completion, or kills it after the timeout. */
    Output run(List<String> argv, int seconds) throws StartException {
        Process process = start(builder(argv).redirectErrorStream(true));
        CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS).execute(process::destroyForcibly);
        try (var output = process.getInputStream()) {
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
            return new Output(process.waitFor(), text);
        } catch (IOException e) {
            throw StartException.environment(argv + ": " + IoErrors.describe(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StartException.environment("interrupted");
        }
    }

    /** Returns the user and system time of running processes, without that of their children. */
    static Duration cpu(Collection<Process> processes) throws StartException {
        Duration sum = Duration.ZERO;
        for (Process process : processes) {
            sum = sum.plus(process.info()
                    .totalCpuDuration()
                    .orElseThrow(() -> StartException.environment(
                            "cannot read the CPU time of process " + process.pid() + ", which may have exited")));
        }
        return sum;
    }

    /** Sends SIGTERM, then kills the processes that do not exit in time. */
    static void stop(Collection<Process> processes) throws InterruptedException {
        processes.forEach(Process::destroy);
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_SECONDS);
        for (Process process : processes) {
            if (!process.waitFor(Math.max(0, endNanos - System.nanoTime()), TimeUnit.NANOSECONDS)) {
                process.destroyForcibly();
                process.waitFor();
            }
        }
    }

    /** Sends SIGTERM and waits until the process has exited. */
    static void terminate(String name, Process process, Duration timeout) throws StartException, InterruptedException {
        process.destroy();
        if (!process.waitFor(timeout)) {
            throw StartException.environment(name + " did not stop within " + timeout.toSeconds() + " s; see its log");
        }
    }

    /** Stops all processes and rejects further starts. */
    void close() throws InterruptedException {
        List<Process> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(started);
        }
        stop(all);
    }
}
