package org.quorate.tools.bench;

import java.io.PrintStream;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.quorate.launcher.StartException;

/** Measures the memory and CPU time of nodes that have had no load. Both clusters share one window. */
record IdlePart(BenchOptions options, Measurements measurements, PrintStream progress) {
    /** Excludes the work that follows a start. */
    static final Duration SETTLING = Duration.ofSeconds(10);

    /** The kernel reports CPU time in steps of 10 ms, and an idle node uses a few milliseconds per second. */
    static final Duration WINDOW = Duration.ofSeconds(15);

    private record Usage(Duration cpu, long nanos) {
        static Usage of(BenchCluster cluster) throws StartException {
            return new Usage(cluster.cpu(), System.nanoTime());
        }
    }

    void run(BenchClusters clusters) throws StartException, InterruptedException {
        progress.println("idle: waiting for " + SETTLING.plus(WINDOW).toSeconds() + " s");
        clusters.each(BenchCluster::trees);
        Thread.sleep(SETTLING);
        Map<Series, Usage> before = new EnumMap<>(Series.class);
        clusters.each(cluster -> before.put(cluster.series(), Usage.of(cluster)));
        Thread.sleep(WINDOW);
        clusters.each(cluster -> {
            Usage after = Usage.of(cluster);
            Usage began = before.getOrDefault(cluster.series(), after);
            double percent = percentPerNode(
                    after.cpu().minus(began.cpu()), Duration.ofNanos(after.nanos() - began.nanos()), options.nodes());
            double megabytes =
                    cluster.memory().stream().mapToDouble(Memory::now).max().orElseThrow();
            measurements.add(cluster.series(), MetricIds.REST_CPU, percent);
            measurements.add(cluster.series(), MetricIds.REST_MEMORY, megabytes);
            progress.printf("idle: %s: %.0f MB, %.2f%% of a core%n", cluster.name(), megabytes, percent);
        });
    }

    /** Converts the CPU time of all nodes to the mean percentage of a core per node. */
    static double percentPerNode(Duration cpu, Duration elapsed, int nodes) {
        return 100.0 * cpu.toNanos() / elapsed.toNanos() / nodes;
    }
}
