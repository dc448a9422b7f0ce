package org.quorate.tools.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** Measures how packet loss, a node failure and a new node affect the cluster file system. There is no peer. */
final class RecoveryPart {
    /** The number of files that exist during the measurement and that the new node receives. */
    static final int FILES = 10_000;

    static final int LOSS_PERCENT = 1;

    /** How long the writer continues in the new ring. */
    private static final Duration AFTERWARDS = Duration.ofMillis(500);

    private final BenchOptions options;
    private final FileLoad load;
    private final Optional<Namespaces> lossy;
    private final Measurements measurements;
    private final PrintStream progress;

    /** @param lossy the nodes' namespaces, if packet loss can be injected */
    RecoveryPart(
            BenchOptions options,
            FileLoad load,
            Optional<Namespaces> lossy,
            Measurements measurements,
            PrintStream progress) {
        this.options = options;
        this.load = load;
        this.lossy = lossy;
        this.measurements = measurements;
        this.progress = progress;
    }

    /** @param victim the node to kill and restart */
    void run(QuorateNodes quorate, int victim) throws StartException, InterruptedException {
        List<Path> trees = quorate.trees();
        if (trees.isEmpty()) {
            measurements.note(MetricIds.RECOVERY, FilesPart.NOT_MOUNTED);
            return;
        }
        Path tree = trees.getFirst();
        Path stock = Path.of(FilesPart.DIRECTORY + "stock");
        FilesPart.clear(tree);
        fill(tree.resolve(stock));
        if (lossy.isPresent()) {
            lose(tree, lossy.get());
        }
        kill(quorate, victim, Operation.preparedFile(tree.resolve(stock), 0));
        var fetch = quorate.startEmpty(victim);
        count(quorate.trees().get(victim - 1).resolve(stock));
        measurements.add(Series.QUORATE, MetricIds.FETCH, fetch.fromRing());
        measurements.add(Series.QUORATE, MetricIds.FETCH_FROM_START, fetch.fromStart());
        progress.printf("recovery: %d files transferred in %.2f s%n", FILES, fetch.fromRing());
    }

    private static void fill(Path directory) throws StartException {
        try {
            Files.createDirectory(directory);
            for (int number = 0; number < FILES; number++) {
                Files.write(directory.resolve("r" + number), new byte[Operation.SMALL_BYTES]);
            }
        } catch (IOException e) {
            throw StartException.environment(directory + ": " + IoErrors.describe(e));
        }
    }

    private static void count(Path directory) throws StartException {
        try (var files = Files.list(directory)) {
            long found = files.count();
            if (found != FILES) {
                throw StartException.environment(directory + " has " + found + " files, not " + FILES);
            }
        } catch (IOException e) {
            throw StartException.environment(directory + ": " + IoErrors.describe(e));
        }
    }

    /** Compares with the faster of the windows before and after, because the nodes may still be warming up. */
    private void lose(Path tree, Namespaces namespaces) throws StartException, InterruptedException {
        double before = created(tree);
        double lost;
        namespaces.lose(LOSS_PERCENT);
        try {
            lost = created(tree);
        } finally {
            namespaces.lose(0);
        }
        double whole = Math.max(before, created(tree));
        measurements.add(Series.QUORATE, MetricIds.CREATED_UNDER_LOSS, 100 * lost / whole);
        progress.printf("recovery: %.0f op/s without packet loss, %.0f op/s with it%n", whole, lost);
    }

    private double created(Path tree) throws StartException, InterruptedException {
        var directories = List.of(tree.resolve(FilesPart.DIRECTORY + "loss"));
        var result = load.run(directories, Operation.CREATE, 1, Duration.ofSeconds(options.seconds()));
        FilesPart.remove(directories);
        return result.perSecond();
    }

    private void kill(QuorateNodes quorate, int victim, Path file) throws StartException, InterruptedException {
        var over = new AtomicBoolean();
        Parallel.on(List.of(1, victim), node -> {
            if (node == 1) {
                double seconds = longestWrite(file, over::get);
                measurements.add(Series.QUORATE, MetricIds.STALL, seconds);
                progress.printf("recovery: a write took %.2f s when a node was killed%n", seconds);
                return true;
            }
            try {
                quorate.kill(victim);
                Thread.sleep(AFTERWARDS);
                return true;
            } finally {
                over.set(true);
            }
        });
    }

    /** Returns the duration of the longest write in seconds. */
    private static double longestWrite(Path file, BooleanSupplier over) throws StartException {
        long longestNanos = 0;
        while (!over.getAsBoolean()) {
            long beganNanos = System.nanoTime();
            try {
                Files.write(file, new byte[Operation.SMALL_BYTES]);
            } catch (IOException e) {
                throw StartException.environment(file + ", while another node was killed: " + IoErrors.describe(e));
            }
            longestNanos = Math.max(longestNanos, System.nanoTime() - beganNanos);
        }
        return longestNanos / 1e9;
    }
}
