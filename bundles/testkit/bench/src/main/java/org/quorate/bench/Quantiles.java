package org.quorate.bench;

import java.util.Arrays;

/** Sorted samples. */
public final class Quantiles {
    private final long[] sorted;

    private Quantiles(long[] sorted) {
        this.sorted = sorted;
    }

    /** Copies and sorts the samples, of which there must be at least one. */
    public static Quantiles of(long... values) {
        if (values.length == 0) {
            throw new IllegalArgumentException("nothing was measured");
        }
        long[] sorted = values.clone();
        Arrays.sort(sorted);
        return new Quantiles(sorted);
    }

    /** Returns the number of samples. */
    public int count() {
        return sorted.length;
    }

    /** Returns the quantile for a share from 0 to 1, without interpolation. */
    public long at(double share) {
        return sorted[(int) Math.min(sorted.length - 1, (long) (sorted.length * share))];
    }

    /** Returns the arithmetic mean. */
    public double mean() {
        return Arrays.stream(sorted).average().orElseThrow();
    }
}
