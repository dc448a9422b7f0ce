package org.quorate.spi.metrics;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Contributes series to {@code /metrics}. Register an implementation as a service. A node that runs without {@code --metrics} never calls
 * it.
 */
@ConsumerType
@FunctionalInterface
public interface MetricSource {
    /**
     * Reports the current values, once per scrape. Read them from memory: if the call throws or takes more than 2 s, the scrape omits
     * all series of this source. Calls come from any thread, one at a time.
     *
     * @param sink valid only during this call
     */
    void collect(MetricSink sink);
}
