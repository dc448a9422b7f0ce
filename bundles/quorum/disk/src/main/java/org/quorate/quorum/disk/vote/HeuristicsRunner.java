package org.quorate.quorum.disk.vote;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.ring.RingId;
import org.quorate.spi.quorum.Heuristics;
import org.quorate.threads.Supervised;

/** Runs the heuristics for the present ring on a thread of their own, so that they never delay a heartbeat. */
final class HeuristicsRunner implements AutoCloseable {
    private record Outcome(RingId ring, Heuristics.Result result, long finished) {}

    private final Heuristics heuristics;
    private final Runnable finished;
    private volatile @Nullable Outcome outcome;
    private @Nullable Thread thread;
    private RingId started = RingId.NONE;

    HeuristicsRunner(Heuristics heuristics, Runnable finished) {
        this.heuristics = heuristics;
        this.finished = finished;
    }

    /** Returns the last result for this ring, and starts a run if one is due. */
    synchronized Optional<Heuristics.Result> poll(RingId ring) {
        var mode = heuristics.mode();
        if (mode == Heuristics.Mode.OFF) {
            close();
            return Optional.of(Heuristics.Result.UNDEFINED);
        }
        var last = Optional.ofNullable(outcome).filter(found -> found.ring().equals(ring));
        boolean idle = thread == null || !thread.isAlive();
        if (!ring.equals(started) || (idle && last.isEmpty())) {
            start(ring, Heuristics.Trigger.MEMBERSHIP);
        } else if (idle
                && mode == Heuristics.Mode.ON
                && System.nanoTime() - last.orElseThrow().finished()
                        >= TimeUnit.NANOSECONDS.convert(heuristics.interval())) {
            start(ring, Heuristics.Trigger.PERIODIC);
        }
        return last.map(Outcome::result);
    }

    private void start(RingId ring, Heuristics.Trigger trigger) {
        close();
        started = ring;
        thread = Thread.ofVirtual().name("quorate-qdisk-heuristics").start(Supervised.logged(() -> {
            try {
                outcome = new Outcome(ring, heuristics.run(trigger), System.nanoTime());
                finished.run();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt(); // a newer run replaces this one
            }
        }));
    }

    @Override
    public synchronized void close() {
        started = RingId.NONE;
        if (thread != null) {
            thread.interrupt();
        }
    }
}
