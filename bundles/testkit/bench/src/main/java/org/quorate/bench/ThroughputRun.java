package org.quorate.bench;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Sends as fast as flow control allows, or only listens, and counts what is delivered in a window. */
final class ThroughputRun {
    private static final Duration END_TIMEOUT = Duration.ofSeconds(30);

    private final BenchGroup group;
    private final ByteBuffer load;
    private final boolean send;
    private final LongSupplier tokens;
    private final LongSupplier nanos;

    /** @param tokens supplies the number of tokens that this node has received */
    ThroughputRun(BenchGroup group, int sizeBytes, boolean send, LongSupplier tokens) throws BenchException {
        this(group, sizeBytes, send, tokens, System::nanoTime);
    }

    /** Uses the given clock. */
    ThroughputRun(BenchGroup group, int sizeBytes, boolean send, LongSupplier tokens, LongSupplier nanos)
            throws BenchException {
        this.group = group;
        this.tokens = tokens;
        this.nanos = nanos;
        this.load = group.load(sizeBytes);
        this.send = send;
    }

    /** Runs the warm-up, then the measurement window. */
    BenchResult.Throughput run(Duration warm, Duration window) throws BenchException, InterruptedException {
        group.awaitComplete();
        long beginNanos = nanos.getAsLong() + warm.toNanos();
        workUntil(beginNanos);
        try (var pauses = new GcPauses()) {
            var before = totals();
            workUntil(beginNanos + window.toNanos());
            var after = totals();
            var millis = pauses.millis();
            group.end(END_TIMEOUT);
            return new BenchResult.Throughput(
                    group.node(),
                    send,
                    load.remaining(),
                    (after.nanos - before.nanos) / 1e9,
                    after.messages - before.messages,
                    after.own - before.own,
                    after.tokens - before.tokens,
                    (after.cpuNanos - before.cpuNanos) / 1e9,
                    millis);
        }
    }

    private void workUntil(long end) throws BenchException, InterruptedException {
        for (long left = end - nanos.getAsLong(); left > 0; left = end - nanos.getAsLong()) {
            if (send) {
                group.send(load, Duration.ofNanos(left));
            } else {
                Thread.sleep(Duration.ofNanos(left));
            }
        }
    }

    private record Totals(long nanos, long messages, long own, long tokens, long cpuNanos) {}

    private Totals totals() {
        long cpuNanos = ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toNanos();
        return new Totals(nanos.getAsLong(), group.messages(), group.own(), tokens.getAsLong(), cpuNanos);
    }
}
