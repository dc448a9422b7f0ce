package org.quorate.tools.bench;

import java.io.PrintStream;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** Measures write latency under a light load. */
record LatencyPart(Measurements measurements, PrintStream progress) {
    static final int WRITES_PER_SECOND = 5;

    /** The smallest count for which p99 is not the maximum. */
    private static final int WRITES = 101;

    void run(BenchClusters clusters) throws StartException, InterruptedException {
        if (!clusters.quorate().hasMounts()) {
            measurements.note(MetricIds.WRITE_LATENCY, FilesPart.NOT_MOUNTED);
            return;
        }
        measure(clusters, "latency", MetricIds.WRITE_P50, MetricIds.WRITE_P99, (mount, serial) -> {
            byte[] content = new byte[Operation.SMALL_BYTES];
            content[0] = (byte) serial;
            Files.write(mount.resolve(FilesPart.DIRECTORY + "latency"), content);
        });
    }

    /** Records two percentiles of a write's latency. The label starts the progress lines. */
    void measure(BenchClusters clusters, String label, String p50Id, String p99Id, PacedWrites.Write write)
            throws StartException, InterruptedException {
        var all = new PacedWrites(WRITES, WRITES_PER_SECOND).run(clusters, write);
        clusters.each(cluster -> {
            List<Double> millis = Objects.requireNonNull(all.get(cluster.series()));
            double p50 = Statistics.quantile(millis, 0.5).orElseThrow();
            double p99 = Statistics.quantile(millis, 0.99).orElseThrow();
            measurements.add(cluster.series(), p50Id, p50);
            measurements.add(cluster.series(), p99Id, p99);
            progress.printf("%s: %s: p50 %.2f ms, p99 %.2f ms%n", label, cluster.name(), p50, p99);
        });
    }
}
