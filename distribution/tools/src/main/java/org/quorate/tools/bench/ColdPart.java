package org.quorate.tools.bench;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** Measures file creation as the first full load on the nodes, and optionally again after a warm-up. */
record ColdPart(BenchOptions options, FileLoad load, Measurements measurements, PrintStream progress) {
    private static final int WARM_SECONDS = 18;

    /** Returns the seconds of load before the warm window, including the cold one. */
    static int warmSeconds(BenchOptions options) {
        return Math.max(WARM_SECONDS, options.seconds());
    }

    void run(BenchClusters clusters) throws StartException, InterruptedException {
        clusters.each(cluster -> {
            List<Path> trees = cluster.trees();
            if (trees.isEmpty()) {
                measurements.note(MetricIds.COLD, FilesPart.NOT_MOUNTED);
                measurements.note(MetricIds.WARM, FilesPart.NOT_MOUNTED);
                return;
            }
            clusters.awaitQuiet();
            Path mount = trees.getFirst();
            boolean quorate = cluster.series() != Series.PEER; // The peer has no JIT compiler, and cannot list files.
            measure(cluster, mount, MetricIds.COLD);
            if (options.has(BenchOptions.Part.WARM)) {
                if (quorate && options.seconds() < WARM_SECONDS) {
                    create(mount, "warm-up", WARM_SECONDS - options.seconds());
                }
                measure(cluster, mount, MetricIds.WARM);
            }
            if (quorate && options.needsBenchCommands()) { // Only such parts can follow.
                FilesPart.clear(mount);
            }
        });
    }

    private void measure(BenchCluster cluster, Path mount, String id) throws StartException, InterruptedException {
        double rate = create(mount, id, options.seconds());
        measurements.add(cluster.series(), id, rate);
        progress.printf("%s: %s: %.0f op/s%n", id, cluster.name(), rate);
    }

    private double create(Path mount, String name, int seconds) throws StartException, InterruptedException {
        var directory = List.of(mount.resolve(FilesPart.DIRECTORY + name));
        return load.run(directory, Operation.CREATE, 1, Duration.ofSeconds(seconds))
                .perSecond();
    }
}
