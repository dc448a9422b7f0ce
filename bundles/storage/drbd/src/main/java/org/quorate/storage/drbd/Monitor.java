package org.quorate.storage.drbd;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.storage.drbd.core.Copy;
import org.quorate.storage.drbd.core.Diagnosis;
import org.quorate.threads.Supervised;

/** Publishes this node's resources, and records an event when one of them gets a split brain or recovers from it. Thread safe. */
final class Monitor {
    private static final long POLL_SECONDS = 5;

    private final String self;
    private final LocalDrbd local;
    private final Reports reports;
    private final Consumer<Occurrence> events;
    private final Set<String> split = new HashSet<>();
    private byte[] published = {};
    private @Nullable ScheduledExecutorService timer;
    private boolean stopped;

    Monitor(String self, LocalDrbd local, Reports reports, Consumer<Occurrence> events) {
        this.self = self;
        this.local = local;
        this.reports = reports;
        this.events = events;
    }

    /** Starts polling once DRBD is present, which may be long after the node has started. */
    synchronized void startIfPresent() {
        if (timer == null && !stopped && local.isPresent()) {
            timer = Supervised.executor(Thread.ofVirtual().name("quorate-drbd").factory());
            var _ = timer.scheduleWithFixedDelay(this::poll, 0, POLL_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Stops polling, and withdraws the report, which would become stale. */
    synchronized void stop() throws InterruptedException {
        stopped = true;
        if (timer != null) {
            timer.shutdownNow();
            timer.awaitTermination(POLL_SECONDS, TimeUnit.SECONDS);
            reports.publish(new byte[0]);
        }
    }

    /** Polls ahead of schedule, and does not wait for the result. */
    synchronized void refresh() {
        if (timer != null && !stopped) {
            timer.execute(this::poll);
        }
    }

    /** Called by one thread at a time. */
    void poll() {
        byte[] report;
        try {
            report = Reports.encode(local.copies(), "");
        } catch (IOException e) {
            report = Reports.encode(List.of(), String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
        }
        if (!Arrays.equals(report, published)) {
            reports.publish(report);
            published = report;
        }
        reports.read().resources().forEach((resource, copies) -> {
            if (copies.containsKey(self)) {
                recordChange(resource, Diagnosis.of(resource, copies), copies.get(self));
            }
        });
    }

    private void recordChange(String resource, Diagnosis diagnosis, Copy own) {
        if (diagnosis.state() == Diagnosis.State.SPLIT_BRAIN && split.add(resource)) {
            events.accept(Occurrence.of("drbd.split-brain", Severity.ERROR, diagnosis.problem())
                    .with("resource", resource));
        } else if (own.isConnected() && split.remove(resource)) {
            events.accept(Occurrence.of(
                            "drbd.reconnected", Severity.INFO, "DRBD resource " + resource + " is connected again")
                    .with("resource", resource));
        }
    }
}
