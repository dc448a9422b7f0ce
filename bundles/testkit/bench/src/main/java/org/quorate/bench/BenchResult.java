package org.quorate.bench;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The result of a run on this node, printed as one line of {@code key=value} pairs. */
public sealed interface BenchResult {
    /** Returns the formatted line. */
    String line();

    /**
     * The messages from all senders that were delivered on this node during the window.
     *
     * @param node the unsigned ID of this node
     * @param sent whether this node was a sender
     * @param seconds the length of the window
     * @param own the number of delivered messages that this node sent
     * @param rotations the number of token rotations
     * @param cpuSeconds the CPU time of the whole node
     * @param gcMillis the garbage collection pauses, ascending
     */
    record Throughput(
            int node,
            boolean sent,
            int sizeBytes,
            double seconds,
            long messages,
            long own,
            long rotations,
            double cpuSeconds,
            List<Long> gcMillis)
            implements BenchResult {
        @Override
        public String line() {
            return String.format(
                    Locale.ROOT,
                    "node=%s mode=throughput sender=%b size=%d secs=%.3f msgs_s=%.0f mb_s=%.3f self_s=%.0f rotation_us=%.0f"
                            + " cpu=%.2f gc_ms=%s",
                    Integer.toUnsignedString(node),
                    sent,
                    sizeBytes,
                    seconds,
                    messages / seconds,
                    messages * (double) sizeBytes / seconds / 1e6,
                    own / seconds,
                    rotations == 0 ? 0 : seconds / rotations * 1e6,
                    cpuSeconds / seconds,
                    millis(gcMillis));
        }
    }

    /**
     * The latency from send to self-delivery.
     *
     * @param node the unsigned ID of this node
     * @param pauseMicros the pause between a delivery and the next message
     * @param nanos one sample per message
     * @param gcMillis the garbage collection pauses, ascending
     */
    record Latency(int node, int sizeBytes, int pauseMicros, Quantiles nanos, List<Long> gcMillis)
            implements BenchResult {
        @Override
        public String line() {
            return String.format(
                    Locale.ROOT,
                    "node=%s mode=latency size=%d pause_us=%d n=%d mean_us=%.1f p50_us=%.1f p90_us=%.1f p99_us=%.1f"
                            + " p999_us=%.1f max_us=%.1f gc_ms=%s",
                    Integer.toUnsignedString(node),
                    sizeBytes,
                    pauseMicros,
                    nanos.count(),
                    nanos.mean() / 1e3,
                    nanos.at(0.5) / 1e3,
                    nanos.at(0.9) / 1e3,
                    nanos.at(0.99) / 1e3,
                    nanos.at(0.999) / 1e3,
                    nanos.at(1) / 1e3,
                    millis(gcMillis));
        }
    }

    /**
     * The number of messages that a listener received.
     *
     * @param node the unsigned ID of this node
     */
    record Received(int node, long messages) implements BenchResult {
        @Override
        public String line() {
            return "node=" + Integer.toUnsignedString(node) + " mode=listen msgs=" + messages;
        }
    }

    /**
     * The ring that {@code bench:await} observed.
     *
     * @param members the node IDs, ascending
     * @param waitedMillis the time since the command started
     */
    record Ring(String ring, List<Integer> members, long waitedMillis) implements BenchResult {
        @Override
        public String line() {
            return "ring=" + ring + " members="
                    + members.stream().map(Integer::toUnsignedString).collect(Collectors.joining(",")) + " waited_ms="
                    + waitedMillis;
        }
    }

    /**
     * The latency of file writes until their acknowledgement.
     *
     * @param create whether each write created a file
     * @param seconds the length of the window
     * @param nanos one sample per write
     * @param gcMillis the garbage collection pauses, including the warm-up, ascending
     */
    record Tree(int clients, int sizeBytes, boolean create, int seconds, Quantiles nanos, List<Long> gcMillis)
            implements BenchResult {
        @Override
        public String line() {
            return String.format(
                    Locale.ROOT,
                    "mode=tree create=%b clients=%d size=%d files_s=%.0f p50_us=%.0f p99_us=%.0f max_us=%.0f gc_ms=%s",
                    create,
                    clients,
                    sizeBytes,
                    nanos.count() / (double) seconds,
                    nanos.at(0.5) / 1e3,
                    nanos.at(0.99) / 1e3,
                    nanos.at(1) / 1e3,
                    millis(gcMillis));
        }
    }

    /**
     * The garbage collection pauses during {@code bench:pauses}.
     *
     * @param gcMillis the pauses, ascending
     */
    record Pauses(List<Long> gcMillis) implements BenchResult {
        @Override
        public String line() {
            return "mode=pauses gc_ms=" + millis(gcMillis);
        }
    }

    /**
     * The size of the file system after {@code bench:fill}.
     *
     * @param entries the number of files and directories
     * @param bytes the total size of all content
     */
    record Filled(int entries, long bytes) implements BenchResult {
        @Override
        public String line() {
            return "mode=fill entries=" + entries + " bytes=" + bytes;
        }
    }

    private static String millis(List<Long> pauses) {
        return pauses.stream().map(Object::toString).collect(Collectors.joining(","));
    }
}
