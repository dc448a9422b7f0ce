package org.quorate.totem.service;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Which messages outlive this node: those that all members of the ring have received. A place in the order is the number of
 * the packet, which begins anew with each ring, and counts on here where that one wraps.
 *
 * <p>Any thread may wait; all else is called on the one that runs the ring.
 */
public final class Receipts {
    private final Queue<Awaited> awaited = new ConcurrentLinkedQueue<>();
    private volatile long held;

    // ---- of the ring thread

    private long place;

    /** Places ascend, nearly: who is out of line waits for a moment longer. */
    private record Awaited(long place, Runnable task) {}

    /**
     * Runs the task when all have what is up to that place: at once on this thread, or later on the ring thread.
     *
     * @return whether that is still to come
     */
    public boolean await(long upTo, Runnable task) {
        var entry = new Awaited(upTo, task);
        if (upTo > held) {
            awaited.add(entry);
            if (upTo > held || !awaited.remove(entry)) {
                return true; // the ring thread sees it, or has taken it
            }
        }
        task.run();
        return false;
    }

    // ---- on the ring thread

    /** Where the message is that is being delivered. */
    public long place() {
        return place;
    }

    /** The packet with this number is being delivered. */
    public void delivering(int seq) {
        place = near(place, seq);
    }

    /** All members have all packets up to this number. */
    public void heldByAll(int seq) {
        advance(near(place, seq));
    }

    private static long near(long place, int seq) {
        return place + (seq - (int) place);
    }

    /** A ring is installed; its packets are counted anew. */
    public void newRing() {
        place = (place >>> Integer.SIZE) + 1 << Integer.SIZE;
    }

    /** The members of the new ring have given each other what was missing of the old one. */
    public void synchronised() {
        advance(place >>> Integer.SIZE << Integer.SIZE);
    }

    private void advance(long to) {
        if (to == held) {
            return;
        }
        held = to;
        for (var next = awaited.peek(); next != null && next.place() <= to; next = awaited.peek()) {
            if (awaited.remove(next)) {
                next.task().run();
            }
        }
    }
}
