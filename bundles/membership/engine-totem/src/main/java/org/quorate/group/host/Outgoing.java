package org.quorate.group.host;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.quorate.totem.Sequel;

/** Messages on their way to the ring thread; those who send wait while it is full. */
final class Outgoing {
    /**
     * Room for messages that wait for the token, in bytes: some rotations at full speed. More would not be faster, and
     * what waits through several collections of young objects ends among the old ones.
     */
    private static final int CAPACITY_BYTES = 1 << 20;

    /** What a piece needs beside its bytes: buffer, list and queue node. */
    private static final int OVERHEAD_BYTES = 160;

    /** Senders are woken once that much has gone, not for each message. */
    private static final int WAKE_BYTES = CAPACITY_BYTES / 4;

    private final Queue<Entry> messages = new ConcurrentLinkedQueue<>();
    private final Semaphore room = new Semaphore(CAPACITY_BYTES, true);
    private final AtomicLong blockedNanos = new AtomicLong();
    private int freed;

    /** An element of the queue. */
    sealed interface Entry {}

    /** A join or a leave. It shares the queue because members drop a message whose sender is not in the group. */
    record GroupChange(Runnable action) implements Entry {}

    /**
     * A message of a process.
     *
     * @param pieces stay together
     */
    record Message(List<ByteBuffer> pieces, Sequel sequel) implements Entry {}

    /** Adds a join or a leave, even if the queue is full. */
    void add(GroupChange change) {
        messages.add(change);
    }

    /** Adds a message; answers false if there was no room in time. */
    boolean offer(Message message, Duration deadline) throws InterruptedException {
        int needed = cost(message.pieces());
        if (!room.tryAcquire(needed) && !awaitRoom(needed, deadline)) {
            return false;
        }
        messages.add(message);
        return true;
    }

    private boolean awaitRoom(int needed, Duration deadline) throws InterruptedException {
        long began = System.nanoTime();
        try {
            return room.tryAcquire(needed, deadline.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            blockedNanos.addAndGet(System.nanoTime() - began);
        }
    }

    /** Returns the total time that senders have waited for room. */
    long blockedNanos() {
        return blockedNanos.get();
    }

    /** Counts the queued messages, in linear time. */
    int size() {
        return messages.size();
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    /** Passes on the next entry, on the ring thread. Returns false if there is none. */
    boolean poll(Consumer<Entry> taker) {
        var entry = messages.poll();
        if (entry == null) {
            return false;
        }
        taker.accept(entry);
        if (entry instanceof Message message) {
            freed += cost(message.pieces());
        }
        if (freed >= WAKE_BYTES || messages.isEmpty()) {
            room.release(freed);
            freed = 0;
        }
        return true;
    }

    private static int cost(List<ByteBuffer> pieces) {
        long bytes = 0;
        for (var piece : pieces) {
            bytes += OVERHEAD_BYTES + piece.capacity();
        }
        return (int) Math.min(bytes, CAPACITY_BYTES);
    }
}
