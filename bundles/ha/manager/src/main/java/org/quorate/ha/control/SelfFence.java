package org.quorate.ha.control;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.ha.control.Ports.WatchdogDevice;
import org.quorate.ha.manager.Lease;

/**
 * Ensures that nothing runs here once other nodes may start it. A node that is cut off stops its services. If that fails, it stops
 * feeding its watchdog, which resets the machine. Thread safe; no method waits for the cluster or for an agent.
 */
final class SelfFence {
    /** Interval at which a faulty device is started again, and at which a usable one is inspected. */
    private static final long RETRY_NANOS = Duration.ofSeconds(30).toNanos();

    /** Interval at which a missing device is inspected. */
    private static final long MISSING_NANOS = Duration.ofSeconds(5).toNanos();

    /** After this many failed feeds in a row, the other nodes must no longer rely on the device. */
    private static final int MAX_FAILED_FEEDS = 3;

    private final WatchdogDevice device;
    private final HaStore store;
    private final Ports.Host host;
    private final LocalServices local;

    // Guarded by this.

    private Lease lease;
    private long renewedNanos;
    private boolean started;
    private String problem = "";

    /** Whether the device has failed in use, so that only a start can show that it works again. */
    private boolean faulty;

    private long dueNanos;
    private boolean usable;
    private int failedFeeds;
    private boolean ending;
    private boolean closed;
    private Phase phase = Phase.HELD;

    /** An earlier process may have died and left the watchdog running. */
    private boolean inherited = true;

    private enum Phase {
        HELD,
        STOPPING,
        STARVING
    }

    SelfFence(WatchdogDevice device, Lease lease, Ports ports, LocalServices local) {
        this.device = device;
        this.store = ports.store();
        this.host = ports.host();
        this.local = local;
        this.lease = lease;
        this.renewedNanos = host.nanos() - lease.silence().toNanos();
        this.dueNanos = host.nanos();
        try {
            this.lease = new Lease(lease.silence(), lease.stopping(), device.timeout());
            usable = true;
        } catch (IOException _) {
            usable = false; // reported by the first inspection
        }
    }

    /** Checks, if that is due, whether the device exists and is suitable. Does not start it. */
    synchronized void inspect() {
        if (started || closed || faulty || host.nanos() - dueNanos < 0) {
            return;
        }
        try {
            lease = new Lease(lease.silence(), lease.stopping(), device.timeout());
            recovered();
            dueNanos = host.nanos() + RETRY_NANOS;
        } catch (IOException e) {
            failed(e, false);
        }
    }

    private void recovered() {
        if (!problem.isEmpty()) {
            host.log(Level.INFO, "the watchdog is usable again, so this node takes services");
        }
        problem = "";
        usable = true;
        faulty = false;
    }

    private void failed(IOException cause, boolean inUse) {
        var text = cause.getMessage() == null || cause.getMessage().isBlank() ? cause.toString() : cause.getMessage();
        if (!text.equals(problem)) {
            host.log(
                    Level.ERROR,
                    "without a watchdog, only fence devices can fence this node, and it takes no services: " + text);
        }
        problem = text;
        usable = false;
        faulty = inUse;
        dueNanos = host.nanos() + (inUse ? RETRY_NANOS : MISSING_NANOS);
    }

    /** Returns why the device is unusable; empty if nothing is known against it. */
    synchronized String problem() {
        return problem;
    }

    /** Returns whether a faulty device should be started to test it, even if no service needs it. */
    synchronized boolean isTrialDue() {
        return faulty && isDue();
    }

    /** Returns whether {@link #start} should be called. */
    synchronized boolean isDue() {
        return !started && !closed && (problem.isEmpty() || faulty && host.nanos() - dueNanos > 0);
    }

    synchronized void start() {
        if (!isDue()) {
            return;
        }
        boolean opened = false;
        try {
            lease = new Lease(lease.silence(), lease.stopping(), device.timeout());
            opened = true;
            inherited = true; // a start that fails may still have armed the device
            device.start();
            device.runningTimeout().ifPresent(this::correctTimeout);
            if (faulty) {
                device.feed();
            }
            inherited = false;
            started = true;
            failedFeeds = 0;
            recovered();
            host.record(Occurrence.of(EventTypes.WATCHDOG_ARMED, Severity.INFO, "the watchdog is armed"));
            host.log(
                    Level.INFO,
                    "the watchdog is armed while services run on this node; if the node is isolated, they stop within "
                            + end() + " s");
        } catch (IOException e) {
            failed(e, opened || faulty);
        }
    }

    private void correctTimeout(Duration actual) {
        if (!actual.equals(lease.watchdog())) {
            host.log(
                    Level.WARNING,
                    "the watchdog's timeout is " + actual.toSeconds() + " s, not "
                            + lease.watchdog().toSeconds()
                            + " s; the device's value is used. Correct 'watchdog.seconds' of org.quorate.ha");
            lease = new Lease(lease.silence(), lease.stopping(), actual);
        }
    }

    /** Returns the seconds after which nothing runs here when this node is cut off; 0 if the watchdog is not running or is faulty. */
    synchronized long end() {
        return started && usable ? lease.end().toSeconds() : 0;
    }

    /** Returns what {@link #end} is while this node has services; 0 if the device is unusable. */
    synchronized long lease() {
        return usable ? lease.end().toSeconds() : 0;
    }

    synchronized boolean isStarted() {
        return started;
    }

    /** Returns whether the device has to be stopped when nothing runs here. */
    synchronized boolean mayRun() {
        return started || inherited;
    }

    /** Stops the device. The other nodes must no longer rely on it. */
    synchronized void stop() {
        try {
            if (mayRun()) {
                device.stop();
            }
            if (started) {
                host.record(Occurrence.of(EventTypes.WATCHDOG_DISARMED, Severity.INFO, "the watchdog is disarmed"));
            }
        } catch (IOException e) {
            if (started || problem.isEmpty()) {
                host.log(Level.WARNING, "the watchdog cannot be stopped: " + e.getMessage());
                failed(e, true);
            }
        }
        started = false;
        inherited = false;
    }

    /** Renews the lease: no other partition was waiting for it to expire at that time. */
    synchronized void renew(long nanos) {
        renewedNanos = nanos - renewedNanos > 0 ? nanos : renewedNanos;
    }

    /** Returns the time until the lease is over; negative afterwards. */
    synchronized Duration margin() {
        return lease.silence().minus(silent());
    }

    synchronized boolean isOver() {
        return started && lease.isOver(silent());
    }

    private Duration silent() {
        return Duration.ofNanos(host.nanos() - renewedNanos);
    }

    /** Stops the services if the lease is over, feeds the watchdog, and returns whether a service still has to stop. */
    boolean guard() {
        var claims = store.claims();
        synchronized (this) {
            if (!started) {
                return false;
            }
            boolean over = ending || lease.isOver(silent());
            boolean runs = over && local.end(claims);
            var next = !over ? Phase.HELD : runs && lease.isOverdue(silent()) ? Phase.STARVING : Phase.STOPPING;
            if (next != phase) {
                host.record(event(next)); // before the log, which may wait for the disk
                phase = next;
                log();
            }
            if (phase != Phase.STARVING) {
                feed();
            }
            return runs;
        }
    }

    private Occurrence event(Phase next) {
        if (next == Phase.STARVING) {
            return reset("the node is isolated and could not stop " + String.join(", ", local.mayRun()));
        }
        if (next == Phase.HELD) {
            return Occurrence.of(EventTypes.WATCHDOG_RENEWED, Severity.INFO, "this node is no longer isolated");
        }
        return Occurrence.of(
                        EventTypes.WATCHDOG_ISOLATED, Severity.ERROR, "this node is isolated and stops its services")
                .withReason(
                        ending
                                ? "it exits while the other nodes rely on its watchdog"
                                : "its lease was last renewed " + silent().toSeconds() + " s ago");
    }

    private static Occurrence reset(String reason) {
        return Occurrence.of(EventTypes.WATCHDOG_RESET, Severity.ERROR, "the watchdog will reset this machine")
                .withReason(reason);
    }

    private void log() {
        switch (phase) {
            case HELD -> host.log(Level.INFO, "this node is no longer isolated");
            case STOPPING ->
                host.log(
                        Level.WARNING,
                        "this node is isolated and is stopping its services, because other nodes may start them");
            case STARVING ->
                host.log(
                        Level.ERROR,
                        "the watchdog will reset this machine, because a service could not be stopped while the node is isolated");
        }
    }

    private void feed() {
        try {
            device.feed();
            failedFeeds = 0;
        } catch (IOException e) {
            if (failedFeeds == 0) {
                host.record(Occurrence.of(
                                EventTypes.WATCHDOG_FAILED,
                                Severity.ERROR,
                                "the watchdog cannot be fed and may reset this machine")
                        .withReason(String.valueOf(e.getMessage())));
            }
            host.log(Level.ERROR, "the watchdog cannot be fed, and may reset this machine: " + e.getMessage());
            if (++failedFeeds >= MAX_FAILED_FEEDS && usable) {
                // The controller publishes that this node has no watchdog, and only then stops the device.
                failed(e, true);
                host.wake();
            }
        }
    }

    /**
     * Prepares for the exit of the process, and returns whether {@link #guard} has to stop the services first.
     *
     * @param withdrawn whether the other nodes know that they can no longer rely on the watchdog
     */
    boolean beginExit(boolean withdrawn) {
        var claims = store.claims();
        synchronized (this) {
            closed = true;
            ending = !withdrawn && started && local.end(claims);
            return ending;
        }
    }

    /** Stops the watchdog that this process started, unless services run that other nodes may start. */
    synchronized void exit(boolean safe) {
        if (!safe) {
            host.record(reset("the node exits and could not stop " + String.join(", ", local.mayRun())));
            host.log(
                    Level.ERROR,
                    "the watchdog will reset this machine, because it runs services that other nodes may start");
        } else if (started) {
            stop();
        }
    }
}
