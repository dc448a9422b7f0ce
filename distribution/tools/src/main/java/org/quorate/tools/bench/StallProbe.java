package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** Overwrites one file per mount in the background, and reports the longest time that a writer had to wait. */
final class StallProbe implements AutoCloseable {
    /** Keeps the writers from competing with the recovery for processors. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<FutureTask<Double>> writers = new ArrayList<>();
    private volatile boolean recording;
    private volatile boolean finished;

    /** One attempt to write. */
    interface Write {
        void run() throws IOException;
    }

    /** Starts a thread for each mount. Its writes are a warm-up until {@link #begin}. */
    StallProbe(List<Path> mounts) {
        this(mounts, PAUSE);
    }

    StallProbe(List<Path> mounts, Duration pause) {
        for (Path mount : mounts) {
            Path file = mount.resolve(FilesPart.DIRECTORY + "stall" + writers.size());
            var writer = new FutureTask<>(() -> longest(
                    () -> Files.write(file, new byte[Operation.SMALL_BYTES]),
                    () -> Thread.sleep(pause),
                    () -> recording,
                    () -> finished,
                    System::nanoTime));
            writers.add(writer);
            Thread.ofPlatform().name("stall-probe").daemon().start(writer);
        }
    }

    /** The wait between two attempts. */
    interface Pause {
        void run() throws InterruptedException;
    }

    /**
     * Writes until {@code finished}, at least once. A failed write is repeated, and counts from its first attempt.
     *
     * @param recording whether a write that completes now counts
     * @return the longest write in seconds
     * @throws IOException if a write still fails after the timeout
     */
    static double longest(
            Write write, Pause pause, BooleanSupplier recording, BooleanSupplier finished, LongSupplier nanoTime)
            throws IOException, InterruptedException {
        long longestNanos = 0;
        do {
            long beganNanos = nanoTime.getAsLong();
            while (true) {
                try {
                    write.run();
                    break;
                } catch (IOException e) {
                    if (nanoTime.getAsLong() - beganNanos > TIMEOUT.toNanos()) {
                        throw e;
                    }
                    pause.run();
                }
            }
            if (recording.getAsBoolean()) {
                longestNanos = Math.max(longestNanos, nanoTime.getAsLong() - beganNanos);
            }
            pause.run();
        } while (!finished.getAsBoolean());
        return longestNanos / 1e9;
    }

    /** Counts the writes that complete from now on. */
    void begin() {
        recording = true;
    }

    /** Waits for the outstanding writes and returns the longest write in seconds. */
    double finish() throws StartException, InterruptedException {
        finished = true;
        double longest = 0;
        try {
            for (var writer : writers) {
                longest = Math.max(longest, writer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            }
            return longest;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failed) {
                throw StartException.environment("writes did not resume: " + IoErrors.describe(failed));
            }
            throw new IllegalStateException(e.getCause());
        } catch (TimeoutException _) {
            throw StartException.environment("a write did not complete within " + TIMEOUT.toSeconds() + " s");
        }
    }

    /** Stops the writers without waiting for them. */
    @Override
    public void close() {
        writers.forEach(writer -> writer.cancel(true));
    }
}
