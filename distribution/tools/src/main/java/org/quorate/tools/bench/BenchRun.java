package org.quorate.tools.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.BenchOptions.Part;

/** One benchmark run and its resources. Either the main thread or the shutdown hook closes it. */
final class BenchRun {
    private final BenchOptions options;
    private final Path program;
    private final PrintStream progress;
    private final WorkDirectory directory;
    private final ChildProcesses children = new ChildProcesses();
    private final Measurements measurements = new Measurements();
    private final Map<String, String> facts = new LinkedHashMap<>();
    private final List<BenchClusters> repetitions = new CopyOnWriteArrayList<>();
    private final Optional<Namespaces> namespaces;
    private final Optional<FuseBaseline> baseline;
    private final Optional<KeyValueStores> stores;
    private final PartRunner runner;
    private volatile boolean closed;

    /**
     * Creates the work directory without starting any process.
     *
     * @param program the path of {@code bin/quorate}
     */
    BenchRun(BenchOptions options, Path program, PrintStream progress) throws StartException {
        this.options = options;
        this.program = program;
        this.progress = progress;
        this.runner = new PartRunner(() -> closed, progress);
        this.directory = WorkDirectory.of(options);
        this.namespaces = options.peerScripts()
                .map(scripts -> new Namespaces(scripts, directory.path().resolve("net")));
        this.baseline = FilesPart.isScaled(options)
                ? Optional.of(new FuseBaseline(directory.path(), children))
                : Optional.empty();
        this.stores = namespaces
                .filter(_ -> options.has(Part.STORES))
                .map(found -> new KeyValueStores(
                        options.peerScripts().orElseThrow(), options.storeJars().orElseThrow(), found, children));
    }

    Map<String, String> facts() {
        return facts;
    }

    /** Runs all selected parts. A part that fails has fewer samples, and is listed in {@link #failures}. */
    Measurements measure() throws StartException, InterruptedException {
        String before = load();
        var began = ProcessorTime.now();
        if (stores.isPresent()) {
            stores.get().check();
        }
        if (options.has(Part.HA)) {
            HaPart.check();
        }
        if (options.has(Part.FILES) || options.has(Part.COLD)) {
            facts.put("disk", DiskBaseline.of(directory.path()).toString());
        }
        Optional<CorosyncTools> tools = Optional.empty();
        if (options.peerScripts().isPresent()) {
            tools = Optional.of(
                    CorosyncTools.prepare(options.peerScripts().get(), directory.path(), options, children));
        }
        if (namespaces.isPresent()) {
            namespaces.get().up(options.numbers());
            if (options.has(Part.FAILOVER)) {
                namespaces.get().addSecond(options.numbers());
            }
        }
        if (baseline.isPresent()) {
            baseline.get().up();
        }
        Network network = namespaces.isPresent() && options.namespaces()
                ? new Network.Separate(namespaces.get())
                : Network.Loopback.free(options.nodes());
        facts.put("nodes", options.nodes() + ", " + network.text());
        facts.put("transport", options.transportSettings().text());
        tools.ifPresent(found -> facts.put(
                "peer",
                "corosync " + found.version() + " "
                        + options.transportSettings().transport() + ", measured alternately with Quorate"));
        Optional<ClusterKey> key = options.transportSettings().encrypted()
                ? Optional.of(ClusterKey.create(directory.path()))
                : Optional.empty();
        FileLoad files = tools.flatMap(CorosyncTools::files)
                .<FileLoad>map(found -> new FileProgram(found.load(), children))
                .orElseGet(FileThreads::new);
        var steps =
                new BenchSteps(options, directory.path(), namespaces, files, baseline, stores, measurements, progress);
        for (int number = 1; number <= options.repeat(); number++) {
            if (options.repeat() > 1) {
                progress.println("repetition " + number + " of " + options.repeat());
            }
            for (Timers timers : Timers.values()) {
                if (options.uses(timers)) {
                    runner.run(new Repetition(number, timers, network, tools, key), steps.of(timers));
                }
            }
        }
        facts.put(
                "machine",
                Runtime.getRuntime().availableProcessors() + " cores, load average " + before + " before the run, "
                        + load() + " after it" + ProcessorTime.now().stolenSince(began));
        if (!failures().isEmpty()) {
            facts.put("failures", String.join("; ", failures()).replace('\n', ' '));
        }
        return measurements;
    }

    /** Returns one line for each part that failed. */
    List<String> failures() {
        return runner.failures();
    }

    /** Provides the clusters with one set of timers in one repetition. */
    private final class Repetition implements PartRunner.Lifecycle<BenchClusters> {
        private final int number;
        private final Timers timers;
        private final Network network;
        private final Optional<CorosyncTools> tools;
        private final Optional<ClusterKey> key;
        private int created;

        Repetition(
                int number, Timers timers, Network network, Optional<CorosyncTools> tools, Optional<ClusterKey> key) {
            this.number = number;
            this.timers = timers;
            this.network = network;
            this.tools = tools;
            this.key = key;
        }

        @Override
        public BenchClusters create() {
            boolean failover = timers == Timers.TUNED && options.has(Part.FAILOVER);
            Optional<IntFunction<String>> second =
                    namespaces.filter(_ -> failover).map(found -> found::secondAddress);
            Path homes = directory.homes(number, timers, created);
            var quorate = new QuorateNodes(options, timers, homes, program, network, key, second, children);
            var peer = tools.map(found ->
                    new CorosyncNodes(options, timers, namespaces.orElseThrow(), found, key, failover, children));
            var clusters = new BenchClusters(quorate, peer, created > 0, progress);
            created++;
            repetitions.add(clusters);
            return clusters;
        }

        @Override
        public void start(BenchClusters clusters) throws StartException, InterruptedException {
            boolean tuned = timers == Timers.TUNED;
            clusters.each(cluster -> {
                double seconds = cluster.startAll();
                progress.printf("start: %s: %.2f s%n", cluster.name(), seconds);
                if (!clusters.isReplacement()) {
                    measurements.add(cluster.series(), tuned ? MetricIds.START_ALL : MetricIds.START_DEFAULT, seconds);
                    if (tuned) {
                        cluster.formed()
                                .ifPresent(ring -> measurements.add(cluster.series(), MetricIds.START_RING, ring));
                    }
                }
                facts.merge(
                        tuned ? "token timeout in force" : "token timeout of the fresh nodes",
                        cluster.name() + " " + cluster.tokenMillis() + " ms",
                        (all, one) -> all.contains(one) ? all : all + ", " + one);
                if (!tuned && cluster instanceof QuorateNodes quorate) {
                    quorate.awaitSynchronized();
                    quorate.awaitQuiet(); // Leaves the processors to the peer's start.
                }
            });
        }

        @Override
        public void stop(BenchClusters clusters) throws InterruptedException {
            clusters.stop();
            clusters.peerFailure().ifPresent(why -> facts.put("peer", why));
        }
    }

    private static String load() {
        return String.format(
                Locale.ROOT,
                "%.1f",
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    /** Stops everything that the run started. A concurrent call waits for the first. */
    synchronized void close(boolean keepDirectory) throws InterruptedException {
        if (closed) {
            return;
        }
        closed = true;
        children.close();
        for (BenchClusters clusters : repetitions) {
            clusters.stop(); // Removes stale mounts.
        }
        stores.ifPresent(KeyValueStores::stop);
        if (namespaces.isPresent()) {
            namespaces.get().down();
        }
        if (baseline.isPresent()) {
            baseline.get().down();
        }
        if (keepDirectory || !directory.temporary()) {
            progress.println("The home directories and logs of the nodes are in " + directory.path());
            return;
        }
        try {
            directory.delete();
        } catch (IOException e) {
            progress.println("cannot remove " + directory.path() + ": " + e.getMessage());
        }
    }
}
