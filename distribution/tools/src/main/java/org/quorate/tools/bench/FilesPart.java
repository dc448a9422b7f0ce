package org.quorate.tools.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.quorate.input.IoErrors;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/**
 * Measures file operations through the mounts, compared with a minimal file system over corosync and recorded pmxcfs
 * results.
 */
final class FilesPart {
    /** The name prefix of the directories that a run creates. */
    static final String DIRECTORY = "bench-";

    static final String NOT_MOUNTED = "not mounted";

    private static final String PREFIX = "files.";
    private static final Duration WARM_WINDOW = Duration.ofSeconds(2);

    /** The JIT compiler needs tens of thousands of operations to compile the path through the mount. */
    private static final int WARM_ROUNDS = 4;

    private final BenchOptions options;
    private final FileLoad load;
    private final Measurements measurements;
    private final PrintStream progress;

    /**
     * One workload, reported as a rate and two percentiles.
     *
     * @param writers the number of clients, either all on node 1 or one per node
     */
    record Step(Operation operation, int writers, boolean onEachNode) {
        String text() {
            String who = operation.writes() ? " writer" : " reader";
            return operation.text() + ", "
                    + (onEachNode ? "1 writer on each node" : writers + who + (writers == 1 ? "" : "s"));
        }

        String rate() {
            return PREFIX + operation.name().toLowerCase(Locale.ROOT) + "." + (onEachNode ? "each" : writers);
        }

        String p50() {
            return rate() + ".p50";
        }

        String p99() {
            return rate() + ".p99";
        }
    }

    /** Returns the workloads in execution order. */
    static List<Step> steps(BenchOptions options) {
        return List.of(
                new Step(Operation.CREATE, 1, false),
                new Step(Operation.CREATE, 4, false),
                new Step(Operation.CREATE, options.nodes(), true),
                new Step(Operation.OVERWRITE, 1, false),
                new Step(Operation.OVERWRITE, 4, false),
                new Step(Operation.OVERWRITE_LARGE, 1, false),
                new Step(Operation.REPLACE, 1, false),
                new Step(Operation.READ, 1, false),
                new Step(Operation.READ, 4, false),
                new Step(Operation.LIST, 1, false),
                new Step(Operation.LIST_ATTRIBUTES, 1, false));
    }

    FilesPart(BenchOptions options, FileLoad load, Measurements measurements, PrintStream progress) {
        this.options = options;
        this.load = load;
        this.measurements = measurements;
        this.progress = progress;
    }

    void run(BenchClusters clusters) throws StartException, InterruptedException {
        Map<Series, List<Path>> trees = new EnumMap<>(Series.class);
        clusters.each(cluster -> {
            List<Path> found = cluster.trees();
            trees.put(cluster.series(), found);
            if (cluster.series() == Series.QUORATE) {
                warmUp(found);
            }
        });
        for (Step step : steps(options)) {
            clusters.each(cluster -> {
                List<Path> found = trees.getOrDefault(cluster.series(), List.of());
                boolean able =
                        cluster.series() == Series.QUORATE || step.operation().writes();
                if (able && !found.isEmpty()) {
                    measure(cluster, step, found);
                }
            });
        }
    }

    private void measure(BenchCluster cluster, Step step, List<Path> trees)
            throws StartException, InterruptedException {
        var time = Duration.ofSeconds(options.seconds());
        var result = load.run(directories(trees, "m", step), step.operation(), step.writers(), time);
        Series series = cluster.series();
        measurements.add(series, step.rate(), result.perSecond());
        measurements.add(series, step.p50(), result.p50());
        measurements.add(series, step.p99(), result.p99());
        progress.printf("files: %s: %s: %.0f op/s%n", cluster.name(), step.text(), result.perSecond());
    }

    /**
     * Runs every workload for a fixed time. Stopping at a plateau would stop early whenever the machine is briefly
     * slow.
     */
    private void warmUp(List<Path> trees) throws StartException, InterruptedException {
        if (trees.isEmpty()) {
            measurements.note(PREFIX, NOT_MOUNTED);
            progress.println("files: skipped; mounting the cluster file system requires root and /dev/fuse");
            return;
        }
        for (int round = 1; round <= WARM_ROUNDS; round++) {
            double sum = 0;
            var used = new ArrayList<Path>();
            for (Step step : steps(options)) {
                if (step.operation().writes() || round == 1) { // Reads warm up within one round.
                    var directories = directories(trees, "w", step);
                    double rate = load.run(directories, step.operation(), step.writers(), warmWindow(step))
                            .perSecond();
                    sum += step.operation().writes() ? rate : 0;
                    used.addAll(directories);
                }
            }
            progress.printf("files: warm-up: %.0f op/s, sum of all write workloads%n", sum);
            remove(used);
        }
    }

    /** Extends a shared window, because it is the only warm-up for the mounts of the other nodes. */
    private static Duration warmWindow(Step step) {
        return step.onEachNode() ? WARM_WINDOW.multipliedBy(BenchOptions.DEFAULT_NODES) : WARM_WINDOW;
    }

    /** Deletes the directories that this run created. */
    static void clear(Path tree) throws StartException, InterruptedException {
        try (var all = Files.list(tree)) {
            remove(all.filter(directory -> directory.getFileName().toString().startsWith(DIRECTORY))
                    .toList());
        } catch (IOException e) {
            throw StartException.environment(tree + ": " + IoErrors.describe(e));
        }
    }

    /**
     * Deletes directories, so that measurements start with an empty file system like the peer's and do not fill it.
     */
    static void remove(List<Path> directories) throws StartException, InterruptedException {
        Parallel.on(IntStream.range(0, directories.size()).boxed().toList(), number -> {
            try {
                FileTrees.delete(directories.get(number));
                return true;
            } catch (IOException e) {
                throw StartException.environment(
                        "cannot remove " + directories.get(number) + ": " + IoErrors.describe(e));
            }
        });
    }

    /** Returns one directory, or one per node. */
    private static List<Path> directories(List<Path> trees, String name, Step step) {
        return IntStream.range(0, step.onEachNode() ? trees.size() : 1)
                .mapToObj(i -> trees.get(i).resolve(DIRECTORY + name + "-" + step.rate() + "-" + i))
                .toList();
    }
}
