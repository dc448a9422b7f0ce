package org.quorate.tools.bench;

import java.util.ArrayList;
import java.util.List;
import org.quorate.tools.bench.BenchOptions.Part;
import org.quorate.tools.bench.FileLoad.Operation;

/**
 * A metric, shown as one row of the report.
 *
 * @param heading the section of the report
 * @param id the ID in the JSON report
 * @param digits the number of decimal places
 */
record Metric(String heading, String id, String text, String unit, int digits) {
    /** Returns the metrics of a run in report order. */
    static List<Metric> of(BenchOptions options) {
        List<Metric> rows = new ArrayList<>();
        if (options.uses(Timers.TUNED)) {
            rows.addAll(tuned(options));
        }
        if (options.uses(Timers.DEFAULT)) {
            rows.addAll(DefaultTimerMetrics.of(options));
        }
        if (options.has(Part.SCALE)) {
            rows.addAll(ScalePart.METRICS);
        }
        if (options.has(Part.GUESTS)) {
            rows.addAll(GuestMetrics.of(options));
        }
        return rows;
    }

    private static List<Metric> tuned(BenchOptions options) {
        List<Metric> rows = new ArrayList<>();
        if (options.has(Part.RING)) {
            options.sizes().forEach(size -> ring(rows, options, size));
            if (options.sizes().contains(RingPart.ROTATION_BYTES)) {
                String text = "mean time, " + bytes(RingPart.ROTATION_BYTES) + ", " + senders(options.nodes());
                rows.add(new Metric("Token rotation", MetricIds.ROTATION, text, "us", 0));
            }
            latency(rows);
        }
        options.losses().forEach(percent -> loss(rows, options, percent));
        if (options.has(Part.FILES)) {
            FilesPart.steps(options).forEach(step -> files(rows, step));
        }
        if (options.has(Part.STORES)) {
            stores(rows);
        }
        if (options.has(Part.RECOVERY)) {
            recovery(rows, options);
        }
        String start = "Start";
        rows.add(new Metric(start, MetricIds.START_ALL, "all " + options.nodes() + " at once, until quorate", "s", 2));
        if (options.has(Part.START)) {
            rows.add(new Metric(start, MetricIds.START_RING, "from open transports to one ring", "s", 2));
            rows.add(new Metric(start, MetricIds.START_ONE, "one node joining a running ring", "s", 2));
        }
        if (options.has(Part.FAILOVER)) {
            failover(rows, options);
        }
        if (options.has(Part.FAILURE)) {
            rows.add(new Metric("Failure", MetricIds.KILL, "kill -9 of a node, until the new ring", "s", 2));
        }
        String memory = "Node resources";
        rows.add(new Metric(memory, MetricIds.MEMORY_NOW, "resident memory when idle", "MB", 0));
        rows.add(new Metric(memory, MetricIds.MEMORY_PEAK, "peak resident memory", "MB", 0));
        if (options.has(Part.RING)) {
            rows.add(new Metric(memory, MetricIds.GC_COUNT, "GC pauses during the measurement", "", 0));
            rows.add(new Metric(memory, MetricIds.GC_P99, "GC pause p99", "ms", 0));
            rows.add(new Metric(memory, MetricIds.GC_MAX, "GC pause max", "ms", 0));
        }
        return rows;
    }

    private static void ring(List<Metric> rows, BenchOptions options, int size) {
        for (int senders : options.senders()) {
            String text = bytes(size) + ", " + senders(senders);
            rows.add(new Metric("Ordered messages", MetricIds.messages(size, senders), text, "msg/s", 0));
            rows.add(new Metric("Ordered messages", MetricIds.megabytes(size, senders), text, "MB/s", 1));
            rows.add(new Metric("Ordered messages", MetricIds.cpu(size, senders), text, "CPU s/GB", 1));
        }
    }

    private static void latency(List<Metric> rows) {
        String heading = "Send to self-delivery, " + RingPart.LATENCY_BYTES + " B, one outstanding";
        rows.add(new Metric(heading, MetricIds.LATENCY_P50, "p50", "us", 0));
        rows.add(new Metric(heading, MetricIds.LATENCY_P99, "p99", "us", 0));
        String idle = "Send to self-delivery on an idle ring, " + RingPart.IDLE_MILLIS + " ms pause";
        rows.add(new Metric(idle, MetricIds.IDLE_P50, "p50", "us", 0));
        rows.add(new Metric(idle, MetricIds.IDLE_P99, "p99", "us", 0));
    }

    private static void loss(List<Metric> rows, BenchOptions options, int percent) {
        String heading = "Ordered messages of " + bytes(LossPart.SIZE_BYTES) + ", " + percent + "% packet loss";
        for (int senders : options.senders()) {
            String text = senders(senders);
            rows.add(new Metric(heading, MetricIds.lossMessages(percent, senders), text, "msg/s", 0));
            rows.add(new Metric(heading, MetricIds.lossKept(percent, senders), text + ", relative to no loss", "%", 1));
        }
        rows.add(new Metric(heading, MetricIds.lossChanges(percent), "windows with a membership change", "", 0));
    }

    private static void failover(List<Metric> rows, BenchOptions options) {
        String heading = "Link 0 of two fails: maximum delivery latency on any node";
        for (var fault : FailoverPart.Fault.values()) {
            rows.add(new Metric(heading, MetricIds.failover(fault, false), fault.text(), "s", 3));
            rows.add(new Metric(heading, MetricIds.failover(fault, true), fault.text() + ", restored", "s", 3));
        }
        rows.add(new Metric(heading, MetricIds.FAILOVER_CHANGES, "windows with a membership change", "", 0));
    }

    private static void files(List<Metric> rows, FilesPart.Step step) {
        String heading = "Files through the mount, " + Operation.SMALL_BYTES + " B unless stated";
        rows.add(new Metric(heading, step.rate(), step.text(), "op/s", 0));
        rows.add(new Metric(heading, step.p50(), step.text() + ", p50", "ms", 2));
        rows.add(new Metric(heading, step.p99(), step.text() + ", p99", "ms", 2));
    }

    private static void stores(List<Metric> rows) {
        String heading =
                "Files created through the Java API, " + StoresPart.CLIENTS + " clients; the peer runs without fsync";
        for (var store : KeyValueStores.Store.values()) {
            rows.add(new Metric(heading, MetricIds.beside(store), "compared with " + store.text(), "op/s", 0));
        }
    }

    private static void recovery(List<Metric> rows, BenchOptions options) {
        String heading = "Recovery with " + RecoveryPart.FILES + " files and a writer on node 1";
        if (options.namespaces()) {
            String text = "relative write rate, " + RecoveryPart.LOSS_PERCENT + "% packet loss";
            rows.add(new Metric(heading, MetricIds.CREATED_UNDER_LOSS, text, "%", 1));
        }
        rows.add(new Metric(heading, MetricIds.STALL, "longest write, kill -9 of a node", "s", 2));
        rows.add(new Metric(heading, MetricIds.FETCH, "new node in sync, from joining the ring", "s", 2));
        rows.add(new Metric(heading, MetricIds.FETCH_FROM_START, "new node in sync, from process start", "s", 2));
    }

    private static String senders(int senders) {
        return senders + (senders == 1 ? " sender" : " senders");
    }

    private static String bytes(int size) {
        return size >= 1024 && size % 1024 == 0 ? size / 1024 + " KiB" : size + " B";
    }
}
