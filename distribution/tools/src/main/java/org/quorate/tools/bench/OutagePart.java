package org.quorate.tools.bench;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.quorate.launcher.StartException;

/**
 * Measures how long writers stall when the last machine vanishes silently. Both clusters use that machine, so one cut
 * serves both.
 */
record OutagePart(BenchOptions options, Namespaces namespaces, Measurements measurements, PrintStream progress) {
    /** The minimum age of the ring when a machine fails. */
    static final Duration STABLE = Duration.ofSeconds(3);

    /** How long the writers continue in the new ring. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(1);

    void run(BenchClusters clusters) throws StartException, InterruptedException {
        int victim = options.nodes();
        Map<Series, StallProbe> probes = new EnumMap<>(Series.class);
        clusters.quorate().awaitQuiet();
        try {
            clusters.each(cluster -> {
                List<Path> trees = cluster.trees();
                if (trees.isEmpty()) {
                    measurements.note(MetricIds.OUTAGE, FilesPart.NOT_MOUNTED);
                } else {
                    probes.put(cluster.series(), new StallProbe(trees.subList(0, victim - 1)));
                }
            });
            Thread.sleep(STABLE);
            probes.values().forEach(StallProbe::begin);
            namespaces.disconnect(victim);
            clusters.each(cluster -> {
                StallProbe probe = probes.get(cluster.series());
                if (probe != null) {
                    cluster.awaitMembers(victim - 1);
                    Thread.sleep(AFTERWARDS);
                    double seconds = probe.finish();
                    measurements.add(cluster.series(), MetricIds.OUTAGE, seconds);
                    progress.printf("outage: %s: longest write %.2f s%n", cluster.name(), seconds);
                }
            });
        } finally {
            probes.values().forEach(StallProbe::close);
            namespaces.reconnect(victim);
        }
    }
}
