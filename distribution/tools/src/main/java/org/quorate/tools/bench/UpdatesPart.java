package org.quorate.tools.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** Measures the latency and rate of {@linkplain Update updates}, and then their {@linkplain UpdateWear disk writes}. */
record UpdatesPart(BenchOptions options, FileLoad load, Measurements measurements, PrintStream progress) {
    static final int WRITERS = 16;

    /** The duration of the load, including the window in which its rate is measured. */
    private static final int LOAD_SECONDS = 60;

    /** Measures latency. Must precede any full load. */
    void runFresh(BenchClusters clusters) throws StartException, InterruptedException {
        if (prepare(clusters)) {
            latency(clusters, "fresh", UpdateMetrics.FRESH_P50, UpdateMetrics.FRESH_P99);
        }
    }

    /** Applies the load and measures everything else. */
    void runLoaded(BenchClusters clusters) throws StartException, InterruptedException {
        if (!prepare(clusters)) {
            return;
        }
        clusters.each(cluster -> {
            List<Path> first = List.of(cluster.mount(1).orElseThrow());
            clusters.awaitQuiet();
            if (cluster.series() != Series.PEER && options.seconds() < LOAD_SECONDS) { // The peer has no JIT compiler.
                progress.printf("updates: %s: %d s of load%n", cluster.name(), LOAD_SECONDS);
                load.run(first, Operation.UPDATE, 1, Duration.ofSeconds(LOAD_SECONDS - options.seconds()));
            }
            rate(cluster, UpdateMetrics.ONE_WRITER, first, 1);
        });
        clusters.awaitQuiet();
        latency(clusters, "after load", UpdateMetrics.WARM_P50, UpdateMetrics.WARM_P99);
        clusters.each(cluster -> {
            clusters.awaitQuiet();
            rate(cluster, UpdateMetrics.MANY_WRITERS, cluster.trees(), WRITERS);
        });
        new UpdateWear(options, load, measurements, progress).run(clusters);
        if (options.needsBenchCommands()) { // Only such parts can follow.
            clusters.onQuorate(cluster -> FilesPart.clear(cluster.mount(1).orElseThrow()));
        }
    }

    /** Creates the directory of the locks, and returns whether the nodes have mounts. */
    private boolean prepare(BenchClusters clusters) throws StartException, InterruptedException {
        if (!clusters.quorate().hasMounts()) {
            measurements.note(UpdateMetrics.PREFIX, FilesPart.NOT_MOUNTED);
            return false;
        }
        clusters.each(cluster -> {
            Path mount = cluster.mount(1).orElseThrow();
            try {
                Update.prepare(mount);
            } catch (IOException e) {
                throw StartException.environment(mount + ": " + IoErrors.describe(e));
            }
        });
        return true;
    }

    private void latency(BenchClusters clusters, String state, Metric p50, Metric p99)
            throws StartException, InterruptedException {
        new LatencyPart(measurements, progress)
                .measure(
                        clusters,
                        "updates, " + state,
                        p50.id(),
                        p99.id(),
                        (mount, serial) -> Update.perform(mount, "paced", serial));
    }

    private void rate(BenchCluster cluster, Metric metric, List<Path> mounts, int writers)
            throws StartException, InterruptedException {
        double rate = load.run(mounts, Operation.UPDATE, writers, Duration.ofSeconds(options.seconds()))
                .perSecond();
        measurements.add(cluster.series(), metric.id(), rate);
        progress.printf("updates: %s: %s: %.0f op/s%n", cluster.name(), metric.text(), rate);
    }
}
