package org.quorate.support;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;

/**
 * Serves the pipes of a process, and kills it when closed. The pipes are polled, because a blocking read has no deadline, and would
 * not return while a daemon or a process that hangs in the kernel holds the other end.
 */
final class RunningProgram implements AutoCloseable {
    /** The smallest capacity of a pipe; see pipe(7). */
    private static final int PIPE_BYTES = 4096;

    private static final long MIN_POLL_NANOS = 100_000;
    private static final long MAX_POLL_NANOS = 50_000_000;

    private final Process process;
    private final Capture output;
    private final Capture errors;
    private final Duration killTimeout;
    private List<ProcessHandle> terminated = List.of();

    RunningProgram(Process process, int outputBytes, int errorBytes, Duration killTimeout) {
        this.process = process;
        this.killTimeout = killTimeout;
        output = new Capture(process.getInputStream(), outputBytes);
        errors = new Capture(process.getErrorStream(), errorBytes);
    }

    /** Writes and closes the input without blocking. */
    void send(byte[] input) {
        if (input.length <= PIPE_BYTES) {
            write(input);
        } else {
            Thread.ofVirtual().name("quorate-program-input").start(() -> write(input));
        }
    }

    private void write(byte[] input) {
        try (var stream = process.getOutputStream()) {
            stream.write(input);
        } catch (IOException _) {
            // The program does not read all of its input; its exit status shows whether that is a failure.
        }
    }

    /** Collects output, and returns whether the process has exited in time. An exit ends the wait at once. */
    boolean await(Duration timeout) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + NANOSECONDS.convert(timeout);
        long pause = MIN_POLL_NANOS;
        while (true) {
            long left = deadline - System.nanoTime();
            boolean exited = process.waitFor(Math.min(pause, left), NANOSECONDS);
            int bytes = output.poll() + errors.poll();
            if (exited || left <= 0) {
                return exited;
            }
            pause = bytes > 0 ? MIN_POLL_NANOS : Math.min(2 * pause, MAX_POLL_NANOS);
        }
    }

    /** Sends SIGTERM to the process and its descendants, and waits for the process. Does nothing without a grace period. */
    void terminate(Duration grace) throws IOException, InterruptedException {
        if (grace.isPositive()) {
            terminated = process.descendants().toList(); // unknown once the process has exited
            process.toHandle().destroy();
            terminated.forEach(ProcessHandle::destroy);
            await(grace);
        }
    }

    boolean isTruncated() {
        return output.truncated;
    }

    ProgramExit result() {
        return new ProgramExit(process.exitValue(), output.kept.toByteArray(), errors.kept.toByteArray());
    }

    @Override
    public void close() throws IOException {
        try (var _ = output.stream;
                var _ = errors.stream) {
            Programs.kill(process);
            terminated.forEach(ProcessHandle::destroyForcibly);
            if (killTimeout.isPositive() && process.isAlive()) {
                process.onExit()
                        .completeOnTimeout(process, killTimeout.toNanos(), NANOSECONDS)
                        .join();
            }
        }
    }

    /** Keeps the beginning of a stream, and discards the rest so that the writer does not block. */
    private static final class Capture {
        final InputStream stream;
        final int limit;
        final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        boolean truncated;

        Capture(InputStream stream, int limit) {
            this.stream = stream;
            this.limit = limit;
        }

        /** Reads what has arrived, and returns its length. */
        int poll() throws IOException {
            var bytes = stream.readNBytes(stream.available());
            int room = limit - kept.size();
            truncated |= bytes.length > room;
            kept.write(bytes, 0, Math.min(bytes.length, room));
            return bytes.length;
        }
    }
}
