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
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** What lost packets, a node that dies and one that comes with nothing cost who uses the tree. Of our nodes alone. */
final class RecoveryPart {
    /** In the tree meanwhile, and fetched by the node that comes. */
    static final int FILES = 10_000;

    static final int LOSS_PERCENT = 1;

    /** The writer goes on for so long in the new ring. */
    private static final Duration AFTERWARDS = Duration.ofMillis(500);

    private final BenchOptions options;
    private final FileLoad load;
    private final Optional<Namespaces> lossy;
    private final Figures figures;
    private final PrintStream progress;

    /** @param lossy where our nodes are, if packets can be lost there */
    RecoveryPart(
            BenchOptions options, FileLoad load, Optional<Namespaces> lossy, Figures figures, PrintStream progress) {
        this.options = options;
        this.load = load;
        this.lossy = lossy;
        this.figures = figures;
        this.progress = progress;
    }

    /** @param victim the node that is killed, and runs again at the end */
    void run(QuorateNodes ours, int victim) throws StartException, InterruptedException {
        List<Path> trees = ours.trees();
        if (trees.isEmpty()) {
            figures.note(Ids.RECOVERY, FilesPart.NOT_MOUNTED);
            return;
        }
        Path tree = trees.getFirst();
        Path stock = Path.of(FilesPart.FOLDER + "stock");
        FilesPart.clear(tree);
        fill(tree.resolve(stock));
        if (lossy.isPresent()) {
            lose(tree, lossy.get());
        }
        kill(ours, victim, Operation.ofStock(tree.resolve(stock), 0));
        var fetch = ours.startEmpty(victim);
        count(ours.trees().get(victim - 1).resolve(stock));
        figures.add(Side.OURS, Ids.FETCH, fetch.fromRing());
        figures.add(Side.OURS, Ids.FETCH_FROM_START, fetch.fromStart());
        progress.printf("recovery: %d files transferred in %.2f s%n", FILES, fetch.fromRing());
    }

    private static void fill(Path folder) throws StartException {
        try {
            Files.createDirectory(folder);
            for (int number = 0; number < FILES; number++) {
                Files.write(folder.resolve("r" + number), new byte[Operation.SMALL_BYTES]);
            }
        } catch (IOException e) {
            throw StartException.environment(folder + ": " + Reason.of(e));
        }
    }

    private static void count(Path folder) throws StartException {
        try (var files = Files.list(folder)) {
            long found = files.count();
            if (found != FILES) {
                throw StartException.environment(folder + " has " + found + " files, not " + FILES);
            }
        } catch (IOException e) {
            throw StartException.environment(folder + ": " + Reason.of(e));
        }
    }

    /** Against the faster of a window before and one after, as the nodes may still become faster. */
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
        figures.add(Side.OURS, Ids.CREATED_UNDER_LOSS, 100 * lost / whole);
        progress.printf("recovery: %.0f op/s without packet loss, %.0f op/s with it%n", whole, lost);
    }

    private double created(Path tree) throws StartException, InterruptedException {
        var folders = List.of(tree.resolve(FilesPart.FOLDER + "loss"));
        var result = load.run(folders, Operation.CREATE, 1, Duration.ofSeconds(options.seconds()));
        FilesPart.remove(folders);
        return result.perSecond();
    }

    private void kill(QuorateNodes ours, int victim, Path file) throws StartException, InterruptedException {
        var over = new AtomicBoolean();
        Parallel.on(List.of(1, victim), node -> {
            if (node == 1) {
                double seconds = longestWrite(file, over::get);
                figures.add(Side.OURS, Ids.STALL, seconds);
                progress.printf("recovery: a write took %.2f s when a node was killed%n", seconds);
                return true;
            }
            try {
                ours.kill(victim);
                Thread.sleep(AFTERWARDS);
                return true;
            } finally {
                over.set(true);
            }
        });
    }

    /** In seconds. */
    private static double longestWrite(Path file, BooleanSupplier over) throws StartException {
        long longestNanos = 0;
        while (!over.getAsBoolean()) {
            long beganNanos = System.nanoTime();
            try {
                Files.write(file, new byte[Operation.SMALL_BYTES]);
            } catch (IOException e) {
                throw StartException.environment(file + ", while another node was killed: " + Reason.of(e));
            }
            longestNanos = Math.max(longestNanos, System.nanoTime() - beganNanos);
        }
        return longestNanos / 1e9;
    }
}
