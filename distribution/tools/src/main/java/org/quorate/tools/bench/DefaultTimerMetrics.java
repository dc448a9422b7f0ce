package org.quorate.tools.bench;

import java.util.ArrayList;
import java.util.List;
import org.quorate.tools.bench.BenchOptions.Part;

/** The metrics of the parts that run with {@link Timers#DEFAULT}. */
final class DefaultTimerMetrics {

    private DefaultTimerMetrics() {}

    /** Returns the metrics in report order. */
    static List<Metric> of(BenchOptions options) {
        List<Metric> rows = new ArrayList<>();
        String fresh = "Fresh nodes, "
                + (options.tokenMillis().isEmpty()
                        ? "default timers"
                        : "token " + options.tokenMillis().getAsInt());
        String start = "start of all " + options.nodes() + " at once, until quorate";
        rows.add(new Metric(fresh, MetricIds.START_DEFAULT, start, "s", 2));
        rows.add(new Metric(fresh, MetricIds.START_WRITABLE, "the same, until all have written", "s", 2));
        if (options.has(Part.IDLE)) {
            rows.add(new Metric(fresh, MetricIds.REST_MEMORY, "resident memory at rest", "MB", 0));
            rows.add(new Metric(fresh, MetricIds.REST_CPU, "CPU per node at rest", "% core", 2));
        }
        if (options.has(Part.LATENCY)) {
            String text = "overwrite, " + LatencyPart.WRITES_PER_SECOND + " per second, ";
            rows.add(new Metric(fresh, MetricIds.WRITE_P50, text + "p50", "ms", 2));
            rows.add(new Metric(fresh, MetricIds.WRITE_P99, text + "p99", "ms", 2));
        }
        if (options.has(Part.COLD)) {
            String text = "create, 1 writer, first " + options.seconds() + " s of load";
            rows.add(new Metric(fresh, MetricIds.COLD, text, "op/s", 0));
        }
        if (options.has(Part.WARM)) {
            String text = "create, 1 writer, after " + ColdPart.warmSeconds(options) + " s of load";
            rows.add(new Metric(fresh, MetricIds.WARM, text, "op/s", 0));
        }
        if (options.has(Part.UPDATES)) {
            rows.addAll(UpdateMetrics.ALL);
        }
        if (options.has(Part.GC)) {
            String heading = "GC pauses of all nodes in " + GcPart.SECONDS + " s of full write load";
            rows.add(new Metric(heading, MetricIds.WRITE_GC_COUNT, "count", "", 0));
            rows.add(new Metric(heading, MetricIds.WRITE_GC_P99, "p99", "ms", 0));
            rows.add(new Metric(heading, MetricIds.WRITE_GC_MAX, "max", "ms", 0));
        }
        if (options.has(Part.OUTAGE)) {
            String heading = "A machine vanishes silently";
            rows.add(new Metric(heading, MetricIds.OUTAGE, "longest write on a survivor", "s", 2));
        }
        if (options.has(Part.HA)) {
            String heading =
                    "From a machine's failure until its service runs elsewhere; peer: Pacemaker without fencing";
            for (var failure : HaPart.Failure.values()) {
                rows.add(new Metric(heading, MetricIds.ha(failure), failure.text(), "s", 2));
            }
        }
        if (options.has(Part.JOIN)) {
            String heading = "An empty node fetches " + JoinPart.FILES + " files, "
                    + Math.round(JoinPart.FILES * (double) JoinPart.FILE_BYTES / (1 << 20)) + " MiB";
            rows.add(new Metric(heading, MetricIds.JOIN_STALL, "longest write on another node", "s", 2));
            rows.add(new Metric(heading, MetricIds.JOIN_FROM_RING, "in sync, from joining the ring", "s", 2));
            rows.add(new Metric(heading, MetricIds.JOIN_FROM_START, "in sync, from process start", "s", 2));
        }
        return rows;
    }
}
