package org.quorate.spi.metrics;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts durations in fixed buckets. It is thread-safe, and recording neither allocates nor locks. */
public final class DurationHistogram {
    private static final double NANOS_PER_SECOND = 1e9;

    private final long[] boundNanos;
    private final AtomicLongArray counts;
    private final AtomicLong sumNanos = new AtomicLong();

    private DurationHistogram(long[] boundNanos) {
        this.boundNanos = boundNanos;
        this.counts = new AtomicLongArray(boundNanos.length + 1);
    }

    /**
     * Creates an empty histogram. A last bucket without an upper bound is added.
     *
     * @param upperBoundSeconds the inclusive upper bound of each bucket
     * @throws IllegalArgumentException unless there are 1 to 64 bounds that are finite, positive and ascending
     */
    public static DurationHistogram withBounds(double... upperBoundSeconds) {
        long[] nanos = new long[upperBoundSeconds.length];
        boolean valid = nanos.length >= 1 && nanos.length <= 64;
        for (int i = 0; i < nanos.length; i++) {
            nanos[i] = Math.round(upperBoundSeconds[i] * NANOS_PER_SECOND);
            valid &= nanos[i] < Long.MAX_VALUE && nanos[i] > (i == 0 ? 0 : nanos[i - 1]);
        }
        if (!valid) {
            throw new IllegalArgumentException("a histogram needs 1 to 64 finite, positive, ascending bounds, but got "
                    + Arrays.toString(upperBoundSeconds));
        }
        return new DurationHistogram(nanos);
    }

    /** Records one duration. A negative duration counts as zero. */
    public void record(Duration duration) {
        recordNanos(duration.toNanos());
    }

    /** Records one duration in nanoseconds. A negative duration counts as zero. */
    public void recordNanos(long nanos) {
        int bucket = 0;
        while (bucket < boundNanos.length && nanos > boundNanos[bucket]) {
            bucket++;
        }
        counts.incrementAndGet(bucket);
        sumNanos.addAndGet(Math.max(0, nanos));
    }

    /** Returns the upper bound of each bucket in seconds. The last one is infinite. */
    public double[] upperBounds() {
        double[] bounds = new double[boundNanos.length + 1];
        Arrays.setAll(bounds, i -> i < boundNanos.length ? boundNanos[i] / NANOS_PER_SECOND : Double.POSITIVE_INFINITY);
        return bounds;
    }

    /** Returns the number of durations in each bucket, not cumulated. */
    public long[] counts() {
        long[] copy = new long[counts.length()];
        Arrays.setAll(copy, counts::get);
        return copy;
    }

    /** Returns the sum of all recorded durations in seconds. */
    public double sumSeconds() {
        return sumNanos.get() / NANOS_PER_SECOND;
    }
}
