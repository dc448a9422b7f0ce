package org.quorate.tools.bench;

import java.util.List;

/** The metrics of the part {@code updates}. */
final class UpdateMetrics {
    static final String PREFIX = "updates.";

    private static final String SPEED =
            "Updates: lock, write " + Update.BYTES + " B to a temporary file, rename, unlock";
    private static final String PACED = LatencyPart.WRITES_PER_SECOND + " per second, ";

    static final Metric FRESH_P50 = latency("fresh.p50", "fresh nodes, p50");
    static final Metric FRESH_P99 = latency("fresh.p99", "fresh nodes, p99");
    static final Metric WARM_P50 = latency("warm.p50", "after load, p50");
    static final Metric WARM_P99 = latency("warm.p99", "after load, p99");
    static final Metric ONE_WRITER = rate("rate.1", "1 writer, at the end of the load");
    static final Metric MANY_WRITERS =
            rate("rate." + UpdatesPart.WRITERS, UpdatesPart.WRITERS + " writers with their own locks");
    static final Metric DISK_BUSY = disk("busy", "per update, back to back");
    static final Metric DISK_PACED = disk("paced", "per update, 1 per second");
    static final Metric DISK_PIECES = disk(
            "pieces",
            "per file of " + UpdateWear.FILE_BYTES / 1024 + " KiB in writes of " + UpdateWear.PIECE_BYTES / 1024
                    + " KiB");

    /** The metrics in report order. */
    static final List<Metric> ALL = List.of(
            FRESH_P50, FRESH_P99, WARM_P50, WARM_P99, ONE_WRITER, MANY_WRITERS, DISK_BUSY, DISK_PACED, DISK_PIECES);

    private UpdateMetrics() {}

    private static Metric latency(String id, String text) {
        return new Metric(SPEED, PREFIX + id, PACED + text, "ms", 2);
    }

    private static Metric rate(String id, String text) {
        return new Metric(SPEED, PREFIX + id, text, "op/s", 0);
    }

    private static Metric disk(String id, String text) {
        return new Metric("Written to the disk of another node", PREFIX + "disk." + id, text, "KiB", 1);
    }
}
