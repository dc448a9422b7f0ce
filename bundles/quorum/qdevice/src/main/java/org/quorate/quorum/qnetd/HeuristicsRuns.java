package org.quorate.quorum.qnetd;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.quorum.Heuristics;
import org.quorate.spi.quorum.Heuristics.Mode;
import org.quorate.spi.quorum.Heuristics.Result;
import org.quorate.spi.quorum.Heuristics.Trigger;
import org.quorate.threads.Supervised;

/** Runs the heuristics in the background, so that heartbeats continue. Only the connection's thread calls it. */
final class HeuristicsRuns {
    private final Heuristics heuristics;
    private final BiConsumer<Thread, Result> results;
    private @Nullable Thread current;

    /** Creates an idle instance. The consumer receives each result with the thread that produced it. */
    HeuristicsRuns(Heuristics heuristics, BiConsumer<Thread, Result> results) {
        this.heuristics = heuristics;
        this.results = results;
    }

    /** Cancels the run in progress, starts a new one, and continues periodically if that is configured. */
    void restart() {
        stop();
        current = Thread.ofVirtual().name("quorate-qnetd-heuristics").start(Supervised.restarting(this::run));
    }

    /** Returns whether a result of this thread was produced after the last {@link #restart}. */
    boolean isCurrent(Thread source) {
        return source == current;
    }

    /** Cancels the run in progress, which kills its commands. */
    void stop() {
        if (current != null) {
            current.interrupt();
            current = null;
        }
    }

    private void run() {
        try {
            results.accept(Thread.currentThread(), heuristics.run(Trigger.MEMBERSHIP));
            while (heuristics.mode() == Mode.ON) {
                Thread.sleep(heuristics.interval());
                results.accept(Thread.currentThread(), heuristics.run(Trigger.PERIODIC));
            }
        } catch (InterruptedException _) {
            // cancelled
        }
    }
}
