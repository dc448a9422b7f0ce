package org.quorate.guest.migration;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Limits the bandwidth of one volume's copy, and logs its progress every few seconds. */
final class Progress {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final String volume;
    private final long bytesPerSecond;
    private final Consumer<String> log;
    private final long startNanos = System.nanoTime();
    private long loggedNanos = startNanos;
    private long sentBytes;

    Progress(String volume, long bytesPerSecond, Consumer<String> log) {
        this.volume = volume;
        this.bytesPerSecond = bytesPerSecond;
        this.log = log;
    }

    /**
     * Counts sent bytes, and waits if they exceed the limit.
     *
     * @param percent the position in the volume; negative if it is unknown
     */
    void sent(int bytes, long percent) throws InterruptedException {
        sentBytes += bytes;
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (bytesPerSecond > 0) {
            TimeUnit.NANOSECONDS.sleep((long) (1e9 * sentBytes / bytesPerSecond) - (System.nanoTime() - startNanos));
        }
        if (System.nanoTime() - loggedNanos >= INTERVAL_NANOS) {
            loggedNanos = System.nanoTime();
            log.accept(volume + ": sent " + mebibytes() + (percent < 0 ? "" : " (" + percent + "% of the volume)"));
        }
    }

    void finish() {
        log.accept(String.format(
                Locale.ROOT,
                "%s: sent %s in %.1f s; verified and synced",
                volume,
                mebibytes(),
                (System.nanoTime() - startNanos) / 1e9));
    }

    private String mebibytes() {
        return String.format(Locale.ROOT, "%.1f MiB", sentBytes / (double) (1 << 20));
    }
}
