package org.quorate.metrics.scrape;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginContext;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.metrics.MetricSource;
import org.quorate.threads.Supervised;

/**
 * Calls one source on a thread of its own, so that all sources share one deadline. A source whose previous call has not returned is not
 * called again. Used by one scrape at a time.
 */
final class GuardedSource {
    private static final System.Logger LOG = System.getLogger(GuardedSource.class.getName());
    private static final String OPERATION = "MetricSource.collect";

    private final MetricSource source;
    private final PluginOrigin origin;
    private @Nullable Thread thread;
    private volatile @Nullable Map<String, MetricSnapshot> result;
    private boolean overdue;
    private volatile boolean failing;

    GuardedSource(MetricSource source, PluginOrigin origin) {
        this.source = source;
        this.origin = origin;
    }

    boolean wraps(MetricSource other) {
        return source == other;
    }

    PluginOrigin origin() {
        return origin;
    }

    void begin() {
        if (thread != null && thread.isAlive()) {
            return;
        }
        overdue = false;
        result = null;
        thread = Thread.ofPlatform()
                .name("quorate-metrics-source")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .start(Supervised.logged(this::collect));
    }

    private void collect() {
        try (var _ = PluginContext.enter(origin)) {
            var buffer = new SeriesBuffer(origin.builtIn());
            source.collect(buffer);
            result = buffer.metrics();
            failing = false;
        } catch (Throwable failure) {
            if (origin.builtIn()) {
                warn("failed: " + failure, failure);
            } else {
                var _ = PluginFaults.threw(origin, OPERATION, failure);
            }
        }
    }

    /** Returns the metrics of the call that {@link #begin} started; empty if it failed or is overdue. */
    Optional<Map<String, MetricSnapshot>> await(long deadlineNanos, Duration timeout) throws InterruptedException {
        var running = thread;
        if (running == null || overdue) {
            return Optional.empty();
        }
        if (running.join(Duration.ofNanos(deadlineNanos - System.nanoTime()))) {
            return Optional.ofNullable(result);
        }
        overdue = true;
        if (origin.builtIn()) {
            warn("did not return within " + timeout.toMillis() + " ms", null);
        } else {
            var _ = PluginFaults.blocked(origin, OPERATION, timeout, running);
            running.interrupt();
        }
        return Optional.empty();
    }

    /** Reports that another source already has a metric of this one. */
    void conflicts(String metric) {
        var _ = PluginFaults.report(
                origin, OPERATION + " reported " + metric + ", which another source also reports", null);
    }

    private void warn(String problem, @Nullable Throwable failure) {
        if (!failing) {
            failing = true;
            LOG.log(
                    Level.WARNING,
                    "metrics: " + source.getClass().getName() + " " + problem
                            + "; its series are omitted until it recovers",
                    failure);
        }
    }
}
