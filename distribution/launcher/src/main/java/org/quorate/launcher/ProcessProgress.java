package org.quorate.launcher;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures the progress of this JVM. A step is a loaded class: every phase of a start loads some, and neither a deadlock nor an endless
 * loop does. Not thread safe.
 */
final class ProcessProgress implements Progress {
    private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Path threads;
    private final LongSupplier nanos;

    /** The total time that each thread has waited for a processor, by its directory. */
    private Map<Path, Long> waitedNanos = Map.of();

    private long sampledNanos;
    private long runningNanos;
    private long steps;

    /**
     * Begins to measure.
     *
     * @param threads {@code /proc/self/task}; without it, no time is omitted
     * @param nanos the monotonic clock
     */
    ProcessProgress(Path threads, LongSupplier nanos) {
        this.threads = threads;
        this.nanos = nanos;
        this.sampledNanos = nanos.getAsLong();
    }

    @Override
    public long runningNanos() {
        sample();
        return runningNanos;
    }

    @Override
    public long steps() {
        sample();
        return steps;
    }

    /** The start may depend on any thread, so the one that has waited longest counts. */
    private void sample() {
        long elapsedNanos = nanos.getAsLong() - sampledNanos;
        if (elapsedNanos < SAMPLE_NANOS) {
            return;
        }
        sampledNanos += elapsedNanos;
        var before = waitedNanos;
        waitedNanos = readWaits();
        long longestNanos = 0;
        for (var thread : waitedNanos.entrySet()) {
            longestNanos = Math.max(longestNanos, thread.getValue() - before.getOrDefault(thread.getKey(), 0L));
        }
        runningNanos += Math.max(0, elapsedNanos - longestNanos);
        steps = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
    }

    private Map<Path, Long> readWaits() {
        var waits = new HashMap<Path, Long>();
        try (var all = Files.newDirectoryStream(threads)) {
            all.forEach(thread -> waits.put(thread, waitedNanos(thread)));
        } catch (IOException _) {
            // The system has no /proc.
        }
        return waits;
    }

    /** Returns the second field of {@code schedstat}, the time spent on a run queue. */
    private static long waitedNanos(Path thread) {
        try {
            var fields = Files.readString(thread.resolve("schedstat")).split(" ", -1);
            return fields.length > 2 ? Long.parseLong(fields[1]) : 0;
        } catch (IOException _) {
            return 0; // the thread has exited, or the kernel keeps no such statistics
        }
    }
}
