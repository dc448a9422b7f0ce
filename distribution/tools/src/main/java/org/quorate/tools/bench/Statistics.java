package org.quorate.tools.bench;

import java.util.List;
import java.util.OptionalDouble;

/** Statistics for small samples. */
final class Statistics {
    private Statistics() {}

    /** Returns the median; for an even count, the mean of the two middle values. */
    static OptionalDouble median(List<Double> samples) {
        if (samples.isEmpty()) {
            return OptionalDouble.empty();
        }
        List<Double> sorted = samples.stream().sorted().toList();
        int middle = sorted.size() / 2;
        return OptionalDouble.of(
                sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2);
    }

    /** Returns a quantile without interpolation. */
    static OptionalDouble quantile(List<Double> samples, double share) {
        List<Double> sorted = samples.stream().sorted().toList();
        return sorted.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(sorted.get((int) Math.min(sorted.size() - 1, (long) (sorted.size() * share))));
    }

    static double mean(List<Double> samples) {
        return samples.stream().mapToDouble(Double::doubleValue).average().orElse(0);
    }
}
