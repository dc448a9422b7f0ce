package org.quorate.tools.bench;

import java.util.Locale;

/** The IDs of metrics, as used in the JSON report and the recorded results. */
final class MetricIds {
    static final String LATENCY_P50 = "ring.latency.p50";
    static final String LATENCY_P99 = "ring.latency.p99";
    static final String IDLE_P50 = "ring.idle.p50";
    static final String IDLE_P99 = "ring.idle.p99";
    static final String ROTATION = "ring.rotation";
    static final String START_ALL = "start.all";
    static final String START_RING = "start.ring";
    static final String START_ONE = "start.one";
    static final String KILL = "failure.kill";
    static final String FAILOVER_CHANGES = "failover.changes";
    static final String MEMORY_NOW = "memory.rest";
    static final String MEMORY_PEAK = "memory.peak";
    static final String GC_COUNT = "gc.count";
    static final String GC_P99 = "gc.p99";
    static final String GC_MAX = "gc.max";
    static final String RECOVERY = "recovery.";
    static final String CREATED_UNDER_LOSS = RECOVERY + "loss";
    static final String STALL = RECOVERY + "stall";
    static final String FETCH = RECOVERY + "fetch";
    static final String FETCH_FROM_START = RECOVERY + "fetch.start";
    static final String START_DEFAULT = "start.default";
    static final String START_WRITABLE = "start.writable";
    static final String REST_MEMORY = "idle.memory";
    static final String REST_CPU = "idle.cpu";
    static final String COLD = "cold.create";
    static final String WARM = "warm.create";
    static final String WRITE_LATENCY = "latency.";
    static final String WRITE_P50 = WRITE_LATENCY + "p50";
    static final String WRITE_P99 = WRITE_LATENCY + "p99";
    static final String WRITE_GC_COUNT = "gc.write.count";
    static final String WRITE_GC_P99 = "gc.write.p99";
    static final String WRITE_GC_MAX = "gc.write.max";
    static final String OUTAGE = "outage.stall";
    static final String HA = "ha.";
    static final String JOIN = "join.";
    static final String JOIN_STALL = JOIN + "stall";
    static final String JOIN_FROM_RING = JOIN + "fetch";
    static final String JOIN_FROM_START = JOIN + "fetch.start";

    private MetricIds() {}

    /** Returns the ID of the time until a service runs on another node. */
    static String ha(HaPart.Failure failure) {
        return HA + failure.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the ID of the comparison with a key-value store. */
    static String beside(KeyValueStores.Store store) {
        return "stores." + store.name().toLowerCase(Locale.ROOT);
    }

    static String messages(int size, int senders) {
        return "ring.messages." + size + "." + senders;
    }

    static String megabytes(int size, int senders) {
        return "ring.megabytes." + size + "." + senders;
    }

    /** Returns the ID of the CPU time of all nodes per delivered gigabyte. */
    static String cpu(int size, int senders) {
        return "ring.cpu." + size + "." + senders;
    }

    static String lossMessages(int percent, int senders) {
        return "loss." + percent + ".messages." + senders;
    }

    /** Returns the ID of the throughput as a percentage of the loss-free throughput. */
    static String lossKept(int percent, int senders) {
        return "loss." + percent + ".kept." + senders;
    }

    /** Returns the ID of the longest interruption on any node, in seconds. */
    static String failover(FailoverPart.Fault fault, boolean back) {
        return "failover." + fault.name().toLowerCase(Locale.ROOT) + (back ? ".back" : "");
    }

    /** Returns the ID of the number of windows with a membership change. */
    static String lossChanges(int percent) {
        return "loss." + percent + ".changes";
    }
}
