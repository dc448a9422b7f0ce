package com.example.metrics;

import org.osgi.service.component.annotations.Component;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** A plugin with one series. */
@Component
public final class Backups implements MetricSource {
    @Override
    public void collect(MetricSink sink) {
        sink.gauge("example_backups", "Backups.", 3, "pool", "fast");
    }
}
