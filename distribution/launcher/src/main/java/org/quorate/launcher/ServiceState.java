package org.quorate.launcher;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Decides what a node reports to systemd; see sd_notify(3). Thread safe. */
final class ServiceState {
    /** A mount that fails must not cost the cluster this node's vote, so readiness is reported without it after this time. */
    static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(20);

    /** How long a start, or a stop that the node began itself, may take before systemd's timeouts apply. */
    static final Duration TRANSITION_TIMEOUT = Duration.ofSeconds(180);

    private static final String KEEP_ALIVE = "WATCHDOG=1";
    private static final Duration EXTENSION = Duration.ofSeconds(10);

    private final Consumer<String> systemd;
    private final LongSupplier nanos;

    private @Nullable NodeProbe node;
    private long sinceNanos;
    private boolean ready;
    private boolean ending;
    private String status = "";

    /**
     * Creates the state of a node that is starting.
     *
     * @param systemd receives each notification
     * @param nanos the monotonic clock
     */
    ServiceState(Consumer<String> systemd, LongSupplier nanos) {
        this.systemd = systemd;
        this.nanos = nanos;
        this.sinceNanos = nanos.getAsLong();
    }

    /** Reports that the framework starts again in this process. To systemd that is a reload, so dependent units keep running. */
    synchronized void restarting() {
        node = null;
        sinceNanos = nanos.getAsLong();
        if (ready) {
            send("restarting", List.of("RELOADING=1", "MONOTONIC_USEC=" + sinceNanos / 1000));
        }
        ready = false;
    }

    /** Notes that all bundles have started. */
    synchronized void started(NodeProbe probe) {
        node = probe;
        sinceNanos = nanos.getAsLong();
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
                node = null;
                sinceNanos = nanos.getAsLong();
                send("stopping", List.of());
            }
            probe = node;
            if (probe == null) {
                if (!hasPassed(TRANSITION_TIMEOUT)) {
                    send(status.isEmpty() ? "starting" : status, List.of(KEEP_ALIVE, extension(EXTENSION)));
                }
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
        if (responds) {
            lines.add(KEEP_ALIVE);
            if (!ready && (!lacksMount || hasPassed(MOUNT_TIMEOUT))) {
                ready = true;
                lines.add("READY=1");
            }
        }
        send(lacksMount ? "not mounted; " + text : text, lines);
        return ready;
    }

    private boolean hasPassed(Duration time) {
        return nanos.getAsLong() - sinceNanos >= time.toNanos();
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
