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
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** Files through the mounts. The peer is a file system that does no more over corosync than it must; and pmxcfs, as it was recorded. */
final class FilesPart {
    /** How the names of the folders begin that a run makes in the tree. */
    static final String FOLDER = "bench-";

    static final String NOT_MOUNTED = "not mounted";

    /** So many times as fast as the peer. */
    private static final double ONE_WRITER = 1.5;

    private static final double SEVERAL_WRITERS = 3;
    private static final double RENAMED = 2;
    private static final double LARGE = 4;
    private static final double READERS = 1;

    private static final String PREFIX = "files.";
    private static final Duration WARM_WINDOW = Duration.ofSeconds(2);

    /** Until the histories of our nodes are written: they would make the floor, and so the aim, lower. */
    private static final Duration SETTLING = Duration.ofSeconds(1);

    /** The way through the mount is long, and an operation comes seldom: the compiler has to see some ten thousands. */
    private static final int WARM_ROUNDS = 4;

    private final BenchOptions options;
    private final FileLoad load;
    private final Optional<FuseFloor> floor;
    private final Figures figures;
    private final PrintStream progress;

    /**
     * A rate and two quantiles.
     *
     * @param writers on node 1, or one on each node
     * @param times so much faster than the peer it should be
     */
    record Step(Operation operation, int writers, boolean onEachNode, double times) {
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

    /** What is measured, in this order. */
    static List<Step> steps(BenchOptions options) {
        return List.of(
                new Step(Operation.CREATE, 1, false, ONE_WRITER),
                new Step(Operation.CREATE, 4, false, SEVERAL_WRITERS),
                new Step(Operation.CREATE, options.nodes(), true, SEVERAL_WRITERS),
                new Step(Operation.OVERWRITE, 1, false, ONE_WRITER),
                new Step(Operation.OVERWRITE, 4, false, SEVERAL_WRITERS),
                new Step(Operation.OVERWRITE_LARGE, 1, false, LARGE),
                new Step(Operation.REPLACE, 1, false, RENAMED),
                new Step(Operation.READ, 1, false, READERS),
                new Step(Operation.READ, 4, false, READERS),
                new Step(Operation.LIST, 1, false, READERS),
                new Step(Operation.LIST_ATTRIBUTES, 1, false, READERS));
    }

    /** Whether ours are held against pmxcfs's figures: those are of three nodes, and of {@code fsbench}. */
    static boolean isScaled(BenchOptions options) {
        return options.has(BenchOptions.Part.FILES)
                && options.peerScripts().isPresent()
                && options.nodes() == BenchOptions.USUAL_NODES;
    }

    /** Notes ours beside what pmxcfs would reach where the floor of FUSE has that rate. */
    static void scale(Figures figures, Step step, FileLoad.Result ours, double floorRate) {
        var recorded = Recorded.of(BenchOptions.USUAL_NODES, Wire.USUAL);
        double faster =
                floorRate / recorded.figure(FuseFloor.id(step.operation())).orElseThrow();
        figures.add(Side.OURS, Ids.scaled(step.rate()), ours.perSecond());
        figures.add(Side.OURS, Ids.scaled(step.p50()), ours.p50());
        recorded.figure(step.rate())
                .ifPresent(rate -> figures.add(Side.SCALED, Ids.scaled(step.rate()), rate * faster));
        recorded.figure(step.p50()).ifPresent(p50 -> figures.add(Side.SCALED, Ids.scaled(step.p50()), p50 / faster));
    }

    FilesPart(BenchOptions options, FileLoad load, Optional<FuseFloor> floor, Figures figures, PrintStream progress) {
        this.options = options;
        this.load = load;
        this.floor = floor;
        this.figures = figures;
        this.progress = progress;
    }

    void run(Contenders contenders) throws StartException, InterruptedException {
        Map<Side, List<Path>> trees = new EnumMap<>(Side.class);
        contenders.each(contender -> {
            List<Path> found = contender.trees();
            trees.put(contender.side(), found);
            if (contender.side() == Side.OURS) {
                warmUp(found);
            }
        });
        for (Step step : steps(options)) {
            contenders.each(contender -> {
                List<Path> found = trees.getOrDefault(contender.side(), List.of());
                boolean able = contender.side() == Side.OURS || step.operation().writes();
                if (able && !found.isEmpty()) {
                    measure(contender, step, found);
                }
            });
        }
    }

    private void measure(Contender contender, Step step, List<Path> trees) throws StartException, InterruptedException {
        var time = Duration.ofSeconds(options.seconds());
        var result = load.run(folders(trees, "m", step), step.operation(), step.writers(), time);
        Side side = contender.side();
        figures.add(side, step.rate(), result.perSecond());
        figures.add(side, step.p50(), result.p50());
        figures.add(side, step.p99(), result.p99());
        progress.printf("files: %s: %s: %.0f op/s%n", contender.name(), step.text(), result.perSecond());
        if (side == Side.OURS && floor.isPresent()) {
            Thread.sleep(SETTLING);
            double rate = floor.get().measure(load, step.operation(), time);
            progress.printf(
                    "files: bindfs: %s: %.0f op/s%n",
                    FuseFloor.like(step.operation()).text(), rate);
            scale(figures, step, result, rate);
        }
    }

    /** All that is measured, equally long each time: to end when it gets no faster would end it in slow spells of the machine. */
    private void warmUp(List<Path> trees) throws StartException, InterruptedException {
        if (trees.isEmpty()) {
            figures.note(PREFIX, NOT_MOUNTED);
            progress.println("files: skipped; mounting the cluster file system requires root and /dev/fuse");
            return;
        }
        for (int round = 1; round <= WARM_ROUNDS; round++) {
            double sum = 0;
            var used = new ArrayList<Path>();
            for (Step step : steps(options)) {
                if (step.operation().writes() || round == 1) { // reading is done so often that it is compiled at once
                    var folders = folders(trees, "w", step);
                    double rate = load.run(folders, step.operation(), step.writers(), warmWindow(step))
                            .perSecond();
                    sum += step.operation().writes() ? rate : 0;
                    used.addAll(folders);
                }
            }
            progress.printf("files: warm-up: %.0f op/s, sum of all write workloads%n", sum);
            remove(used);
        }
    }

    /** Nodes that share a window share its files, and for all but the first these are the only ones that come through their mounts. */
    private static Duration warmWindow(Step step) {
        return step.onEachNode() ? WARM_WINDOW.multipliedBy(BenchOptions.USUAL_NODES) : WARM_WINDOW;
    }

    /** Removes what this run has made in a tree. */
    static void clear(Path tree) throws StartException, InterruptedException {
        try (var all = Files.list(tree)) {
            remove(all.filter(folder -> folder.getFileName().toString().startsWith(FOLDER))
                    .toList());
        } catch (IOException e) {
            throw StartException.environment(tree + ": " + Reason.of(e));
        }
    }

    /** The windows begin with an empty tree, as those of the peer do, and a fast machine does not fill it before. */
    static void remove(List<Path> folders) throws StartException, InterruptedException {
        Parallel.on(IntStream.range(0, folders.size()).boxed().toList(), number -> {
            try {
                BenchFolder.delete(folders.get(number));
                return true;
            } catch (IOException e) {
                throw StartException.environment("cannot remove " + folders.get(number) + ": " + Reason.of(e));
            }
        });
    }

    /** One, or one on each node. */
    private static List<Path> folders(List<Path> trees, String name, Step step) {
        return IntStream.range(0, step.onEachNode() ? trees.size() : 1)
                .mapToObj(i -> trees.get(i).resolve(FOLDER + name + "-" + step.rate() + "-" + i))
                .toList();
    }
}
