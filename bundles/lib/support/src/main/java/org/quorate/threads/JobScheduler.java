package org.quorate.threads;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.node.demand.NodeStart;

/**
 * Runs the scheduled jobs of a feature, such as replication or backups, each on a thread of its own. In periodic rounds, the feature determines which
 * jobs are due. Only the thread of the rounds may call the methods, and {@link #stop} after the last round.
 *
 * @param <J> a job
 */
public final class JobScheduler<J> {
    private static final System.Logger LOG = System.getLogger(JobScheduler.class.getName());
    private static final int MAX_RUNS = 2;
    private static final Duration START_DELAY = Duration.ofSeconds(10);
    private static final Duration ROUND_INTERVAL = Duration.ofSeconds(3);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    /** What a feature does with its jobs. */
    public interface Runner<J> {
        /** Returns what a run uses exclusively. Two runs with equal resources do not overlap. */
        Object resource(J job);

        /** Prepares a run on the thread of the rounds, and returns the name of the run's thread. */
        String begin(J job);

        /**
         * Performs a run. An interrupt cancels it.
         *
         * @param cancellation returns why the thread was interrupted; empty if it was not, or if the node is stopping
         */
        void run(J job, Supplier<Optional<String>> cancellation);
    }

    /** One round. After a checked exception, the next round tries again. */
    @FunctionalInterface
    public interface Round {
        void run() throws Exception;
    }

    private record Run<J>(J job, Thread thread, AtomicReference<Optional<String>> cancellation) {}

    private final Runner<J> runner;
    private final Map<Object, Run<J>> runs = new HashMap<>();

    /** Starts no thread. */
    public JobScheduler(Runner<J> runner) {
        this.runner = runner;
    }

    /** Repeats a round until the timer is shut down. The first one waits for the other nodes, and for the guests that start at boot. */
    public static void repeat(ScheduledExecutorService timer, Round round) {
        var _ = timer.scheduleWithFixedDelay(
                () -> perform(round), START_DELAY.toSeconds(), ROUND_INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    /** Performs one round, once the node has started. */
    public static void perform(Round round) {
        try {
            NodeStart.await();
            round.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            LOG.log(System.Logger.Level.DEBUG, "scheduled jobs: the next round tries again", e);
        }
    }

    /** Forgets the runs that have ended, and cancels each of the others for which the function returns a reason. */
    public void supervise(Function<J, Optional<String>> objection) {
        runs.values().removeIf(run -> !run.thread().isAlive());
        for (var run : runs.values()) {
            var reason = objection.apply(run.job());
            if (reason.isPresent() && run.cancellation().get().isEmpty()) {
                run.cancellation().set(reason);
                run.thread().interrupt();
            }
        }
    }

    /** Starts as many of the jobs as may run, in the given order. */
    public void start(List<J> due) {
        for (var job : due) {
            var resource = runner.resource(job);
            if (runs.size() < MAX_RUNS && !uses(resource)) {
                var cancellation = new AtomicReference<Optional<String>>(Optional.empty());
                var thread = Thread.ofPlatform()
                        .daemon()
                        .name(runner.begin(job))
                        .start(Supervised.logged(() -> runner.run(job, cancellation::get)));
                runs.put(resource, new Run<>(job, thread, cancellation));
            }
        }
    }

    /** Returns whether a run has used a resource since the last {@link #supervise}. */
    public boolean uses(Object resource) {
        return runs.containsKey(resource);
    }

    /** Waits for each run that has been started. */
    public void await(Duration timeout) throws InterruptedException {
        for (var run : runs.values()) {
            run.thread().join(timeout);
        }
    }

    /** Interrupts all runs, and gives them a moment to end. */
    public void stop() throws InterruptedException {
        runs.values().forEach(run -> run.thread().interrupt());
        await(STOP_TIMEOUT);
    }
}
