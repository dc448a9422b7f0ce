package org.quorate.tools.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.function.Supplier;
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
    private final Optional<KeyValueStores> stores;
    private final PartRunner runner;
    private int scaleClusters;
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
        if (options.has(Part.FILES)
                || options.has(Part.COLD)
                || options.has(Part.LATENCY)
                || options.has(Part.UPDATES)
                || options.has(Part.SCALE)) {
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
        Network network = namespaces.isPresent() && options.namespaces()
                ? new Network.Separate(namespaces.get())
                : Network.Loopback.free(options.nodes());
        facts.put("nodes", options.nodes() + ", " + network.text());
        facts.put("transport", options.transportSettings().text());
        options.settings().ifPresent(file -> facts.put("settings", file.toString()));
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
        var steps = new BenchSteps(options, directory.path(), namespaces, files, stores, measurements, progress);
        for (int number = 1; number <= options.repeat(); number++) {
            if (options.repeat() > 1) {
                progress.println("repetition " + number + " of " + options.repeat());
            }
            for (Timers timers : Timers.values()) {
                if (options.uses(timers)) {
                    runner.run(new Repetition(number, timers, network, tools, key), steps.of(timers));
                }
            }
            if (options.has(Part.SCALE)) {
                scale(network, tools.orElseThrow(), key, files);
            }
            if (options.has(Part.GUESTS)) {
                guests(key);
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

    private void scale(Network network, CorosyncTools tools, Optional<ClusterKey> key, FileLoad files)
            throws StartException, InterruptedException {
        for (Series series : options.quorateSeries()) {
            scale(
                    "quorate" + options.features(series).map(" "::concat).orElse(""),
                    files,
                    () -> new QuorateNodes(
                            options,
                            series,
                            Timers.DEFAULT,
                            directory.scaleHomes(++scaleClusters),
                            program,
                            network,
                            key,
                            Optional.empty(),
                            children));
        }
        scale(
                "corosync",
                files,
                () -> new CorosyncNodes(
                        options, Timers.DEFAULT, namespaces.orElseThrow(), tools, key, false, children));
    }

    /** The nodes use loopback addresses even with a peer, because this process is their REST client. */
    private void guests(Optional<ClusterKey> key) throws StartException, InterruptedException {
        var network = Network.Loopback.free(options.nodes());
        var part = new GuestsPart(
                options,
                () -> new QuorateNodes(
                        options,
                        Series.QUORATE,
                        Timers.DEFAULT,
                        directory.scaleHomes(++scaleClusters),
                        program,
                        network,
                        key,
                        Optional.empty(),
                        children),
                new Pve2Load(
                        Objects.requireNonNull(program.getParent()).resolveSibling(BenchCommand.SHIPPED_SCRIPTS),
                        children),
                measurements,
                progress);
        runner.runSystem("guests", part, part.steps());
    }

    private void scale(String system, FileLoad files, Supplier<BenchCluster> clusters)
            throws StartException, InterruptedException {
        var part = new ScalePart(options, clusters, namespaces.orElseThrow(), files, measurements, progress);
        runner.runSystem("scale: " + system, part, part.steps());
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
            var quorate = options.quorateSeries().stream()
                    .map(series -> new QuorateNodes(
                            options,
                            series,
                            timers,
                            series == Series.SECOND ? homes.resolve("second") : homes,
                            program,
                            network,
                            key,
                            second,
                            children))
                    .toList();
            var peer = tools.map(found ->
                    new CorosyncNodes(options, timers, namespaces.orElseThrow(), found, key, failover, children));
            var clusters = new BenchClusters(quorate, peer, created > 0, progress);
            created++;
            repetitions.add(clusters);
            return clusters;
        }

        @Override
        public void start(BenchClusters clusters) throws StartException, InterruptedException {
            // The peer starts fastest, so with it first, the last cluster begins to rest soonest.
            clusters.onPeer(cluster -> start(clusters, cluster));
            clusters.onQuorate(cluster -> start(clusters, cluster));
        }

        private void start(BenchClusters clusters, BenchCluster cluster) throws StartException, InterruptedException {
            boolean tuned = timers == Timers.TUNED;
            Map<String, Double> seconds = new LinkedHashMap<>();
            if (tuned) {
                seconds.put(MetricIds.START_ALL, cluster.startAll());
                cluster.formed().ifPresent(ring -> seconds.put(MetricIds.START_RING, ring));
            } else {
                var times = clusters.start(options, cluster);
                seconds.put(MetricIds.START_DEFAULT, times.ringSeconds());
                if (cluster.hasMounts()) {
                    seconds.put(MetricIds.START_WRITABLE, times.writableSeconds());
                }
            }
            seconds.forEach((id, value) -> progress.printf("%s: %s: %.2f s%n", id, cluster.name(), value));
            if (!clusters.isReplacement()) {
                seconds.forEach((id, value) -> measurements.add(cluster.series(), id, value));
            }
            facts.merge(
                    tuned ? "token timeout in force" : "token timeout of the fresh nodes",
                    cluster.name() + " " + cluster.tokenMillis() + " ms",
                    (all, one) -> all.contains(one) ? all : all + ", " + one);
            if (cluster instanceof QuorateNodes quorate) {
                quorate.awaitCommands();
                if (!quorate.hasMounts()) {
                    quorate.awaitSynchronized();
                }
                if (!tuned) {
                    quorate.awaitQuiet(); // Leaves the processors to the next start.
                }
            }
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
