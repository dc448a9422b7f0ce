package org.quorate.tools.bench;

import java.io.PrintStream;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import org.quorate.launcher.StartException;

/** Measures the memory and CPU time of nodes that have had no load. The clusters rest at the same time. */
record IdlePart(BenchOptions options, Measurements measurements, PrintStream progress) {
    /** The age of a cluster at which its window begins. */
    private static final Duration AGE = Duration.ofSeconds(50);

    /** The minimum time between the end of the last start and any window. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** The kernel reports CPU time in steps of 10 ms, and an idle node uses a few milliseconds per second. */
    private static final Duration WINDOW = Duration.ofSeconds(10);

    /** The mean percentage of a core per node, and the resident memory of the largest node. */
    record Usage(double percent, double megabytes) {}

    void run(BenchClusters clusters) throws StartException, InterruptedException {
        progress.println(
                "idle: waiting until each cluster is " + AGE.plus(WINDOW).toSeconds() + " s old");
        Map<Series, FutureTask<Usage>> windows = new EnumMap<>(Series.class);
        clusters.each(cluster -> windows.put(
                cluster.series(),
                Parallel.begin(() -> measure(cluster, clusters.beganNanos(cluster), options.nodes()))));
        clusters.each(cluster -> {
            Usage usage = Parallel.result(
                    Objects.requireNonNull(windows.get(cluster.series())), options.timeout(), "the idle window");
            measurements.add(cluster.series(), MetricIds.REST_CPU, usage.percent());
            measurements.add(cluster.series(), MetricIds.REST_MEMORY, usage.megabytes());
            progress.printf(
                    "idle: %s: %.0f MB, %.2f%% of a core%n", cluster.name(), usage.megabytes(), usage.percent());
        });
    }

    /** Measures the window that ends one minute after {@code originNanos}. */
    static Usage measure(BenchCluster cluster, long originNanos, int nodes)
            throws StartException, InterruptedException {
        Thread.sleep(SETTLING);
        Thread.sleep(AGE.minusNanos(System.nanoTime() - originNanos));
        long beganNanos = System.nanoTime();
        Duration before = cluster.cpu();
        Thread.sleep(WINDOW);
        Duration elapsed = Duration.ofNanos(System.nanoTime() - beganNanos);
        return new Usage(
                percentPerNode(cluster.cpu().minus(before), elapsed, nodes),
                cluster.memory().stream().mapToDouble(Memory::now).max().orElseThrow());
    }

    /** Converts the CPU time of all nodes to the mean percentage of a core per node. */
    static double percentPerNode(Duration cpu, Duration elapsed, int nodes) {
        return 100.0 * cpu.toNanos() / elapsed.toNanos() / nodes;
    }
}
