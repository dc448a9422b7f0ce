package org.quorate.tools.bench;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.quorate.launcher.StartException;

/** Measures ring throughput and latency, alternating between the clusters for each metric. */
final class RingPart {
    static final int LATENCY_BYTES = 64;

    /** One packet per message, which approximately fills a rotation. */
    static final int ROTATION_BYTES = 1024;

    /** The initial warm-up; JIT compilation is slow on two cores. */
    static final int FIRST_WARM_SECONDS = 4;

    /** The warm-up before each rate measurement. */
    static final int WARM_SECONDS = 1;

    /** The warm-up before each latency measurement, which uses different code paths than a saturated ring. */
    static final int LATENCY_WARM_SECONDS = 4;

    /** Long enough for the token to be held. */
    static final int IDLE_MILLIS = 20;

    private static final int LATENCY_COUNT = 10_000;
    private static final int IDLE_COUNT = 100;

    private final BenchOptions options;
    private final Measurements measurements;
    private final PrintStream progress;
    private final List<Double> pauses = new ArrayList<>();

    RingPart(BenchOptions options, Measurements measurements, PrintStream progress) {
        this.options = options;
        this.measurements = measurements;
        this.progress = progress;
    }

    void run(BenchClusters clusters) throws StartException, InterruptedException {
        int largest = options.sizes().stream().mapToInt(Integer::intValue).max().orElseThrow();
        clusters.each(cluster -> {
            progress.println("warm-up: " + cluster.name());
            cluster.throughput(LATENCY_BYTES, options.nodes(), FIRST_WARM_SECONDS, 1);
            cluster.throughput(largest, options.nodes(), FIRST_WARM_SECONDS, 1);
        });
        for (int size : options.sizes()) {
            for (int senders : options.senders()) {
                clusters.each(cluster -> throughput(cluster, size, senders));
            }
        }
        for (int node : options.numbers()) {
            clusters.each(
                    cluster -> latency(cluster, node, LATENCY_COUNT, 0, MetricIds.LATENCY_P50, MetricIds.LATENCY_P99));
        }
        for (int node : options.numbers()) {
            clusters.each(
                    cluster -> latency(cluster, node, IDLE_COUNT, IDLE_MILLIS, MetricIds.IDLE_P50, MetricIds.IDLE_P99));
        }
        measurements.add(Series.QUORATE, MetricIds.GC_COUNT, pauses.size());
        Statistics.quantile(pauses, 0.99).ifPresent(pause -> measurements.add(Series.QUORATE, MetricIds.GC_P99, pause));
        Statistics.quantile(pauses, 1).ifPresent(pause -> measurements.add(Series.QUORATE, MetricIds.GC_MAX, pause));
    }

    private void throughput(BenchCluster cluster, int size, int senders) throws StartException, InterruptedException {
        var result = cluster.throughput(size, senders, WARM_SECONDS, options.seconds());
        measurements.add(cluster.series(), MetricIds.messages(size, senders), result.messages());
        measurements.add(cluster.series(), MetricIds.megabytes(size, senders), result.megabytes());
        result.cpuSecondsPerGigabyte()
                .ifPresent(seconds -> measurements.add(cluster.series(), MetricIds.cpu(size, senders), seconds));
        pauses.addAll(result.gcMillis());
        if (senders == options.nodes() && size == ROTATION_BYTES) {
            result.rotationMicros().ifPresent(micros -> measurements.add(cluster.series(), MetricIds.ROTATION, micros));
        }
        progress.printf("%s: %d B, %d sending: %.0f msg/s%n", cluster.name(), size, senders, result.messages());
    }

    private void latency(BenchCluster cluster, int node, int count, int pauseMillis, String p50, String p99)
            throws StartException, InterruptedException {
        var result = cluster.latency(node, LATENCY_BYTES, count, pauseMillis, LATENCY_WARM_SECONDS);
        measurements.add(cluster.series(), p50, result.p50());
        measurements.add(cluster.series(), p99, result.p99());
        progress.printf(
                "%s: node %d, %d ms pause, latency p50 %.0f us, p99 %.0f us%n",
                cluster.name(), node, pauseMillis, result.p50(), result.p99());
    }
}
