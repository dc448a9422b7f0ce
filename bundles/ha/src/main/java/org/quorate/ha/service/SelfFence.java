package org.quorate.ha.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Lease;
import org.quorate.threads.Supervised;
import org.quorate.tree.TreeException;

/**
 * Sees to it that nothing runs here when the others may start it elsewhere: a node that is cut off stops its services, and what cannot be stopped ends with
 * the machine, by its watchdog. On a thread of its own, so that nothing holds it up.
 */
final class SelfFence {
    private static final System.Logger LOG = System.getLogger(SelfFence.class.getName());
    private static final long PAUSE_SECONDS = 1;

    /** After which a device is tried again that could not be opened. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Path path;
    private final HaFiles files;
    private final LocalServices local;
    private final Consumer<TreeException> refused;
    private final ScheduledExecutorService timer = Supervised.executor(
            Thread.ofPlatform().name("quorate-watchdog").daemon().factory());

    /** Whether all services have, when the process ends. */
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /** When the others were asked last of those times that they answered; others wait for nobody who writes it. */
    private final AtomicLong heardNanos = new AtomicLong();

    private final AtomicBoolean asking = new AtomicBoolean();

    // Guarded by this.

    private @Nullable Watchdog watchdog;
    private Lease lease;
    private String problem = "";
    private long triedNanos;
    private boolean ending;
    private Phase phase = Phase.HELD;

    /** A process before this one may have died, and left the watchdog running. */
    private boolean inherited = true;

    private boolean closed;

    private enum Phase {
        HELD,
        STOPPING,
        STARVING
    }

    /**
     * One whose watchdog is not started yet.
     *
     * @param path of the device
     * @param lease if the kernel does not say after which time the device resets the machine
     * @param refused told why the others cannot be asked; must not wait
     */
    SelfFence(Path path, Lease lease, HaFiles files, LocalServices local, Consumer<TreeException> refused) {
        this.path = path;
        this.lease = lease;
        this.files = files;
        this.local = local;
        this.refused = refused;
        timer.scheduleWithFixedDelay(this::look, PAUSE_SECONDS, PAUSE_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Starts the watchdog, if it does not run.
     *
     * @return seconds without the others after which nothing runs here; 0 if that is not certain
     */
    long start() throws TreeException, InterruptedException {
        long began = System.nanoTime();
        if (isDue(began)) {
            files.catchUp();
            heard(began);
            open();
        }
        return end();
    }

    private synchronized boolean isDue(long nowNanos) {
        return watchdog == null && (problem.isEmpty() || nowNanos - triedNanos > PAUSE_NANOS);
    }

    private synchronized void open() {
        if (closed) {
            return;
        }
        try {
            lease = new Lease(lease.silence(), lease.stopping(), Watchdog.timeout(path, lease.watchdog()));
            watchdog = Watchdog.start(path);
            problem = "";
            LOG.log(
                    Level.INFO,
                    "ha: the watchdog runs while there are services here; cut off, all of them end within {0} s",
                    end());
        } catch (IOException e) {
            triedNanos = System.nanoTime();
            var text = String.valueOf(e.getMessage());
            if (!text.equals(problem)) {
                LOG.log(Level.ERROR, "ha: without a watchdog only devices can fence this node: {0}", text);
                problem = text;
            }
        }
    }

    private synchronized long end() {
        return watchdog == null ? 0 : lease.end().toSeconds();
    }

    private synchronized boolean isStarted() {
        return watchdog != null;
    }

    /** Whether it has to be stopped when nothing runs here. */
    synchronized boolean mayRun() {
        return watchdog != null || inherited;
    }

    /** The others do not count on it any more. */
    synchronized void stop() {
        try {
            if (watchdog != null) {
                watchdog.stop();
            } else if (inherited) {
                Watchdog.start(path).stop();
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "ha: the watchdog cannot be stopped: {0}", e.getMessage());
        }
        watchdog = null;
        inherited = false;
    }

    /** The others were there at that time, or later. */
    void heard(long nanos) {
        heardNanos.accumulateAndGet(nanos, (last, next) -> next - last > 0 ? next : last);
    }

    /** Whether this node has to ask the others before it does anything. */
    synchronized boolean isOver() {
        return watchdog != null && lease.isOver(silent());
    }

    private Duration silent() {
        return Duration.ofNanos(System.nanoTime() - heardNanos.get());
    }

    private void look() {
        try {
            if (isStarted()) {
                ask();
                guard(files.claims());
            }
        } catch (RuntimeException | Error e) { // else nobody would look again, and the machine be reset
            LOG.log(Level.ERROR, "ha: a defect, report it: " + e, e);
        }
    }

    private void ask() {
        if (asking.compareAndSet(false, true)) {
            long began = System.nanoTime();
            files.askOthers().whenComplete((_, failure) -> {
                if (failure == null) {
                    heard(began);
                } else if (failure instanceof TreeException e) {
                    refused.accept(e);
                }
                asking.set(false);
            });
        }
    }

    private synchronized void guard(Map<String, List<Claim>> claims) {
        if (watchdog == null) {
            return;
        }
        boolean over = ending || lease.isOver(silent());
        boolean runs = over && local.end(claims);
        var next = !over ? Phase.HELD : runs && lease.isOverdue(silent()) ? Phase.STARVING : Phase.STOPPING;
        if (next != phase) {
            phase = next;
            tell();
        }
        if (ending && !runs) {
            ended.complete(true);
        }
        if (phase != Phase.STARVING) {
            feed(watchdog);
        }
    }

    private void tell() {
        switch (phase) {
            case HELD -> LOG.log(Level.INFO, "ha: the others are there again");
            case STOPPING ->
                LOG.log(Level.WARNING, "ha: this node is cut off, and stops its services: others may start them");
            case STARVING ->
                LOG.log(
                        Level.ERROR,
                        "ha: the watchdog resets this machine now, as a service could not be stopped while it is cut off");
        }
    }

    private static void feed(Watchdog present) {
        try {
            present.feed();
        } catch (IOException e) {
            LOG.log(Level.ERROR, "ha: the watchdog cannot be fed, and may reset this machine: {0}", e.getMessage());
        }
    }

    /**
     * The process ends. If the others could not be told, they may start elsewhere what runs here, and so it is stopped.
     *
     * @param told whether they know
     */
    void close(boolean told) {
        boolean started = leave(!told);
        boolean safe = told || !started || ended.join();
        timer.shutdownNow();
        if (!safe) {
            LOG.log(Level.ERROR, "ha: services run that others may start, so the watchdog resets this machine");
        } else if (started) {
            stop(); // else it may be that of a process which has died, and whose services run
        }
    }

    /** Answers whether the watchdog runs. */
    private synchronized boolean leave(boolean services) {
        closed = true;
        ending = services;
        ended.completeOnTimeout(
                false, lease.stopping().toSeconds() + LocalServices.BEGINNING_SECONDS, TimeUnit.SECONDS);
        return watchdog != null;
    }
}
