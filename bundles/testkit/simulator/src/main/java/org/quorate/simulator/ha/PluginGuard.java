package org.quorate.simulator.ha;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Turns an exception, a null result or a blocked call of a plugin into a violation. The whole simulation runs on one
 * thread that the test's thread watches, so a call costs no thread switch.
 *
 * <p>The world belongs to the simulation's thread between calls, and to the holder of this object's monitor during a call.
 */
final class PluginGuard {
    private static final long WATCH_MILLIS = 50;

    private final RingWorld world;
    private final PluginRun.Timeouts timeouts;
    private final long limitNanos;
    private @Nullable String operation;
    private long begun;
    private long calls;
    private boolean abandoned;

    /** Unwinds the thread of an abandoned simulation, past the handler in {@link HaChecks}. */
    private static final class Abandoned extends Error {
        private static final long serialVersionUID = 1;
    }

    PluginGuard(RingWorld world, PluginRun.Timeouts timeouts) {
        this.world = world;
        this.timeouts = timeouts;
        this.limitNanos = TimeUnit.NANOSECONDS.convert(timeouts.normal().multipliedBy(2));
    }

    Duration timeout(boolean fault) {
        return fault ? timeouts.duringFault() : timeouts.normal();
    }

    synchronized long calls() {
        return calls;
    }

    /** Runs the simulation until it ends or a call blocks. */
    void supervise(Runnable simulation) throws InterruptedException {
        var task = new FutureTask<>(simulation, true);
        Thread.ofPlatform().name("quorate-plugin-simulation").daemon().start(task);
        try {
            while (!abandonIfBlocked()) {
                try {
                    task.get(WATCH_MILLIS, TimeUnit.MILLISECONDS);
                    return;
                } catch (TimeoutException _) {
                    // still running
                }
            }
        } catch (ExecutionException | CancellationException e) {
            throw new IllegalStateException("the simulation of seed " + world.plan.seed() + " failed", e);
        } finally {
            abandon();
            task.cancel(true);
        }
    }

    private synchronized boolean abandonIfBlocked() {
        if (operation != null && System.nanoTime() - begun > limitNanos) {
            world.checks.pluginFailed(
                    operation + " did not return within " + TimeUnit.NANOSECONDS.toMillis(limitNanos) + " ms");
            abandon();
        }
        return abandoned;
    }

    private synchronized void abandon() {
        abandoned = true;
        operation = null;
    }

    /** Returns the call's result; empty after a violation. */
    <T> Optional<T> call(String description, Callable<@Nullable T> call) {
        enter(description);
        String problem;
        try {
            var result = call.call();
            if (result != null) {
                return Optional.of(result);
            }
            problem = " returned null";
        } catch (Throwable e) {
            var trace = e.getStackTrace();
            problem = " threw " + e + (trace.length == 0 ? "" : " at " + trace[0]);
        } finally {
            leave();
        }
        world.checks.pluginFailed(description + problem);
        return Optional.empty();
    }

    private synchronized void enter(String description) {
        if (abandoned) {
            throw new Abandoned();
        }
        operation = description;
        begun = System.nanoTime();
        calls++;
    }

    private synchronized void leave() {
        if (abandoned) {
            throw new Abandoned();
        }
        operation = null;
    }

    /** Refuses a request between calls. The caller holds this object's monitor. */
    void requireCall() throws IOException {
        if (operation == null) {
            throw new IOException("the simulation accepts requests only during a call to the plugin");
        }
    }
}
