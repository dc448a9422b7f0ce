package org.quorate.metrics.scrape;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.config.PrometheusProperties;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.metrics.MetricSource;

/** Produces the body of {@code /metrics}. A source that fails loses all its series, and affects no other source. Thread safe. */
public final class Scraper {
    /** The media type of the result. */
    public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private final Duration timeout;
    private final List<GuardedSource> sources = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();

    /** Created by the first scrape, to keep its classes out of the node's start. */
    private @Nullable PrometheusRegistry runtime;

    private byte[] last = new byte[0];
    private volatile long completed;

    /** Creates a scraper that waits for the sources at most for the timeout. */
    public Scraper(Duration timeout) {
        this.timeout = timeout;
    }

    /** Includes a source in later scrapes. */
    public void add(MetricSource source, PluginOrigin origin) {
        sources.add(new GuardedSource(source, origin));
    }

    /** Excludes a source from later scrapes. */
    public void remove(MetricSource source) {
        sources.removeIf(guarded -> guarded.wraps(source));
    }

    /** Returns the current series. Callers that arrive during a scrape share its result, and must not modify it. */
    public byte[] scrape() throws IOException, InterruptedException {
        long before = completed;
        lock.lockInterruptibly();
        try {
            if (completed == before) {
                var out = new ByteArrayOutputStream();
                PrometheusTextFormatWriter.create().write(out, collect(), EscapingScheme.UNDERSCORE_ESCAPING);
                last = out.toByteArray();
                completed = before + 1;
            }
            return last;
        } finally {
            lock.unlock();
        }
    }

    private MetricSnapshots collect() throws InterruptedException {
        var current = new ArrayList<>(sources);
        current.sort(Comparator.comparing(source -> !source.origin().builtIn()));
        current.forEach(GuardedSource::begin);
        long deadline = System.nanoTime() + timeout.toNanos();

        var metrics = new HashMap<String, MetricSnapshot>();
        var up = new TreeMap<String, Boolean>();
        for (var source : current) {
            var reported = source.await(deadline, timeout);
            boolean merged = reported.isPresent() && merge(source, reported.get(), metrics);
            up.merge(source.origin().name(), merged, Boolean::logicalAnd);
        }
        var own = new SeriesBuffer(true);
        up.forEach((bundle, value) -> own.flag(
                "quorate_metric_source_up", "Whether all sources of the bundle reported.", value, "bundle", bundle));

        var all = new ArrayList<>(metrics.values());
        all.addAll(own.metrics().values());
        runtime().scrape().forEach(all::add);
        return new MetricSnapshots(all);
    }

    private static boolean merge(
            GuardedSource source, Map<String, MetricSnapshot> reported, Map<String, MetricSnapshot> metrics) {
        var conflict = reported.keySet().stream().filter(metrics::containsKey).findFirst();
        conflict.ifPresentOrElse(source::conflicts, () -> metrics.putAll(reported));
        return conflict.isEmpty();
    }

    private PrometheusRegistry runtime() {
        if (runtime == null) {
            var defaults = PrometheusProperties.builder().build();
            runtime = new PrometheusRegistry();
            JvmGarbageCollectorMetrics.builder(defaults).register(runtime);
            JvmMemoryMetrics.builder(defaults).register(runtime);
            ProcessMetrics.builder(defaults).register(runtime);
        }
        return runtime;
    }
}
