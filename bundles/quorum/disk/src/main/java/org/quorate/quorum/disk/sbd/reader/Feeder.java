package org.quorate.quorum.disk.sbd.reader;

import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.watchdog.Watchdog;

/**
 * Feeds the watchdog after a read of the mailbox or, during an outage of the disk, after a majority has confirmed this node as a member.
 * Thread safe.
 *
 * <p>A read or a confirmation counts only if it began after the previous feed. The machine is therefore reset within two timeouts of the
 * last one, however late a thread runs.
 */
final class Feeder {
    /** The mailbox is read once a second. */
    private static final Duration OVERDUE = Duration.ofMillis(1500);

    private final LongSupplier clock;

    // Guarded by this.
    private long feeds;
    private @Nullable Grace grace;

    /** Taken before a read or a confirmation begins. */
    record Ticket(long feeds, long nanos) {}

    private record Grace(Watchdog watchdog, long readNanos, Duration length) {}

    Feeder(LongSupplier clock) {
        this.clock = clock;
    }

    synchronized Ticket ticket() {
        return new Ticket(feeds, clock.getAsLong());
    }

    /** Feeds the watchdog, unless it was fed since the ticket was taken. */
    synchronized void feed(Watchdog watchdog, Ticket ticket) throws IOException {
        if (ticket.feeds() == feeds) {
            feeds++;
            watchdog.feed();
        }
    }

    /** Lets {@link #bridge} feed for some time after a read that showed no poison pill. */
    synchronized void allowOutage(Watchdog watchdog, Ticket read, Duration length) {
        grace = new Grace(watchdog, read.nanos(), length);
    }

    /** Ends {@link #allowOutage}. No call of {@link #bridge} feeds afterwards. */
    synchronized void forbidOutage() {
        grace = null;
    }

    /** Feeds the watchdog if the next read is overdue, the allowed time has not passed, and a majority confirms this node. */
    void bridge(BooleanSupplier confirmed) throws IOException {
        var ticket = ticket();
        if (isOutage(ticket) && confirmed.getAsBoolean()) {
            synchronized (this) {
                if (grace != null) feed(grace.watchdog(), ticket);
            }
        }
    }

    private synchronized boolean isOutage(Ticket now) {
        if (grace == null) return false;
        long unread = now.nanos() - grace.readNanos();
        return unread > OVERDUE.toNanos() && unread < grace.length().toNanos();
    }
}
