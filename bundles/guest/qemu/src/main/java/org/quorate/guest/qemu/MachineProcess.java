package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The QEMU or swtpm process of a VM. It is identified by the PID file in its arguments, because a process ID can be reused. */
record MachineProcess(ProcessHandle handle, List<String> arguments) {
    private static final long POLL_MILLIS = 20;
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

    /** Returns the process that wrote a PID file, if it still runs. */
    static Optional<MachineProcess> find(Path pidFile) throws IOException {
        String pid;
        try {
            pid = new String(Files.readAllBytes(pidFile), UTF_8).strip();
        } catch (IOException e) {
            if (Files.notExists(pidFile)) {
                return Optional.empty();
            }
            throw e;
        }
        if (!pid.matches("[0-9]{1,9}")) {
            return Optional.empty();
        }
        var handle = ProcessHandle.of(Long.parseLong(pid));
        try {
            var arguments = new String(Files.readAllBytes(Path.of("/proc", pid, "cmdline")), UTF_8);
            return handle.map(found -> new MachineProcess(found, List.of(arguments.split("\0", -1))))
                    .filter(process -> process.wrote(pidFile));
        } catch (IOException e) {
            // Reporting a live VM as stopped could start it twice.
            if (handle.filter(ProcessHandle::isAlive).isPresent()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private boolean wrote(Path pidFile) {
        int option = arguments.indexOf(arguments.contains("-pidfile") ? "-pidfile" : "--pid");
        try {
            // The node's home may be reached by another path than at the launch.
            return option >= 0
                    && option + 1 < arguments.size()
                    && Files.isSameFile(Path.of(arguments.get(option + 1).replaceFirst("^file=", "")), pidFile);
        } catch (IOException | InvalidPathException _) {
            return false;
        }
    }

    long pid() {
        return handle.pid();
    }

    /** Returns a file of the process in {@code /proc}; empty text if the process has exited. */
    String read(String name) {
        try {
            return new String(Files.readAllBytes(Path.of("/proc", Long.toString(handle.pid()), name)), UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    /** Sends SIGTERM, on which QEMU halts the guest and flushes its disks, and SIGKILL if that takes too long or the wait is interrupted. */
    void terminate() throws IOException, InterruptedException {
        handle.destroy();
        try {
            if (awaitExit(FLUSH_TIMEOUT)) {
                return;
            }
        } finally {
            handle.destroyForcibly();
        }
        if (!awaitExit(KILL_TIMEOUT)) {
            throw new IOException("process " + pid() + " does not exit after SIGKILL; check whether its storage hangs");
        }
    }

    /** Waits until the process has released its disks and interfaces, and returns false after the timeout. */
    boolean awaitExit(Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        while (!hasExited()) {
            if (Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) >= 0) {
                return false;
            }
            Thread.sleep(POLL_MILLIS);
        }
        return true;
    }

    /** A zombie counts as alive for the JDK, and remains where init does not reap it. */
    private boolean hasExited() {
        var status = read("status");
        return !handle.isAlive() || (status.contains("\nState:\tZ") && status.contains("\nThreads:\t1\n"));
    }
}
