package org.quorate.tools.bench;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.launcher.StartException;

/** Measures the state transfer of a full-size file system to an empty node, and its effect on writers. */
record JoinPart(BenchOptions options, Measurements measurements, PrintStream progress) {
    /** With {@link #FILE_BYTES}, just below both default limits: 262,144 entries and 128 MiB. */
    static final int FILES = 261_000;

    static final int FILE_BYTES = 510;

    private static final String DIRECTORY = FilesPart.DIRECTORY + "full";

    /** Written last, so a node that has this file has received the others. */
    private static final String MARKER = DIRECTORY + "/complete";

    /** How long the writers run before the start of the node and after its synchronization. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    /**
     * Takes the samples for all repetitions that still lack one, because filling takes longer than a transfer. Leaves the
     * file system full.
     */
    void run(QuorateNodes quorate) throws StartException, InterruptedException {
        if (isComplete()) {
            return;
        }
        int joiner = options.nodes();
        List<Path> trees = new ArrayList<>();
        for (int node = 1; node < joiner; node++) {
            quorate.tree(node).ifPresent(trees::add);
        }
        if (trees.size() < joiner - 1) {
            measurements.note(MetricIds.JOIN, FilesPart.NOT_MOUNTED);
            return;
        }
        quorate.stopAndErase(joiner);
        progress.println("join: creating " + FILES + " files");
        quorate.ask(1, "bench:fill " + DIRECTORY + " " + FILES + " " + FILE_BYTES);
        quorate.ask(1, "tree:put " + MARKER + " yes");
        transfer(quorate, joiner, trees);
        while (!isComplete()) {
            quorate.stopAndErase(joiner);
            transfer(quorate, joiner, trees);
        }
    }

    private boolean isComplete() {
        return measurements.samples(Series.QUORATE, MetricIds.JOIN_STALL).size() >= options.repeat();
    }

    private void transfer(QuorateNodes quorate, int joiner, List<Path> trees)
            throws StartException, InterruptedException {
        quorate.awaitQuiet();
        try (var probe = new StallProbe(trees)) {
            Thread.sleep(MARGIN);
            probe.begin();
            long beganNanos = System.nanoTime();
            double inRing = quorate.start(joiner);
            Poll.until(
                    "n" + joiner + " is synchronized",
                    () -> quorate.isSynchronized(joiner) && quorate.succeeds(joiner, "tree:stat " + MARKER));
            double synchronizedAfter = (System.nanoTime() - beganNanos) / 1e9;
            Thread.sleep(MARGIN);
            double stall = probe.finish();
            measurements.add(Series.QUORATE, MetricIds.JOIN_STALL, stall);
            measurements.add(Series.QUORATE, MetricIds.JOIN_FROM_RING, synchronizedAfter - inRing);
            measurements.add(Series.QUORATE, MetricIds.JOIN_FROM_START, synchronizedAfter);
            progress.printf("join: synchronized after %.2f s, longest write %.2f s%n", synchronizedAfter, stall);
        }
    }
}
