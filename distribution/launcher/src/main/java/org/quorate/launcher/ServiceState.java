package org.quorate.launcher;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Decides what a node reports to systemd; see sd_notify(3). Its timeouts omit the time spent waiting for a processor. Thread safe. */
final class ServiceState {
    /** A mount that fails must not cost the cluster this node's vote, so readiness is reported without it after this time. */
    static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(20);

    /** How long a start, or a stop that the node began itself, may make no progress before systemd's timeouts apply. */
    static final Duration TRANSITION_TIMEOUT = Duration.ofSeconds(180);

    private static final String KEEP_ALIVE = "WATCHDOG=1";
    private static final Duration EXTENSION = Duration.ofSeconds(10);

    /** Covers the time until the next notification, which a starved machine delays too. */
    private static final Duration TRANSITION_EXTENSION = Duration.ofSeconds(60);

    private final Consumer<String> systemd;
    private final LongSupplier nanos;
    private final Progress progress;

    private @Nullable NodeProbe node;
    private long sinceNanos;
    private long steps;
    private long progressedNanos;
    private boolean hangs;
    private boolean ready;
    private boolean ending;
    private String status = "";

    /**
     * Creates the state of a node that is starting.
     *
     * @param systemd receives each notification
     * @param nanos the monotonic clock
     */
    ServiceState(Consumer<String> systemd, LongSupplier nanos, Progress progress) {
        this.systemd = systemd;
        this.nanos = nanos;
        this.progress = progress;
        this.progressedNanos = progress.runningNanos();
    }

    /** Reports that the framework starts again in this process. To systemd that is a reload, so dependent units keep running. */
    synchronized void restarting() {
        enter(null);
        if (ready) {
            send("restarting", List.of("RELOADING=1", "MONOTONIC_USEC=" + nanos.getAsLong() / 1000));
        }
        ready = false;
    }

    /** Notes that all bundles have started. */
    synchronized void started(NodeProbe probe) {
        enter(probe);
    }

    private void enter(@Nullable NodeProbe probe) {
        node = probe;
        sinceNanos = progress.runningNanos();
        progressedNanos = sinceNanos;
        hangs = false;
    }

    /** Extends the timeout that {@link #stopping} has reported. */
    synchronized void extend(Duration timeout) {
        systemd.accept(extension(timeout.plus(EXTENSION)));
    }

    /** Reports that the process will exit within the timeout. Nothing is reported afterwards. */
    void stopping(Duration timeout) {
        stopping(timeout, "");
    }

    /** Also appends a warning to the status, unless the warning is empty. */
    synchronized void stopping(Duration timeout, String warning) {
        send(
                warning.isEmpty() ? "stopping" : "stopping. " + warning,
                List.of("STOPPING=1", extension(timeout.plus(EXTENSION))));
        ending = true;
    }

    /** Probes the node and reports the result. Returns whether it is ready. A node that hangs blocks this call, but no other. */
    boolean poll() {
        NodeProbe probe;
        synchronized (this) {
            if (node != null && node.isStopping()) {
                enter(null);
                send("stopping", List.of());
            }
            probe = node;
            if (probe == null) {
                send(status.isEmpty() ? "starting" : status, whileProgressing());
                return false;
            }
        }
        boolean responds = probe.responds();
        return report(probe, responds, responds ? probe.status() : "the ring thread does not respond");
    }

    private synchronized boolean report(NodeProbe probe, boolean responds, String text) {
        if (!probe.equals(node)) {
            return false;
        }
        boolean lacksMount = probe.lacksMount();
        var lines = new ArrayList<String>();
        if (ready) {
            if (responds) {
                lines.add(KEEP_ALIVE);
            }
        } else if (responds && (!lacksMount || hasPassed(MOUNT_TIMEOUT, sinceNanos))) {
            ready = true;
            lines.addAll(List.of(KEEP_ALIVE, "READY=1"));
        } else {
            lines.addAll(whileProgressing());
        }
        send(lacksMount ? "not mounted; " + text : text, lines);
        return ready;
    }

    /** Returns the assignments that keep systemd waiting for a start or stop, or none if that hangs. */
    private List<String> whileProgressing() {
        long current = progress.steps();
        if (current != steps) {
            steps = current;
            progressedNanos = progress.runningNanos();
        }
        if (!hangs && hasPassed(TRANSITION_TIMEOUT, progressedNanos)) {
            hangs = true; // final for this phase, because the log message loads classes, which would count as progress
            logHang();
        }
        return hangs ? List.of() : List.of(KEEP_ALIVE, extension(TRANSITION_EXTENSION));
    }

    private static void logHang() {
        Logger.getLogger(ServiceState.class.getName())
                .warning("the start or stop of this node has made no progress for " + TRANSITION_TIMEOUT.toSeconds()
                        + " s, so systemd will end the process; check its disks, or start it with --safe-mode");
    }

    private boolean hasPassed(Duration time, long beganNanos) {
        return progress.runningNanos() - beganNanos >= time.toNanos();
    }

    private static String extension(Duration time) {
        return "EXTEND_TIMEOUT_USEC=" + time.toMillis() * 1000;
    }

    private void send(String text, List<String> assignments) {
        var lines = new ArrayList<>(assignments);
        if (!text.equals(status)) {
            status = text;
            lines.add("STATUS=" + text.replaceAll("\\p{Cntrl}", " "));
        }
        if (!ending && !lines.isEmpty()) {
            systemd.accept(String.join("\n", lines));
        }
    }
}
