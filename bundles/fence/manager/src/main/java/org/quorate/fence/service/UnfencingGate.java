package org.quorate.fence.service;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.quorate.node.demand.NodeStart;

/** Runs {@link Unfencing} in the background when it is due, and reports whether services may start. Thread safe; never blocks. */
final class UnfencingGate {
    static final String PENDING = "waiting for unfencing";

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Agents are registered in the background. For this long after the start, a missing one delays services. */
    private static final long STARTUP_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Unfencing unfencing;
    private final Executor threads;
    private final LongSupplier nanos;
    private final BiConsumer<Level, String> listener;

    // Guarded by this.

    /** The inputs of the last result; empty before the first. */
    private List<Long> evaluated = List.of();

    private Unfencing.Result last = new Unfencing.Result(false, true, "");
    private long lastNanos;
    private long startedNanos;
    private boolean running;
    private boolean closed;

    UnfencingGate(Unfencing unfencing, Executor threads, LongSupplier nanos, BiConsumer<Level, String> listener) {
        this.unfencing = unfencing;
        this.threads = threads;
        this.nanos = nanos;
        this.listener = listener;
        this.startedNanos = nanos.getAsLong();
    }

    /** Starts what is due, and returns why this node must not start services; empty if it may. */
    synchronized String poll(boolean quorate) {
        if (closed) {
            return last.obstacle();
        }
        var inputs = unfencing.inputs();
        boolean changed = !inputs.equals(evaluated);
        if (changed && unfencing.candidates().isEmpty()) {
            last = new Unfencing.Result(false, true, "");
            evaluated = inputs;
            return "";
        }
        boolean retry =
                (!last.obstacle().isEmpty() || !last.complete()) && nanos.getAsLong() - lastNanos >= RETRY_NANOS;
        if (quorate && !running && (changed || retry)) {
            running = true;
            threads.execute(() -> evaluate(inputs));
        }
        boolean unknown = !inputs.equals(evaluated) && (evaluated.isEmpty() || last.required());
        return unknown && last.obstacle().isEmpty() ? PENDING : last.obstacle();
    }

    /** Returns why the last attempt failed; empty if it did not. */
    synchronized String failure() {
        return last.obstacle();
    }

    /** Starts nothing more. The caller then stops the threads. */
    synchronized void close() {
        closed = true;
    }

    private void evaluate(List<Long> inputs) {
        try {
            var result = unfencing.run();
            if (!result.obstacle().isEmpty() && !result.obstacle().equals(failure())) {
                listener.accept(Level.ERROR, result.obstacle());
            }
            synchronized (this) {
                last = result;
                lastNanos = nanos.getAsLong();
                if (NodeStart.awaitsPlugins()) {
                    startedNanos = lastNanos;
                }
                if (result.complete() || lastNanos - startedNanos >= STARTUP_NANOS) {
                    evaluated = inputs;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the service is being deactivated
        } finally {
            synchronized (this) {
                running = false;
            }
        }
    }
}
