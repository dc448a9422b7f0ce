package org.quorate.tools.bench;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.quorate.launcher.StartException;

/**
 * Measures link failover. The active link 0 fails and is later restored while each node sends messages one at a time.
 * The maximum latency is the length of the interruption.
 */
final class FailoverPart {
    /** Larger than the packet size that {@link Fault#NARROW} permits. */
    private static final int SIZE_BYTES = 2000;

    private static final int PAUSE_MILLIS = 5;

    /** Takes about ten seconds. The link fails during this time. */
    private static final int COUNT = 1600;

    private static final long BEFORE_MILLIS = 3000;

    /** A restored link is used again after twice the ping timeout. */
    private static final long REST_MILLIS = 5000;

    private static final int NARROW_BYTES = 900;
    private static final int LOSS_PERCENT = 30;

    /** The fault injected on link 0. */
    enum Fault {
        /** All packets are dropped. */
        CUT("cut"),
        /** Packets from node 1 are dropped. */
        ONE_WAY("one-way cut"),
        /** Large packets are dropped silently (an MTU black hole). */
        NARROW("packets above " + NARROW_BYTES + " B dropped"),
        /** Random inbound loss. Comes last because a flapping link is suspended for a minute. */
        LOSS(LOSS_PERCENT + "% packet loss");

        private final String text;

        Fault(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    private final BenchOptions options;
    private final Measurements measurements;
    private final PrintStream progress;
    private final Namespaces namespaces;

    FailoverPart(BenchOptions options, Measurements measurements, PrintStream progress, Namespaces namespaces) {
        this.options = options;
        this.measurements = measurements;
        this.progress = progress;
        this.namespaces = namespaces;
    }

    void run(BenchClusters clusters) throws StartException, InterruptedException {
        for (Fault fault : Fault.values()) {
            clusters.each(cluster -> fails(cluster, fault));
        }
    }

    private void fails(BenchCluster cluster, Fault fault) throws StartException, InterruptedException {
        String ring = cluster.ring();
        try {
            window(cluster, fault, false, () -> inject(fault));
            Thread.sleep(REST_MILLIS);
            window(cluster, fault, true, this::heal);
        } finally {
            heal();
        }
        measurements.add(
                cluster.series(), MetricIds.FAILOVER_CHANGES, cluster.ring().equals(ring) ? 0 : 1);
        Thread.sleep(REST_MILLIS);
    }

    /** A network change during a measurement window. */
    private interface Event {
        void happen() throws StartException, InterruptedException;
    }

    private void window(BenchCluster cluster, Fault fault, boolean back, Event event)
            throws StartException, InterruptedException {
        int network = 0;
        List<Integer> all = new ArrayList<>(options.numbers());
        all.add(network);
        double longest = Parallel.on(all, part -> {
                    if (part == network) {
                        Thread.sleep(BEFORE_MILLIS);
                        event.happen();
                        return 0.0;
                    }
                    return cluster.longest(part, SIZE_BYTES, COUNT, PAUSE_MILLIS);
                })
                .stream()
                .mapToDouble(Double::doubleValue)
                .max()
                .orElseThrow();
        measurements.add(cluster.series(), MetricIds.failover(fault, back), longest);
        progress.printf("%s: link 0: %s%s: %.3f s%n", cluster.name(), fault.text(), back ? ", restored" : "", longest);
    }

    private void inject(Fault fault) throws StartException, InterruptedException {
        for (int node : options.numbers()) {
            String here = "ip daddr " + namespaces.address(node);
            switch (fault) {
                case CUT -> namespaces.drop(node, here);
                case ONE_WAY -> namespaces.drop(node, here + " ip saddr " + namespaces.address(1));
                case LOSS -> namespaces.drop(node, here + " numgen random mod 100 < " + LOSS_PERCENT);
                case NARROW -> namespaces.drop(node, here + " meta length > " + NARROW_BYTES);
            }
        }
    }

    private void heal() throws StartException, InterruptedException {
        for (int node : options.numbers()) {
            namespaces.heal(node);
        }
    }
}
