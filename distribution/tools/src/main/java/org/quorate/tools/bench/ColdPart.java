package org.quorate.tools.bench;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** Measures file creation without a warm-up. It must be the first load on the nodes. */
record ColdPart(BenchOptions options, FileLoad load, Measurements measurements, PrintStream progress) {
    void run(BenchClusters clusters) throws StartException, InterruptedException {
        clusters.each(cluster -> {
            List<Path> trees = cluster.trees();
            if (trees.isEmpty()) {
                measurements.note(MetricIds.COLD, FilesPart.NOT_MOUNTED);
                return;
            }
            clusters.quorate().awaitQuiet();
            var directory = List.of(trees.getFirst().resolve(FilesPart.DIRECTORY + "cold"));
            double rate = load.run(directory, Operation.CREATE, 1, Duration.ofSeconds(options.seconds()))
                    .perSecond();
            measurements.add(cluster.series(), MetricIds.COLD, rate);
            progress.printf("cold: %s: %.0f op/s%n", cluster.name(), rate);
            if (cluster.series() == Series.QUORATE) { // The peer cannot delete files.
                FilesPart.remove(directory);
            }
        });
    }
}
