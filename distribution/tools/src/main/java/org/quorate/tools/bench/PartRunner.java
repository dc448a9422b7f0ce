package org.quorate.tools.bench;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.quorate.launcher.StartException;

/** Runs the parts of the benchmark so that the failure of one does not affect the results of the others. */
final class PartRunner {
    /** A part is skipped after this many failures, because each failure can cost a long timeout. */
    private static final int MAX_FAILURES = 2;

    private static final String START = "cluster start";

    private final BooleanSupplier stopping;
    private final PrintStream progress;
    private final List<Failure> failures = new ArrayList<>();
    private boolean tolerant;

    /** Work on a cluster. */
    interface Action<C> {
        void on(C cluster) throws StartException, InterruptedException;
    }

    /** A part, with the name that identifies it across repetitions. */
    record Step<C>(String name, Action<C> action) {}

    /** Provides the clusters of one repetition. */
    interface Lifecycle<C> {
        /** Creates a cluster with empty home directories, without starting it. */
        C create();

        void start(C cluster) throws StartException, InterruptedException;

        /** Stops a cluster in any state. */
        void stop(C cluster) throws InterruptedException;
    }

    private record Failure(String step, String message) {}

    /**
     * Creates a runner for all repetitions.
     *
     * @param stopping whether the operator has interrupted the run, in which case a failure is thrown
     */
    PartRunner(BooleanSupplier stopping, PrintStream progress) {
        this.stopping = stopping;
        this.progress = progress;
    }

    /**
     * Runs the steps in order. After a failure, the remaining steps run on a new cluster. If a cluster does not start,
     * they are skipped.
     *
     * @throws StartException if the first cluster of the run does not start, or the run is stopping
     */
    <C> void run(Lifecycle<C> lifecycle, List<Step<C>> steps) throws StartException, InterruptedException {
        run(START, lifecycle, steps);
    }

    private <C> void run(String start, Lifecycle<C> lifecycle, List<Step<C>> steps)
            throws StartException, InterruptedException {
        var remaining = steps.stream().filter(step -> !isSkipped(step.name())).iterator();
        while (remaining.hasNext() && !isSkipped(start)) {
            C cluster = lifecycle.create();
            try {
                if (!succeeds(new Step<>(start, lifecycle::start), cluster)) {
                    return;
                }
                tolerant = true;
                boolean intact = true;
                while (intact && remaining.hasNext()) {
                    intact = succeeds(remaining.next(), cluster);
                }
            } finally {
                lifecycle.stop(cluster);
            }
        }
    }

    /** Like {@link #run}, but no start failure ends the run, and the failures of each system are named and counted separately. */
    <C> void runSystem(String system, Lifecycle<C> lifecycle, List<Step<C>> steps)
            throws StartException, InterruptedException {
        tolerant = true;
        run(
                system + ": " + START,
                lifecycle,
                steps.stream()
                        .map(step -> new Step<>(system + ": " + step.name(), step.action()))
                        .toList());
    }

    /** Returns one line per failure. */
    List<String> failures() {
        return failures.stream().map(Failure::message).toList();
    }

    private boolean isSkipped(String step) {
        return failures.stream().filter(failure -> failure.step().equals(step)).count() >= MAX_FAILURES;
    }

    private <C> boolean succeeds(Step<C> step, C cluster) throws StartException, InterruptedException {
        try {
            step.action().on(cluster);
            return true;
        } catch (StartException | RuntimeException e) {
            if (!tolerant || stopping.getAsBoolean()) {
                throw e;
            }
            String message = step.name() + " failed: " + (e instanceof StartException ? e.getMessage() : e);
            failures.add(new Failure(step.name(), message));
            progress.println(message);
            if (isSkipped(step.name())) {
                progress.println(step.name() + " is skipped from now on");
            }
            return false;
        }
    }
}
