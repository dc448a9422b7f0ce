package org.quorate.tools.bench;

import java.io.PrintStream;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.quorate.launcher.StartException;

/** Measures throughput under random inbound packet loss on every node. */
final class LossPart {
    static final int SIZE_BYTES = 1024;

    private final BenchOptions options;
    private final Measurements measurements;
    private final PrintStream progress;
    private final Namespaces namespaces;
    private final Map<Series, Map<Integer, Double>> lossFree = new EnumMap<>(Series.class);

    LossPart(BenchOptions options, Measurements measurements, PrintStream progress, Namespaces namespaces) {
        this.options = options;
        this.measurements = measurements;
        this.progress = progress;
        this.namespaces = namespaces;
    }

    void run(BenchClusters clusters) throws StartException, InterruptedException {
        for (int senders : options.senders()) {
            clusters.each(cluster -> lossFree.computeIfAbsent(cluster.series(), _ -> new HashMap<>())
                    .put(senders, messages(cluster, senders)));
        }
        for (int percent : options.losses()) {
            namespaces.lose(percent);
            try {
                clusters.each(cluster -> window(cluster, percent));
            } finally {
                namespaces.lose(0);
            }
        }
    }

    /** If the peer fails under loss, its result is omitted but the peer stays in the run. */
    private void window(BenchCluster cluster, int percent) throws StartException, InterruptedException {
        int changes = 0;
        for (int senders : options.senders()) {
            String name =
                    cluster.name() + ": " + SIZE_BYTES + " B, " + senders + " sending, " + percent + "% packet loss: ";
            try {
                String ring = cluster.ring();
                double messages = messages(cluster, senders);
                changes += cluster.ring().equals(ring) ? 0 : 1;
                measurements.add(cluster.series(), MetricIds.lossMessages(percent, senders), messages);
                double whole = lossFree.getOrDefault(cluster.series(), Map.of()).getOrDefault(senders, 0.0);
                if (whole > 0) {
                    measurements.add(cluster.series(), MetricIds.lossKept(percent, senders), 100 * messages / whole);
                }
                progress.printf("%s%.0f msg/s%n", name, messages);
            } catch (StartException e) {
                if (cluster.series() == Series.QUORATE) {
                    throw e;
                }
                progress.println(name + e.getMessage());
            }
        }
        measurements.add(cluster.series(), MetricIds.lossChanges(percent), changes);
    }

    private double messages(BenchCluster cluster, int senders) throws StartException, InterruptedException {
        return cluster.throughput(SIZE_BYTES, senders, RingPart.WARM_SECONDS, options.seconds())
                .messages();
    }
}
