package org.quorate.ha.service;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.control.Controller;
import org.quorate.ha.control.Partition;
import org.quorate.ha.control.Ports;
import org.quorate.threads.Supervised;
import org.quorate.tree.TreeException;

/** Renews the lease and feeds the watchdog once a second, on a thread of its own that waits for nothing else. */
final class WatchdogTimer {
    private static final long INTERVAL_SECONDS = 1;

    private final Controller controller;
    private final Ports.Host host;
    private final HaFiles files;
    private final long stopSeconds;
    private final Consumer<TreeException> refused;
    private final ScheduledExecutorService timer = Supervised.executor(
            Thread.ofPlatform().name("quorate-watchdog").daemon().factory());
    private final AtomicBoolean asking = new AtomicBoolean();

    /** Set by the ring thread, which must not wait for the controller's locks. */
    private final AtomicReference<@Nullable Renewal> acknowledged = new AtomicReference<>();

    /** Completes when the services have stopped before an exit. */
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

    private volatile boolean exiting;

    private record Renewal(long beganNanos, Partition partition) {}

    /**
     * Starts the timer.
     *
     * @param stopSeconds how long an exit waits for the services to stop
     * @param refused receives the reason why a renewal failed; must not block
     */
    WatchdogTimer(
            Controller controller, Ports.Host host, HaFiles files, long stopSeconds, Consumer<TreeException> refused) {
        this.controller = controller;
        this.host = host;
        this.files = files;
        this.stopSeconds = stopSeconds;
        this.refused = refused;
        timer.scheduleWithFixedDelay(this::tick, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void tick() {
        try {
            if (controller.isGuarded()) {
                var renewal = acknowledged.getAndSet(null);
                if (renewal != null) {
                    controller.renewLease(renewal.beganNanos(), renewal.partition());
                }
                ask();
                boolean last = exiting;
                if (!controller.guard() && last) {
                    stopped.complete(true);
                }
            }
        } catch (RuntimeException | Error e) { // otherwise the timer would end, and the machine be reset
            host.log(Level.ERROR, "internal error; please report it: " + e);
        }
    }

    private void ask() {
        var renewal = new Renewal(host.nanos(), host.partition());
        if (asking.compareAndSet(false, true)) {
            files.askOthers().whenComplete((_, failure) -> {
                if (failure == null) {
                    acknowledged.set(renewal);
                } else if (failure instanceof TreeException e) {
                    refused.accept(e);
                }
                asking.set(false);
            });
        }
    }

    /** Ends the timer. If the exit could not be announced, first waits for the services to stop. */
    void close() {
        exiting = controller.beginExit();
        boolean safe = !exiting
                || stopped.completeOnTimeout(false, stopSeconds, TimeUnit.SECONDS)
                        .join();
        timer.shutdownNow();
        controller.exit(safe);
    }
}
