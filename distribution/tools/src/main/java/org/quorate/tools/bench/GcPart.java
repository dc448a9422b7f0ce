package org.quorate.tools.bench;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** Records the garbage collection pauses of all nodes while clients in node 1 create and delete files at full speed. */
record GcPart(BenchOptions options, Measurements measurements, PrintStream progress) {
    static final int SECONDS = 10;

    /** Each round deletes its files, so the file system cannot reach its limits. */
    private static final int ROUND_SECONDS = 2;

    /** The task number of the load. The other tasks have the numbers of the nodes. */
    private static final int LOAD = 0;

    void run(QuorateNodes quorate) throws StartException, InterruptedException {
        var finished = new AtomicBoolean();
        List<Double> pauses = new ArrayList<>();
        Parallel.on(IntStream.rangeClosed(LOAD, options.nodes()).boxed().toList(), task -> {
                    if (task == LOAD) {
                        while (!finished.get()) {
                            double rate = quorate.created(StoresPart.CLIENTS, Operation.SMALL_BYTES, ROUND_SECONDS);
                            progress.printf("gc: %.0f files/s%n", rate);
                        }
                        return List.<Double>of();
                    }
                    try {
                        return quorate.ask(task, "bench:pauses " + SECONDS).numbers("gc_ms");
                    } finally {
                        finished.set(true);
                    }
                })
                .forEach(pauses::addAll);
        measurements.add(Series.QUORATE, MetricIds.WRITE_GC_COUNT, pauses.size());
        measurements.add(
                Series.QUORATE,
                MetricIds.WRITE_GC_P99,
                Statistics.quantile(pauses, 0.99).orElse(0));
        measurements.add(
                Series.QUORATE,
                MetricIds.WRITE_GC_MAX,
                Statistics.quantile(pauses, 1).orElse(0));
    }
}
