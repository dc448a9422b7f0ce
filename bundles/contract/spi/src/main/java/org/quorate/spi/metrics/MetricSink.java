package org.quorate.spi.metrics;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Receives the series of one {@link MetricSource}. Each call reports one series; calls with the same name and different label values form
 * one metric.
 *
 * <p>Metric and label names consist of lower-case letters, digits and underscores, and start with a letter. {@code labels} alternates names
 * and values, such as {@code "pool", "fast"}. Every method throws {@link IllegalArgumentException} for an invalid name, a repeated series,
 * or a metric that was reported with another type or other label names.
 */
@ProviderType
public interface MetricSink {
    /** Reports a value that can rise and fall. */
    void gauge(String name, String help, double value, String... labels);

    /** Reports a gauge that is 1 for true and 0 for false. */
    default void flag(String name, String help, boolean value, String... labels) {
        gauge(name, help, value ? 1 : 0, labels);
    }

    /** Reports a total that only rises, until its source restarts. The name ends in {@code _total}. */
    void counter(String name, String help, double value, String... labels);

    /** Reports a distribution of durations. The name ends in {@code _seconds}. */
    void histogram(String name, String help, DurationHistogram histogram, String... labels);
}
