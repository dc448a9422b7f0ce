package org.quorate.tools.bench;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;
import org.quorate.tools.bench.PartRunner.Step;

/** Measures one system while no other runs, so that a large cluster has the whole machine. Serves one repetition. */
final class ScalePart implements PartRunner.Lifecycle<BenchCluster> {
    private static final Metric START = metric("start", "start, until all have written", "s", 2);
    private static final Metric START_RINGS = metric("start.rings", "start, rings formed", "", 0);
    private static final Metric START_CPU = metric("start.cpu", "start, CPU time of all nodes", "s", 1);
    private static final Metric MEMORY = metric("idle.memory", "resident memory at rest", "MB", 0);
    private static final Metric CPU = metric("idle.cpu", "CPU per node at rest", "% core", 2);
    private static final Metric CREATE = metric("create", "create, 1 writer", "op/s", 1);
    private static final Metric UPDATE = metric("update", "update, 1 writer", "op/s", 1);
    private static final Metric CHANGES = metric("changes", "membership changes at rest and under load", "", 0);
    private static final Metric RESTART = metric("restart", "rolling restart, duration", "s", 1);
    private static final Metric RESTART_STALL = metric("restart.stall", "rolling restart, longest write", "s", 2);
    private static final Metric RESTART_CHANGES =
            metric("restart.changes", "rolling restart, unexpected membership changes", "", 0);
    private static final Metric OUTAGE = metric("outage.stall", "a machine vanishes, longest write", "s", 2);

    /** The metrics in report order. */
    static final List<Metric> METRICS = List.of(
            START,
            START_RINGS,
            START_CPU,
            MEMORY,
            CPU,
            CREATE,
            UPDATE,
            CHANGES,
            RESTART,
            RESTART_STALL,
            RESTART_CHANGES,
            OUTAGE);

    /** A faster writer would saturate a machine that runs many nodes. */
    private static final Duration WRITER_PAUSE = Duration.ofMillis(200);

    private final BenchOptions options;
    private final Supplier<BenchCluster> clusters;
    private final Namespaces namespaces;
    private final FileLoad load;
    private final Measurements measurements;
    private final PrintStream progress;
    private List<Integer> ringsAtStart = List.of();

    ScalePart(
            BenchOptions options,
            Supplier<BenchCluster> clusters,
            Namespaces namespaces,
            FileLoad load,
            Measurements measurements,
            PrintStream progress) {
        this.options = options;
        this.clusters = clusters;
        this.namespaces = namespaces;
        this.load = load;
        this.measurements = measurements;
        this.progress = progress;
    }

    private static Metric metric(String id, String text, String unit, int digits) {
        return new Metric("Scale, one system at a time", "scale." + id, text, unit, digits);
    }

    /** Returns the steps. The outage is last, so that its node need not rejoin. */
    List<Step<BenchCluster>> steps() {
        return List.of(
                new Step<>("idle", this::idle),
                new Step<>("writes", this::writes),
                new Step<>("rolling restart", this::restart),
                new Step<>("outage", this::outage));
    }

    @Override
    public BenchCluster create() {
        return clusters.get();
    }

    @Override
    public void start(BenchCluster cluster) throws StartException, InterruptedException {
        if (!cluster.hasMounts()) {
            throw StartException.environment("mounting the file system requires root and /dev/fuse");
        }
        progress.printf("scale: %s: starting %d nodes%n", cluster.name(), options.nodes());
        boolean replacement = !ringsAtStart.isEmpty();
        var times = new Startup(options, cluster).all();
        ringsAtStart = ringCounts(cluster);
        if (!replacement) {
            report(cluster, START, times.writableSeconds());
            report(
                    cluster,
                    START_RINGS,
                    ringsAtStart.stream().max(Integer::compare).orElseThrow());
            report(cluster, START_CPU, cluster.cpu().toMillis() / 1e3);
        }
    }

    @Override
    public void stop(BenchCluster cluster) throws InterruptedException {
        cluster.stop();
    }

    private void idle(BenchCluster cluster) throws StartException, InterruptedException {
        var usage = IdlePart.measure(cluster, System.nanoTime(), options.nodes());
        report(cluster, MEMORY, usage.megabytes());
        report(cluster, CPU, usage.percent());
    }

    private void writes(BenchCluster cluster) throws StartException, InterruptedException {
        Path mount = mount(cluster, 1);
        report(cluster, CREATE, rate(mount.resolve(FilesPart.DIRECTORY + "scale"), Operation.CREATE));
        report(cluster, UPDATE, rate(mount, Operation.UPDATE));
        report(cluster, CHANGES, ringsSince(cluster, ringsAtStart, 0));
    }

    private double rate(Path directory, Operation operation) throws StartException, InterruptedException {
        var time = Duration.ofSeconds(options.seconds());
        return Parallel.within(options.timeout().plus(time), 1, _ -> load.run(List.of(directory), operation, 1, time))
                .perSecond();
    }

    private void restart(BenchCluster cluster) throws StartException, InterruptedException {
        var startup = new Startup(options, cluster);
        long beganNanos = System.nanoTime();
        double longest = 0;
        int unexpected = 0;
        for (int node : options.numbers().reversed()) {
            int writer = node == 1 ? options.nodes() : 1;
            List<Integer> before = ringCounts(cluster);
            try (var probe = new StallProbe(List.of(mount(cluster, writer)), WRITER_PAUSE)) {
                probe.begin();
                cluster.terminate(node, options.timeout());
                awaitDeparture(cluster, writer);
                startup.one(node);
                double seconds = probe.finish();
                int rings = ringsSince(cluster, before, node);
                longest = Math.max(longest, seconds);
                unexpected += Math.max(0, rings - 2); // The node leaves once and joins once.
                progress.printf(
                        "scale: %s: restarted n%d: %d rings, longest write %.2f s%n",
                        cluster.name(), node, rings, seconds);
            }
        }
        report(cluster, RESTART, (System.nanoTime() - beganNanos) / 1e9);
        report(cluster, RESTART_STALL, longest);
        report(cluster, RESTART_CHANGES, unexpected);
    }

    private void outage(BenchCluster cluster) throws StartException, InterruptedException {
        if (cluster instanceof QuorateNodes quorate) {
            quorate.awaitQuiet();
        }
        try (var probe = new StallProbe(List.of(mount(cluster, 1)), WRITER_PAUSE)) {
            Thread.sleep(OutagePart.STABLE);
            new Startup(options, cluster).awaitMembers(1, options.nodes());
            probe.begin();
            namespaces.disconnect(options.nodes());
            awaitDeparture(cluster, 1);
            Thread.sleep(OutagePart.STABLE);
            report(cluster, OUTAGE, probe.finish());
        } finally {
            namespaces.reconnect(options.nodes());
        }
    }

    private void awaitDeparture(BenchCluster cluster, int observer) throws StartException, InterruptedException {
        new Startup(options, cluster).awaitMembers(observer, options.nodes() - 1);
    }

    private static Path mount(BenchCluster cluster, int node) throws StartException {
        cluster.checkAlive();
        return cluster.mount(node)
                .orElseThrow(() -> StartException.environment("n" + node + " has lost its mount; see its log"));
    }

    private List<Integer> ringCounts(BenchCluster cluster) throws StartException {
        List<Integer> counts = new ArrayList<>();
        for (int node : options.numbers()) {
            counts.add(cluster.rings(node).count());
        }
        return counts;
    }

    /** Returns the maximum number of new rings on any node except {@code restarted}, which is 0 for none. */
    private int ringsSince(BenchCluster cluster, List<Integer> before, int restarted) throws StartException {
        List<Integer> after = ringCounts(cluster);
        return options.numbers().stream()
                .filter(node -> node != restarted)
                .mapToInt(node -> after.get(node - 1) - before.get(node - 1))
                .max()
                .orElseThrow();
    }

    private void report(BenchCluster cluster, Metric metric, double value) {
        measurements.add(cluster.series(), metric.id(), value);
        progress.printf(
                "scale: %s: %s: %." + metric.digits() + "f %s%n", cluster.name(), metric.text(), value, metric.unit());
    }
}
