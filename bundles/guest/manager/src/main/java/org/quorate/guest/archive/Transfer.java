package org.quorate.guest.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.function.Consumer;

/** Limits the rate of one copy, logs its progress, and ends it when the thread is interrupted. Not thread safe. */
public final class Transfer {
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

    private final long bytesPerSecond;
    private final Consumer<String> log;
    private final long start = System.nanoTime();
    private long reported = start;
    private long bytes;

    /** Begins a copy. A rate of 0 is unlimited. */
    public Transfer(long bytesPerSecond, Consumer<String> log) {
        this.bytesPerSecond = bytesPerSecond;
        this.log = log;
    }

    void log(String line) {
        log.accept(line);
    }

    void count(int length) throws InterruptedException {
        bytes += length;
        if (bytesPerSecond > 0) {
            Thread.sleep(Duration.ofNanos((long) (1e9 * bytes / bytesPerSecond) - (System.nanoTime() - start)));
        }
    }

    /** Notes a position; the size is 0 if it is unknown. */
    void reach(long position, long size) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (System.nanoTime() - reported > REPORT_INTERVAL.toNanos()) {
            reported = System.nanoTime();
            log.accept("copied " + (position >> 20) + (size > 0 ? " of " + (size >> 20) : "") + " MiB");
        }
    }

    /** Copies a stream to its end. */
    public void copy(InputStream in, OutputStream out) throws IOException, InterruptedException {
        var buffer = new byte[64 << 10];
        for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
            out.write(buffer, 0, length);
            count(length);
            reach(bytes, 0);
        }
    }
}
