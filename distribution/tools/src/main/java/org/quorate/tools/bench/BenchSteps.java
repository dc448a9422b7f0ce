package org.quorate.tools.bench;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.BenchOptions.Part;
import org.quorate.tools.bench.PartRunner.Action;
import org.quorate.tools.bench.PartRunner.Step;

/**
 * Determines the order of the selected parts.
 *
 * @param directory the work directory
 */
record BenchSteps(
        BenchOptions options,
        Path directory,
        Optional<Namespaces> namespaces,
        FileLoad files,
        Optional<KeyValueStores> stores,
        Measurements measurements,
        PrintStream progress) {
    /** Returns the steps for a cluster with these timers. */
    List<Step<BenchClusters>> of(Timers timers) {
        return switch (timers) {
            case TUNED -> withTunedTimers();
            case DEFAULT -> withDefaultTimers();
        };
    }

    private List<Step<BenchClusters>> withTunedTimers() {
        List<Step<BenchClusters>> steps = new ArrayList<>();
        add(steps, Part.START, clusters -> clusters.each(this::restart));
        add(steps, Part.RING, clusters -> new RingPart(options, measurements, progress).run(clusters));
        if (!options.losses().isEmpty()) {
            steps.add(new Step<>(
                    "loss", clusters -> new LossPart(options, measurements, progress, network()).run(clusters)));
        }
        add(
                steps,
                Part.FAILOVER,
                clusters -> new FailoverPart(options, measurements, progress, network()).run(clusters));
        add(steps, Part.FILES, clusters -> new FilesPart(options, files, measurements, progress).run(clusters));
        add(
                steps,
                Part.STORES,
                clusters ->
                        new StoresPart(options, stores.orElseThrow(), measurements, progress).run(clusters.quorate()));
        steps.add(new Step<>("memory", clusters -> {
            if (!clusters.isReplacement()) { // A replacement has not had the whole load.
                clusters.each(this::memory);
            }
        }));
        add(
                steps,
                Part.RECOVERY,
                clusters -> new RecoveryPart(
                                options, files, namespaces.filter(_ -> options.namespaces()), measurements, progress)
                        .run(clusters.quorate(), victim()));
        add(steps, Part.FAILURE, clusters -> clusters.each(this::kill));
        return steps;
    }

    /** Puts first the parts that need fresh nodes, and last the part that fills the file system. */
    private List<Step<BenchClusters>> withDefaultTimers() {
        List<Step<BenchClusters>> steps = new ArrayList<>();
        add(steps, Part.IDLE, clusters -> new IdlePart(options, measurements, progress).run(clusters));
        add(steps, Part.LATENCY, clusters -> new LatencyPart(measurements, progress).run(clusters));
        var updates = new UpdatesPart(options, files, measurements, progress);
        if (options.has(Part.UPDATES)) {
            steps.add(new Step<>("updates on fresh nodes", updates::runFresh));
        }
        add(steps, Part.COLD, clusters -> new ColdPart(options, files, measurements, progress).run(clusters));
        add(steps, Part.UPDATES, updates::runLoaded);
        add(steps, Part.GC, clusters -> new GcPart(options, measurements, progress).run(clusters.quorate()));
        add(steps, Part.OUTAGE, clusters -> new OutagePart(options, network(), measurements, progress).run(clusters));
        add(steps, Part.HA, clusters -> {
            clusters.stopPeer();
            new HaPart(options, network(), directory, measurements, progress).run(clusters.quorate());
        });
        add(steps, Part.JOIN, clusters -> {
            clusters.stopPeer();
            new JoinPart(options, measurements, progress).run(clusters.quorate());
        });
        return steps;
    }

    private void add(List<Step<BenchClusters>> steps, Part part, Action<BenchClusters> action) {
        if (options.has(part)) {
            steps.add(new Step<>(part.text(), action));
        }
    }

    private Namespaces network() {
        return namespaces.orElseThrow();
    }

    /** Returns the node to restart and kill. Node 1 is the observer and the ring representative. */
    private int victim() {
        return options.nodes();
    }

    private void restart(BenchCluster cluster) throws StartException, InterruptedException {
        measurements.add(cluster.series(), MetricIds.START_ONE, cluster.restart(victim()));
    }

    private void kill(BenchCluster cluster) throws StartException, InterruptedException {
        progress.println("failure: " + cluster.name());
        measurements.add(cluster.series(), MetricIds.KILL, cluster.kill(victim()));
    }

    /** Records the maximum over all nodes. */
    private void memory(BenchCluster cluster) throws StartException {
        List<Memory> all = cluster.memory();
        all.stream()
                .mapToDouble(Memory::now)
                .max()
                .ifPresent(maximum -> measurements.add(cluster.series(), MetricIds.MEMORY_NOW, maximum));
        all.stream()
                .mapToDouble(Memory::peak)
                .max()
                .ifPresent(maximum -> measurements.add(cluster.series(), MetricIds.MEMORY_PEAK, maximum));
    }
}
