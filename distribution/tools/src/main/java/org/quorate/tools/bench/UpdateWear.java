package org.quorate.tools.bench;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** Measures how many bytes the changes of node 1 cause another node to write to its disk. */
record UpdateWear(BenchOptions options, FileLoad load, Measurements measurements, PrintStream progress) {
    static final int FILE_BYTES = 256 * 1024;
    static final int PIECE_BYTES = 8 * 1024;

    private static final PacedWrites UPDATES = new PacedWrites(20, 1);
    private static final PacedWrites FILES = new PacedWrites(8, 1);

    /** Long enough for delayed commits and for the history, which is written about once a second. */
    private static final Duration SETTLE = Duration.ofSeconds(3);

    void run(BenchClusters clusters) throws StartException, InterruptedException {
        clusters.awaitQuiet();
        Thread.sleep(SETTLE);
        clusters.each(this::backToBack);
        paced(clusters, UpdateMetrics.DISK_PACED, UPDATES, (mount, serial) -> Update.perform(mount, "paced", serial));
        paced(
                clusters,
                UpdateMetrics.DISK_PIECES,
                FILES,
                (mount, serial) -> Update.replace(mount, "pieces" + serial, content(serial), PIECE_BYTES));
    }

    private void backToBack(BenchCluster cluster) throws StartException, InterruptedException {
        var mount = List.of(cluster.mount(1).orElseThrow());
        List<Long> before = written(cluster);
        long updates = load.run(mount, Operation.UPDATE, 1, Duration.ofSeconds(options.seconds()))
                .operations();
        Thread.sleep(SETTLE);
        report(cluster, UpdateMetrics.DISK_BUSY, before, updates);
    }

    private void paced(BenchClusters clusters, Metric metric, PacedWrites writes, PacedWrites.Write write)
            throws StartException, InterruptedException {
        Map<Series, List<Long>> before = new EnumMap<>(Series.class);
        clusters.each(cluster -> before.put(cluster.series(), written(cluster)));
        writes.run(clusters, write);
        Thread.sleep(SETTLE);
        clusters.each(cluster ->
                report(cluster, metric, Objects.requireNonNull(before.get(cluster.series())), writes.count()));
    }

    /** Returns random bytes, which can be neither compressed nor deduplicated. */
    private static byte[] content(int serial) {
        byte[] content = new byte[FILE_BYTES];
        new Random(serial).nextBytes(content);
        return content;
    }

    /** Returns the counters of all nodes except the writer. */
    private List<Long> written(BenchCluster cluster) throws StartException {
        List<Long> bytes = new ArrayList<>();
        for (int node = 2; node <= options.nodes(); node++) {
            bytes.add(cluster.diskBytes(node));
        }
        return bytes;
    }

    private void report(BenchCluster cluster, Metric metric, List<Long> before, long changes) throws StartException {
        double kibibytes = kibibytesPerChange(before, written(cluster), changes);
        measurements.add(cluster.series(), metric.id(), kibibytes);
        progress.printf("updates: %s: disk writes %s: %.1f KiB%n", cluster.name(), metric.text(), kibibytes);
    }

    /** Returns the result of the node whose counter has grown most. */
    static double kibibytesPerChange(List<Long> before, List<Long> after, long changes) {
        long bytes = IntStream.range(0, before.size())
                .mapToLong(index -> after.get(index) - before.get(index))
                .max()
                .orElseThrow();
        return bytes / 1024.0 / changes;
    }
}
