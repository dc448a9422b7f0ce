package org.quorate.bench;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.quorate.group.ProcessGroups;

/** Measures the latency from send to self-delivery, with one message outstanding. */
final class LatencyRun implements AutoCloseable {
    /** Longer than any membership change takes. */
    private static final Duration MESSAGE_TIMEOUT = Duration.ofSeconds(30);

    private final BenchGroup group;
    private final ByteBuffer load;
    private final int pauseMicros;
    private final Semaphore delivered = new Semaphore(0);
    private volatile long deliveredNanos;

    LatencyRun(ProcessGroups groups, String groupName, int members, int sizeBytes, int pauseMicros)
            throws BenchException {
        this.group = new BenchGroup(groups, groupName, members, this::delivered);
        this.pauseMicros = pauseMicros;
        try {
            this.load = group.load(sizeBytes);
        } catch (BenchException e) {
            group.close();
            throw e;
        }
    }

    BenchResult.Latency run(Duration warm, int count) throws BenchException, InterruptedException {
        group.awaitComplete();
        long beginNanos = System.nanoTime() + warm.toNanos();
        while (System.nanoTime() < beginNanos) {
            one();
        }
        try (var pauses = new GcPauses()) {
            long[] nanos = new long[count];
            for (int i = 0; i < count; i++) {
                nanos[i] = one();
            }
            var millis = pauses.millis();
            group.end(MESSAGE_TIMEOUT);
            return new BenchResult.Latency(group.node(), load.remaining(), pauseMicros, Quantiles.of(nanos), millis);
        }
    }

    private long one() throws BenchException, InterruptedException {
        long sentNanos = System.nanoTime();
        if (!group.send(load, MESSAGE_TIMEOUT)
                || !delivered.tryAcquire(MESSAGE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new BenchException("a message was not delivered within " + MESSAGE_TIMEOUT.toSeconds()
                    + " s; check 'quorate ring status'");
        }
        long nanos = deliveredNanos - sentNanos;
        if (pauseMicros > 0) {
            Thread.sleep(Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(pauseMicros)));
        }
        return nanos;
    }

    /** Runs on the delivery thread, so that the sample excludes waking the sender. */
    private void delivered() {
        deliveredNanos = System.nanoTime();
        delivered.release();
    }

    @Override
    public void close() {
        group.close();
    }
}
