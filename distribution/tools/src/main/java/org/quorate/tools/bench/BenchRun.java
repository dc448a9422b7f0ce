package org.quorate.tools.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
    private final List<BenchClusters> repetitions = new ArrayList<>();
    private final Optional<Namespaces> namespaces;
    private final Optional<FuseBaseline> baseline;
    private final Optional<KeyValueStores> stores;
    private boolean closed;

    /**
     * Creates the work directory without starting any process.
     *
     * @param program the path of {@code bin/quorate}
     */
    BenchRun(BenchOptions options, Path program, PrintStream progress) throws StartException {
        this.options = options;
        this.program = program;
        this.progress = progress;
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

    /** Runs all selected parts. */
    Measurements measure() throws StartException, InterruptedException {
        String before = load();
        var began = ProcessorTime.now();
        if (stores.isPresent()) {
            stores.get().check();
        }
        if (options.has(Part.FILES)) {
            facts.put("disk", DiskBaseline.of(directory.path()).toString());
        }
        Optional<CorosyncTools> tools = Optional.empty();
        if (options.peerScripts().isPresent()) {
            tools = Optional.of(CorosyncTools.prepare(
                    options.peerScripts().get(), directory.path(), options.has(Part.FILES), children));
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
        for (int number = 1; number <= options.repeat(); number++) {
            if (options.repeat() > 1) {
                progress.println("repetition " + number + " of " + options.repeat());
            }
            var clusters = clusters(number, network, tools, key);
            repetition(clusters, files);
            clusters.peerFailure().ifPresent(why -> facts.put("peer", why));
        }
        facts.put(
                "machine",
                Runtime.getRuntime().availableProcessors() + " cores, load average " + before + " before the run, "
                        + load() + " after it" + ProcessorTime.now().stolenSince(began));
        return measurements;
    }

    private synchronized BenchClusters clusters(
            int number, Network network, Optional<CorosyncTools> tools, Optional<ClusterKey> key) {
        boolean failover = options.has(Part.FAILOVER);
        Optional<IntFunction<String>> second = namespaces.filter(_ -> failover).map(found -> found::secondAddress);
        var quorate = new QuorateNodes(options, directory.homes(number), program, network, key, second, children);
        var peer = tools.map(
                found -> new CorosyncNodes(options, namespaces.orElseThrow(), found, key, failover, children));
        var clusters = new BenchClusters(quorate, peer, progress);
        repetitions.add(clusters);
        return clusters;
    }

    private void repetition(BenchClusters clusters, FileLoad files) throws StartException, InterruptedException {
        clusters.each(cluster -> {
            progress.println("start: " + cluster.name());
            measurements.add(cluster.series(), MetricIds.START_ALL, cluster.startAll());
            cluster.formed().ifPresent(seconds -> measurements.add(cluster.series(), MetricIds.START_RING, seconds));
            facts.merge(
                    "token timeout in force", token(cluster), (all, one) -> all.contains(one) ? all : all + ", " + one);
        });
        if (options.has(Part.START)) {
            clusters.each(
                    cluster -> measurements.add(cluster.series(), MetricIds.START_ONE, cluster.restart(victim())));
        }
        if (options.has(Part.RING)) {
            new RingPart(options, measurements, progress).run(clusters);
        }
        if (!options.losses().isEmpty()) {
            new LossPart(options, measurements, progress, namespaces.orElseThrow()).run(clusters);
        }
        if (options.has(Part.FAILOVER)) {
            new FailoverPart(options, measurements, progress, namespaces.orElseThrow()).run(clusters);
        }
        if (options.has(Part.FILES)) {
            new FilesPart(options, files, baseline, measurements, progress).run(clusters);
        }
        if (stores.isPresent()) {
            new StoresPart(options, stores.get(), measurements, progress).run(clusters.quorate());
        }
        clusters.each(this::memory);
        if (options.has(Part.RECOVERY)) {
            new RecoveryPart(options, files, namespaces.filter(_ -> options.namespaces()), measurements, progress)
                    .run(clusters.quorate(), victim());
        }
        if (options.has(Part.FAILURE)) {
            clusters.each(cluster -> {
                progress.println("failure: " + cluster.name());
                measurements.add(cluster.series(), MetricIds.KILL, cluster.kill(victim()));
            });
        }
        clusters.stop();
    }

    /** Returns the node to restart and kill. Node 1 is the observer and the ring representative. */
    private int victim() {
        return options.nodes();
    }

    private static String token(BenchCluster cluster) throws StartException {
        return cluster.name() + " " + cluster.tokenMillis() + " ms";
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
