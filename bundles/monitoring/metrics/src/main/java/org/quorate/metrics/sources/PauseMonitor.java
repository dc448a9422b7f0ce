package org.quorate.metrics.sources;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.quorate.spi.metrics.DurationHistogram;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;
import org.quorate.threads.Supervised;

/** Measures how late a periodic timer fires. That covers garbage collection, swapping and a lack of CPU, like corosync's schedmiss. */
@Component
public final class PauseMonitor implements MetricSource {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final DurationHistogram pauses = DurationHistogram.withBounds(0.01, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10);
    private final ScheduledExecutorService timer = Supervised.executor(
            Thread.ofPlatform().name("quorate-metrics-pauses").daemon().factory());
    private long lastNanos = System.nanoTime();

    /** Starts the timer. */
    @Activate
    public PauseMonitor() {
        var _ = timer.scheduleWithFixedDelay(this::tick, INTERVAL_NANOS, INTERVAL_NANOS, TimeUnit.NANOSECONDS);
    }

    private void tick() {
        long now = System.nanoTime();
        pauses.recordNanos(now - lastNanos - INTERVAL_NANOS);
        lastNanos = now;
    }

    @Deactivate
    void stop() {
        timer.shutdownNow();
    }

    @Override
    public void collect(MetricSink sink) {
        sink.histogram(
                "quorate_jvm_pause_seconds",
                "Delay of a timer that fires every 100 ms, like corosync's schedmiss. A pause is understated by"
                        + " up to 100 ms.",
                pauses);
    }
}
