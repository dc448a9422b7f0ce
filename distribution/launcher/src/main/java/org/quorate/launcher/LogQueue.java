package org.quorate.launcher;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import org.quorate.threads.Supervised;

/** Writes log lines in order on a thread of its own, so that a slow destination cannot stall the ring. Thread safe. */
final class LogQueue {
    private static final int CAPACITY = 4096;

    private final BlockingQueue<Runnable> writes = new ArrayBlockingQueue<>(CAPACITY);
    private final AtomicLong dropped = new AtomicLong();

    LogQueue() {
        Thread.ofPlatform().name("quorate-log").daemon().start(Supervised.logged(this::run));
    }

    /** Never blocks. A write that does not fit is dropped and counted. */
    void add(Runnable write) {
        if (!writes.offer(write)) {
            dropped.incrementAndGet();
        }
    }

    /** Waits until all earlier writes are done, or the timeout has passed. */
    void drain(Duration timeout) {
        var done = new CountDownLatch(1);
        try {
            var _ = writes.offer(done::countDown, timeout.toNanos(), TimeUnit.NANOSECONDS)
                    && done.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (true) {
                writes.take().run();
                if (writes.isEmpty() && dropped.get() > 0) {
                    Logger.getLogger(LogQueue.class.getName())
                            .warning(dropped.getAndSet(0)
                                    + " lines were not written to the system log or logging.logfile,"
                                    + " which were too slow; see log/quorate.log");
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
