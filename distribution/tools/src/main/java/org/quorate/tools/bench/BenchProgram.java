package org.quorate.tools.bench;

import java.nio.file.Path;
import java.util.Map;
import org.quorate.launcher.StartException;

/** Runs {@code quorate bench}. Results go to standard output and progress to standard error. */
final class BenchProgram {
    private final BenchOptions options;
    private final BenchRun run;
    private volatile boolean interrupted;

    private BenchProgram(BenchOptions options, BenchRun run) {
        this.options = options;
        this.run = run;
    }

    /**
     * Runs all measurements, then prints the report.
     *
     * @return the exit code
     * @throws StartException if the run cannot begin, or after the report if a part failed
     */
    static int run(Path distribution, BenchOptions options) throws StartException {
        var run = new BenchRun(options, distribution.resolve("bin/quorate"), System.err);
        try {
            return new BenchProgram(options, run).run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return StartException.ENVIRONMENT;
        }
    }

    private int run() throws StartException, InterruptedException {
        var hook = new Thread(this::interrupt, "end-bench");
        Runtime.getRuntime().addShutdownHook(hook);
        boolean good = false;
        try {
            var measurements = run.measure();
            print(measurements);
            if (!run.failures().isEmpty()) {
                throw new StartException(StartException.ENVIRONMENT, run.failures());
            }
            good = true;
            return 0;
        } catch (StartException e) {
            if (interrupted) {
                return StartException.ENVIRONMENT; // The shutdown hook stopped the nodes.
            }
            throw e;
        } finally {
            run.close(!good && !interrupted);
            if (!interrupted) {
                Runtime.getRuntime().removeShutdownHook(hook);
            }
        }
    }

    private void print(Measurements measurements) {
        var recorded = RecordedResults.of(options.nodes(), options.transportSettings());
        var lines = ResultRow.of(options, measurements, recorded);
        Map<String, String> facts = run.facts();
        String windows = "measurement windows of " + options.seconds() + " s after " + RingPart.WARM_SECONDS
                + " s of warm-up, " + 2 * RingPart.FIRST_WARM_SECONDS + " s before the first; ";
        facts.put(
                "method",
                (options.uses(Timers.TUNED) ? windows : "") + "start times have a resolution of "
                        + Startup.pollMillis(options) + " ms, ring changes of 1 ms"
                        + (options.has(BenchOptions.Part.IDLE)
                                ? "; the clusters start in turns and rest at the same time"
                                : "")
                        + (options.repeat() > 1 ? "; medians of " + options.repeat() + " repetitions" : ""));
        if (lines.stream().anyMatch(line -> line.peer().isPresent() && line.origin() == ResultRow.Origin.RECORDED)) {
            facts.put("recorded", recorded.source());
        }
        System.out.print(options.json() ? JsonReport.of(facts, lines) : TextReport.of(facts, lines));
    }

    /** Runs in the shutdown hook. */
    private void interrupt() {
        interrupted = true;
        try {
            run.close(false);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
